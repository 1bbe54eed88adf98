package io.troupe.sharding.internal.node.job;

/** Ends a job that leaves everything as it was. The message tells the operator why, and the fix. */
public class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  public Refusal(String message) {
    super(message, null, false, false);
  }
}
