package io.troupe.sharding.internal.shard.database;

import io.troupe.persistence.database.StateOptions;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.util.Optional;

/** Advises RocksDB well before a state is too large for LevelDB. No size is refused. */
public final class EngineAdvice {
  /** See {@code docs/reference/limits.md} for the measurement. */
  static final long LIMIT_GIB = 50;

  /**
   * A change of the engine needs room for the state twice, which is easier to find early. And a
   * node with many writes meets the cost of LevelDB's merges long before the limit.
   */
  static final long ADVISED_FROM_GIB = 10;

  private EngineAdvice() {}

  /** Returns the finding, if one is due for the database of this node. Reads a file. */
  public static Optional<Finding> of(ShardDatabase database) {
    return of(database.engine(), database.sizeBytes());
  }

  static Optional<Finding> of(String engine, long stateBytes) {
    long gib = stateBytes >> 30;
    if (!engine.equals(StateOptions.LEVELDB) || gib < ADVISED_FROM_GIB) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.ENGINE_OUTGROWN.of(
            "this node has %d GiB in LevelDB, whose pauses grow with its size, and are long from %d GiB on"
                .formatted(gib, LIMIT_GIB),
            "add troupe-rocksdb, set troupe.sharding.state.engine = rocksdb, and restart one node"
                + " at a time. Each needs room for its state twice"));
  }
}
