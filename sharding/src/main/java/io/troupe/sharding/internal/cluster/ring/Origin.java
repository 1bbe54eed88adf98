package io.troupe.sharding.internal.cluster.ring;

import io.troupe.sharding.internal.proto.restore.LoadStatus;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * Finds out from the shards whether the store was restored from a backup. They know it also if an
 * earlier release has restored them. Only the coordinator may call {@link #ask}.
 */
final class Origin {
  private final Strangers strangers;
  private final IntFunction<Optional<CompletionStage<LoadStatus>>> statusOfShard;
  private int nextShard;
  private volatile boolean hasNoBackup;

  /**
   * @param statusOfShard asks a shard; empty if this node cannot yet
   */
  Origin(Strangers strangers, IntFunction<Optional<CompletionStage<LoadStatus>>> statusOfShard) {
    this.strangers = strangers;
    this.statusOfShard = statusOfShard;
  }

  /** Asks the next shard, unless the origin is known. Any one answer is enough. */
  void ask(int shards) {
    if (!hasNoBackup && !strangers.wasRestored()) {
      statusOfShard.apply(nextShard).ifPresent(status -> status.thenAccept(this::onStatus));
      nextShard = (nextShard + 1) % shards;
    }
  }

  private void onStatus(LoadStatus status) {
    switch (status.getStage()) {
      case RESTORED -> strangers.noteRestored();
      case IN_USE -> hasNoBackup = true;
      case EMPTY -> hasNoBackup = !strangers.awaitsRestore();
      case LOADING, UNRECOGNIZED -> {}
    }
  }

  /** Returns whether the store is known to have begun empty, as a second store has. */
  boolean hasBegunEmpty() {
    return hasNoBackup && !strangers.isRestored();
  }
}
