package io.troupe.sharding.internal.shard.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The records, outside the shards, of which shards have begun. A shard without one begins anew if
 * all its nodes start empty, so none of its writes is acknowledged before the record. Thread-safe.
 */
public interface BeginRecords {
  /** For shards that keep no data. */
  BeginRecords NONE =
      new BeginRecords() {
        @Override
        public boolean lacks(int shard) {
          return false;
        }

        @Override
        public CompletionStage<?> add(int shard) {
          return CompletableFuture.completedStage(true);
        }
      };

  /** Returns whether a shard can have a record, and has none. Cheap, and does not block. */
  boolean lacks(int shard);

  /**
   * Records that a shard has begun. Call it only if the shard has committed an entry: a record of a
   * shard without a log would stop that shard for good.
   *
   * @return completes when the record is durable, and fails if that is not known in time
   */
  CompletionStage<?> add(int shard);
}
