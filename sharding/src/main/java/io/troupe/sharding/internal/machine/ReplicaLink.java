package io.troupe.sharding.internal.machine;

import io.troupe.sharding.internal.proto.store.ChangedTopics;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a shard's {@link ShardMachine} with the rest of its node. It lives as long as the node.
 * Thread-safe.
 */
public final class ReplicaLink {
  /**
   * The work that a replica has for the actor that maintains it.
   *
   * @param hasChanged whether it has applied commands after its last checkpoint
   * @param checkpointIndex the place of that checkpoint in the log; 0 if there was none
   */
  public record Status(
      boolean hasSpaceToFree, boolean hasChanged, long checkpointIndex, long checkpointDigest) {}

  private final LargeItems largeItems;
  private final FrozenCuts cuts = new FrozenCuts();
  private volatile Status status = new Status(false, false, 0, 0);
  private volatile @Nullable Consumer<ChangedTopics> watcher;

  public ReplicaLink(LargeItems largeItems) {
    this.largeItems = largeItems;
  }

  /**
   * Sets who is told of the changes that the replica applies from now on, on its thread.
   *
   * @param watcher must return at once; null for nobody
   */
  public void watch(@Nullable Consumer<ChangedTopics> watcher) {
    this.watcher = watcher;
  }

  boolean isWatched() {
    return watcher != null;
  }

  void announce(ChangedTopics changes) {
    Consumer<ChangedTopics> now = watcher;
    if (now != null) {
      now.accept(changes);
    }
  }

  LargeItems largeItems() {
    return largeItems;
  }

  /** Returns the states that the replica has frozen for cuts. */
  public FrozenCuts cuts() {
    return cuts;
  }

  void publish(Status now) {
    status = now;
  }

  public Status status() {
    return status;
  }
}
