package io.troupe.cli.console;

/** The exit codes of all commands. */
public final class ExitCode {
  /** Done. */
  public static final int OK = 0;

  /** The answer is no: a change is refused, something is not there, data is lost or damaged. */
  public static final int NO = 1;

  /** The command line or a configuration file is wrong. */
  public static final int USAGE = 2;

  /** No node could answer. Nothing was done, and it is safe to try again. */
  public static final int UNAVAILABLE = 3;

  /** A write or a change may have been carried out, or not. */
  public static final int UNKNOWN = 4;

  /** The command, a node or the demo stopped because of an error. */
  public static final int FAILED = 5;

  private ExitCode() {}
}
