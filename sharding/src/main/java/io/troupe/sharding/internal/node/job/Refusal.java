package io.troupe.sharding.internal.node.job;

/** Ends a job that leaves everything as it was. The message tells the operator why, and the fix. */
public class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  public Refusal(String message) {
    super(message, null, false, false);
  }

  /** Refuses data that the nodes of the latest release would misread. */
  public static Refusal belowLevel8(String data) {
    return new Refusal(
        data
            + " needs compatibility level 8: upgrade all nodes, and remove"
            + " troupe.compatibility.max-level");
  }
}
