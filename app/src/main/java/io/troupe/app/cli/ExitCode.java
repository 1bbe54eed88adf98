package io.troupe.app.cli;

/** The exit codes of {@code ./troupe}. */
final class ExitCode {
  /** Done. */
  static final int OK = 0;

  /** The answer is no: the nodes did not agree, an event is not there, data is lost or damaged. */
  static final int NO = 1;

  /** The command line or a configuration file is wrong. */
  static final int USAGE = 2;

  /** No node could answer. Nothing was done, and it is safe to try again. */
  static final int UNAVAILABLE = 3;

  /** A write or a change may have been carried out, or not. */
  static final int UNKNOWN = 4;

  /** A node or the demo stopped because of an error. */
  static final int FAILED = 5;

  private ExitCode() {}
}
