package io.troupe.sharding.internal.machine;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells that a persistence id has not been loaded yet, without asking the database: to find that a
 * key is missing, LevelDB reads a block of each level, and compacts more. It is a Bloom filter with
 * one hash, in memory only. A replica that did not see the restore begin asks the database for all
 * ids.
 */
final class LoadedIds {
  /** For all shards of a node together: 4 MiB, with which 3 % of a million ids are looked up. */
  private static final int BITS_OF_NODE = 1 << 25;

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final int bits;
  private @Nullable BitSet loaded;

  /**
   * @param shards how many there are in all
   */
  LoadedIds(int shards) {
    this.bits = BITS_OF_NODE / shards;
  }

  /** Begins to note ids, in a shard that has none. */
  void start() {
    loaded = new BitSet(bits);
  }

  void stop() {
    loaded = null;
  }

  /** Notes an id, and returns true only if it is certain to be new. */
  boolean add(String persistenceId) {
    if (loaded == null) {
      return false;
    }
    int bit = (int) (((persistenceId.hashCode() * MULTIPLIER) >>> Integer.SIZE) % bits);
    boolean isNew = !loaded.get(bit);
    loaded.set(bit);
    return isNew;
  }
}
