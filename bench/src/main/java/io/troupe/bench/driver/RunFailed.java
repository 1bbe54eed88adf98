package io.troupe.bench.driver;

/** A run that lost writes, or did not come to an end. The first line of the message says why. */
public final class RunFailed extends Exception {
  private static final long serialVersionUID = 1L;

  public RunFailed(String message) {
    super(message);
  }
}
