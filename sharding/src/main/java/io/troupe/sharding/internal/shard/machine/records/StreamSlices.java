package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * Knows the slice of each stream by its number, so that a reader passes over the events of other
 * slices without a look-up. A stream takes under three bytes, and one scan reads the names of a
 * block of streams. The slices are not in {@link OffsetIndex}, because the events of an old store
 * would lack them. Not thread-safe.
 */
final class StreamSlices {
  private static final int STREAMS_IN_BLOCK = 128;
  private static final int BLOCK_BYTES = STREAMS_IN_BLOCK * Short.BYTES + 80;
  private static final short UNKNOWN = -1;

  private final ShardKeys keys;
  private final StateDatabase database;
  private final IntSupplier maxBytes;
  private final Map<Long, short[]> blocks = new HashMap<>();

  StreamSlices(ShardKeys keys, StateDatabase database, IntSupplier maxBytes) {
    this.keys = keys;
    this.database = database;
    this.maxBytes = maxBytes;
  }

  void clear() {
    blocks.clear();
  }

  /**
   * Reads the block of a stream, unless it is known or the memory is used up, and returns whether
   * it has read. No block makes room for another, as a replay would read each again and again.
   */
  boolean load(long stream) {
    long number = stream / STREAMS_IN_BLOCK;
    if (blocks.containsKey(number) || blocks.size() >= maxBytes.getAsInt() / BLOCK_BYTES) {
      return false;
    }
    short[] block = new short[STREAMS_IN_BLOCK];
    Arrays.fill(block, UNKNOWN);
    blocks.put(number, block);
    byte[] names = keys.allNames();
    database.scan(
        keys.name(number * STREAMS_IN_BLOCK),
        (key, value) -> {
          boolean belongs =
              ShardKeys.hasPrefix(key, names)
                  && ShardKeys.lastLong(key) / STREAMS_IN_BLOCK == number;
          if (belongs) {
            note(ShardKeys.lastLong(key), Events.nameIn(value));
          }
          return belongs;
        });
    return true;
  }

  /** Notes the name of a stream, which may be newer than its block. */
  void note(long stream, String persistenceId) {
    short[] block = blocks.get(stream / STREAMS_IN_BLOCK);
    if (block != null) {
      block[(int) (stream % STREAMS_IN_BLOCK)] = (short) EntityTypes.sliceOf(persistenceId);
    }
  }

  /** Returns false only if a stream is in none of these slices. */
  boolean mayBeIn(Slices slices, long stream) {
    short[] block = blocks.get(stream / STREAMS_IN_BLOCK);
    int slice = block == null ? UNKNOWN : block[(int) (stream % STREAMS_IN_BLOCK)];
    return slice == UNKNOWN || (slice >= slices.getMin() && slice <= slices.getMax());
  }
}
