package io.troupe.cli.console;

import java.nio.file.Path;

/** The environment variables that the launcher {@code ./troupe} sets. */
public final class Launcher {
  private Launcher() {}

  /** Returns the directory with this project's {@code conf/}; else the working directory. */
  public static Path home() {
    String home = System.getenv("TROUPE_HOME");
    return Path.of(home == null ? "" : home).toAbsolutePath();
  }

  /** Returns whether standard output is a terminal. */
  public static boolean hasTerminal() {
    return "1".equals(System.getenv("TROUPE_TTY"));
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
