package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.actors.spi.CopyNeededException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Loads the records of a backup into one replica, beside the log. Their count is stored with them,
 * so a replica goes on from what a crash has left, or from what a copy has brought.
 *
 * <p>Replicas load at their own times, between different commands. They end with the same state,
 * because a load changes nothing that the commands of a closed shard read or change. Not
 * thread-safe.
 */
final class ReplicaLoading {
  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final Counters counters;
  private final Digest digest;
  private final LoadedRecords records;
  private ReplicaStatus.Builder loaded = ReplicaStatus.newBuilder();

  /** The database's mark behind the confirmation, if {@link #isMarked}. */
  private long mark;

  private boolean isMarked;

  ReplicaLoading(
      ShardKeys keys,
      StateDatabase database,
      Overlay overlay,
      Counters counters,
      Digest digest,
      LoadedRecords records) {
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.counters = counters;
    this.digest = digest;
    this.records = records;
  }

  /** Takes the status that is stored. */
  void read() {
    loaded =
        overlay
            .get(keys.replicaStatus(), ReplicaStatus.parser())
            .orElse(ReplicaStatus.getDefaultInstance())
            .toBuilder();
    isMarked = false;
  }

  /**
   * @param write writes the overlay
   */
  ReplicaStatus load(ReplicaLoad step, Runnable write) {
    if (step.hasBatch()) {
      try {
        digest.ignoring(() -> counters.keepingOffsets(() -> records.load(step.getBatch(), loaded)));
      } finally {
        overlay.put(keys.replicaStatus(), loaded.build());
      }
    } else if (!step.hasConfirm()) {
      flush(write);
    }
    boolean isComplete = loaded.clone().setIsConfirmed(true).build().equals(step.getConfirm());
    boolean isPacking = isComplete && !isMarked && records.packSome();
    boolean isPending = isPacking || (isComplete && !confirm(write));
    return loaded.clone().setIsPending(isPending).setIsPacking(isPacking).build();
  }

  /** The log drops its beginning only when the state is durable, and the restore waits for that. */
  private void flush(Runnable write) {
    write.run();
    try {
      database.hurry(database.mark());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the records and their confirmation would survive a crash. */
  private boolean confirm(Runnable write) {
    try {
      if (!isMarked) {
        overlay.put(keys.replicaStatus(), loaded.setIsConfirmed(true).build());
        write.run();
        mark = database.mark();
        isMarked = true;
        database.hurry(mark);
      }
      return database.isDurable(mark);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The log adopts the records that a majority has confirmed.
   *
   * @throws CopyNeededException if this replica has not confirmed the same records
   */
  void end(ReplicaStatus confirmed) {
    if (!loaded.build().equals(confirmed)) {
      throw new CopyNeededException(
          "this replica has missed a part of the restore, and receives a snapshot from the leader");
    }
    overlay.delete(keys.replicaStatus());
    loaded.clear();
  }
}
