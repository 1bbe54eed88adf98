package io.troupe.cli.console;

import java.io.Console;
import java.nio.file.Path;

/** The surroundings of the process, partly as the launcher {@code ./troupe} describes them. */
public final class Launcher {
  private Launcher() {}

  /** Returns the directory with this project's {@code conf/}; else the working directory. */
  public static Path home() {
    String home = System.getenv("TROUPE_HOME");
    return Path.of(home == null ? "" : home).toAbsolutePath();
  }

  /** Returns whether standard output is a terminal. */
  @SuppressWarnings("SystemConsoleNull") // Java 25 has no console without a terminal
  public static boolean hasTerminal() {
    String told = System.getenv("TROUPE_TTY");
    Console console = System.console();
    return told == null ? console != null && console.isTerminal() : told.equals("1");
  }

  /**
   * Returns whether to print in colours: there is a terminal, and the user has not set NO_COLOR
   * (see no-color.org), nor called the terminal dumb.
   */
  public static boolean hasColours() {
    String noColour = System.getenv("NO_COLOR");
    return hasTerminal()
        && (noColour == null || noColour.isEmpty())
        && !"dumb".equals(System.getenv("TERM"));
  }
}
