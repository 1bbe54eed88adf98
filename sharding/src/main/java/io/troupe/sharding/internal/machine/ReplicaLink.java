package io.troupe.sharding.internal.machine;

import io.troupe.sharding.internal.node.MaintenanceActor;

/**
 * Connects a shard's {@link ShardMachine} with the rest of its node. It lives as long as the node.
 * Thread-safe.
 */
public final class ReplicaLink {
  /**
   * The work that a replica has for the {@link MaintenanceActor}.
   *
   * @param hasChanged whether it has applied commands after its last checkpoint
   * @param checkpointIndex the place of that checkpoint in the log; 0 if there was none
   */
  public record Status(
      boolean hasSpaceToFree, boolean hasChanged, long checkpointIndex, long checkpointDigest) {}

  private final Runnable onEvents;
  private final LargeItems largeItems;
  private volatile Status status = new Status(false, false, 0, 0);

  /**
   * @param onEvents called when there are new events to read; must return at once
   */
  public ReplicaLink(Runnable onEvents, LargeItems largeItems) {
    this.onEvents = onEvents;
    this.largeItems = largeItems;
  }

  void announceEvents() {
    onEvents.run();
  }

  LargeItems largeItems() {
    return largeItems;
  }

  void publish(Status now) {
    status = now;
  }

  public Status status() {
    return status;
  }
}
