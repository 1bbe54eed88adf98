package io.troupe.cli.console;

import io.troupe.persistence.Printable;
import java.io.Console;
import picocli.CommandLine.Option;

/** The option {@code --yes} of a command that destroys data, and the question without it. */
public final class Confirmation {
  @Option(names = "--yes", description = "Do not ask. Required where there is no terminal.")
  private boolean isGiven;

  public boolean isGiven() {
    return isGiven;
  }

  /**
   * Returns only if the operator agrees.
   *
   * @param loss a sentence about what cannot be undone
   */
  @SuppressWarnings("SystemConsoleNull") // hasTerminal covers the JDKs that always have a console
  public void require(String loss) throws CommandFailure {
    if (isGiven) {
      return;
    }
    Console console = System.console();
    if (console == null || !Launcher.hasTerminal()) {
      throw CommandFailure.usage(loss + " Nothing is changed; add --yes to go on");
    }
    String answer = console.readLine("%s Type yes to go on: ", Printable.of(loss));
    if (answer == null || !answer.strip().equalsIgnoreCase("yes")) {
      throw new CommandFailure(ExitCode.NO, "not confirmed; nothing is changed");
    }
  }
}
