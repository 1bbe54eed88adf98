package io.troupe.testkit.multijvm;

/** A test with real nodes could not continue, or found an error. The message explains which. */
public final class TrialFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public TrialFailure(String message) {
    super(message);
  }

  public TrialFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
