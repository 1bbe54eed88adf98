package io.troupe.sharding.internal.machine;

import io.troupe.persistence.database.StateDatabase;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Tells where the events of an entity type or with a tag lie, in the order of their offsets. Events
 * of the same 33 ms share an entry of the database, because a write costs as much for its entries
 * as for its bytes.
 *
 * <p>After a clock was ahead, offsets grow by one tick for each event, and 32,768 events fall into
 * one entry. So an entry takes only its first {@value #MAX_IN_ENTRY} events; the others go to
 * overflow entries of {@value #TICKS_OF_OVERFLOW} ticks, whose keys have one more byte.
 *
 * <p>Restored events come in any order. Each gets an entry of its own, whose key is that of its
 * overflow entry and its offset. No later event falls into their 33 ms.
 */
final class OffsetIndex {
  static final int TICKS_OF_ENTRY = 1 << 15;
  private static final int MAX_IN_ENTRY = 256;
  private static final int TICKS_OF_OVERFLOW = 128;
  private static final ByteBuffer NONE = ByteBuffer.allocate(0);

  /**
   * The position of an event.
   *
   * @param stream the number of its persistence id
   * @param number its sequence number
   */
  record Position(long offset, long stream, long number) {
    private static Position read(ByteBuffer from) {
      return new Position(from.getLong(), from.getLong(), from.getLong());
    }

    private byte[] bytes() {
      return ByteBuffer.allocate(3 * Long.BYTES)
          .putLong(offset)
          .putLong(stream)
          .putLong(number)
          .array();
    }
  }

  private final Overlay overlay;
  private final StateDatabase database;
  private final long offsetsOfEntry;
  private final long offsetsOfOverflow;

  /**
   * @param shards how many there are in all
   */
  OffsetIndex(int shards, Overlay overlay, StateDatabase database) {
    this.overlay = overlay;
    this.database = database;
    this.offsetsOfEntry = (long) TICKS_OF_ENTRY * shards;
    this.offsetsOfOverflow = (long) TICKS_OF_OVERFLOW * shards;
  }

  /**
   * Adds the newest event of the shard.
   *
   * @param index {@link ShardKeys#ofType} or {@link ShardKeys#tagged}
   * @param passed an offset that this one exceeds, and no earlier one does
   * @param inEntry see {@link Counters#countInEntry}; 0 in a shard at level 1, which has no
   *     overflow
   */
  void add(byte[] index, Position position, long passed, int inEntry) {
    boolean overflows = inEntry > MAX_IN_ENTRY;
    byte[] key = overflows ? overflowKey(index, position.offset) : key(index, position.offset);
    long width = overflows ? offsetsOfOverflow : offsetsOfEntry;
    if (passed / width < position.offset / width) { // there is no such entry yet
      overlay.put(key, position.bytes());
    } else {
      overlay.append(key, position.bytes());
    }
  }

  /** Adds an event from a backup, without reading anything. */
  void addRestored(byte[] index, Position position) {
    overlay.put(restoredKey(index, position.offset), position.bytes());
  }

  /** Deletes the positions with these offsets from an index. */
  void delete(byte[] index, Set<Long> offsets) {
    Set<Long> left = new HashSet<>(offsets);
    keysOf(left, offset -> key(index, offset)).forEach(key -> deleteFrom(key, left));
    keysOf(left, offset -> overflowKey(index, offset)).forEach(key -> deleteFrom(key, left));
    keysOf(left, offset -> restoredKey(index, offset)).forEach(key -> deleteFrom(key, left));
  }

  private static Set<byte[]> keysOf(Set<Long> offsets, Function<Long, byte[]> key) {
    Set<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    offsets.forEach(offset -> keys.add(key.apply(offset)));
    return keys;
  }

  /** Deletes positions from one entry, and their offsets from the set. */
  private void deleteFrom(byte[] key, Set<Long> offsets) {
    ByteBuffer before = overlay.get(key).orElse(NONE);
    ByteBuffer after = ByteBuffer.allocate(before.remaining());
    while (before.hasRemaining()) {
      Position position = Position.read(before);
      if (!offsets.remove(position.offset)) {
        after.put(position.bytes());
      }
    }
    if (!after.hasRemaining()) {
      return;
    } else if (after.position() == 0) {
      overlay.delete(key);
    } else {
      overlay.put(key, Arrays.copyOf(after.array(), after.position()));
    }
  }

  /** Returns the first positions of an index with offsets in a range, as the database has them. */
  List<Position> read(byte[] index, long from, long to, int atMost) {
    List<Position> found = new ArrayList<>();
    Consumer<ByteBuffer> collect =
        value -> {
          while (value.hasRemaining() && found.size() < atMost) {
            Position position = Position.read(value);
            if (position.offset >= from && position.offset <= to) {
              found.add(position);
            }
          }
        };
    database.get(key(index, from)).ifPresent(collect);
    byte[] last = restoredKey(index, to);
    database.scan(
        overflowKey(index, from),
        (key, value) -> {
          boolean belongs = Arrays.compareUnsigned(key, last) <= 0;
          if (belongs) {
            collect.accept(value);
          }
          return belongs && found.size() < atMost;
        });
    return found;
  }

  private byte[] key(byte[] index, long offset) {
    return ShardKeys.numbered(index, offset / offsetsOfEntry);
  }

  private byte[] restoredKey(byte[] index, long offset) {
    return ShardKeys.numbered(overflowKey(index, offset), offset);
  }

  private byte[] overflowKey(byte[] index, long offset) {
    byte[] entry = key(index, offset);
    byte[] key = Arrays.copyOf(entry, entry.length + 1);
    key[entry.length] = (byte) (offset % offsetsOfEntry / offsetsOfOverflow);
    return key;
  }
}
