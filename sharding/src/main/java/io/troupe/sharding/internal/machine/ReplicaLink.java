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
   * @param hasErasedEvents whether events of an erased id are still in the database
   * @param hasChanged whether it has applied commands after its last checkpoint
   * @param checkpointIndex the place of that checkpoint in the log; 0 if there was none
   */
  public record Status(
      boolean hasSpaceToFree,
      boolean hasErasedEvents,
      boolean hasChanged,
      long checkpointIndex,
      long checkpointDigest) {}

  private final LargeItems largeItems;
  private final FrozenCuts cuts = new FrozenCuts();
  private volatile Status status = new Status(false, false, false, 0, 0);
  private volatile @Nullable Consumer<ChangedTopics> watcher;
  private volatile Consumer<String> onErased = entity -> {};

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

  /**
   * Sets who is told, on the replica's thread, of each entity that is erased.
   *
   * @param listener gets {@code TYPE|id}, and must return at once
   */
  public void whenErased(Consumer<String> listener) {
    onErased = listener;
  }

  void erased(String type, String entityId) {
    onErased.accept(type + "|" + entityId);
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
