package io.troupe.sharding.internal.backup.restore;

import io.troupe.actors.spi.Feature;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import troupe.shaded.protobuf.ByteString;

/** The shards into which a backup is loaded. Each result comes or fails within a bounded time. */
public interface Destination {
  int shards();

  /** Returns the shard of a persistence id. */
  int shardOf(String persistenceId);

  /** Returns {@code max-object-bytes}, which a load of one record may exceed a little. */
  int maxCommandBytes();

  /** Returns the size of a full batch of records, which only a simulation lowers. */
  default int batchBytes() {
    return 960 << 10;
  }

  /** Returns whether all nodes understand a feature. */
  default boolean supports(Feature feature) {
    return true;
  }

  /** Returns the heap in which records wait for their shards. */
  default Heap heap() {
    return Heap.ofJvm();
  }

  CompletionStage<LoadStatus> status(int shard);

  /** Has a step carried out if it fits, and returns the status after it. */
  CompletionStage<LoadStatus> load(int shard, Load step);

  Replicas replicas();

  /** Gives the audit trail the key of the backup. The result is false if it cannot be stored. */
  default CompletionStage<Boolean> restoreAuditKey(ByteString key) {
    return CompletableFuture.completedStage(true);
  }

  /** Returns how many pieces of the backup other threads may read ahead. */
  default int piecesAhead() {
    return 0;
  }
}
