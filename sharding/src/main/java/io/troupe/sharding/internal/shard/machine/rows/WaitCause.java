package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.rows.Delivery;

/**
 * The causes of a failed attempt by which nodes act. Answers and rows have only the text of a
 * failure, and other nodes go by these texts, so they are part of the format.
 */
public enum WaitCause {
  /** The receiver has stashed the send or the timer. */
  STASHED,
  /** The leader of the call's shard does not serve its kind. */
  NOT_SERVED,
  OTHER;

  private static final String STASHED_TEXT = "the entity has stashed it";
  private static final String NOT_SERVED_TEXT = " is not served on node ";

  public static WaitCause of(String failure) {
    if (failure.equals(STASHED_TEXT)) {
      return STASHED;
    }
    return failure.contains(NOT_SERVED_TEXT) ? NOT_SERVED : OTHER;
  }

  /** Returns the cause of a delivery's last failure. */
  public static WaitCause of(Delivery delivery) {
    return of(delivery.getLastFailure());
  }

  /** Returns the failure that means {@link #STASHED}. */
  public static String stashed() {
    return STASHED_TEXT;
  }

  /** Returns a failure that means {@link #NOT_SERVED}. */
  public static String notServed(String kind, NodeId node) {
    return "the call %s%s%s: call ReplicatedSharding.serve for it on every node that holds shards"
        .formatted(kind, NOT_SERVED_TEXT, node);
  }
}
