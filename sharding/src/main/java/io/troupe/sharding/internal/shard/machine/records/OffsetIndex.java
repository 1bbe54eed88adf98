package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
public final class OffsetIndex {
  static final int TICKS_OF_ENTRY = 1 << 15;
  private static final int MAX_IN_ENTRY = 256;
  private static final int TICKS_OF_OVERFLOW = 128;

  /** About so much memory the keys of the open entries may take. */
  private static final int MAX_OPEN_BYTES = 64 << 10;

  /** About how many bytes an open entry takes beyond its key and its positions. */
  private static final int OPEN_ENTRY_BYTES = 200;

  private static final int POSITION_BYTES = 3 * Long.BYTES;
  private static final ByteBuffer NONE = ByteBuffer.allocate(0);

  /**
   * The position of an event.
   *
   * @param stream the number of its persistence id
   * @param number its sequence number
   */
  public record Position(long offset, long stream, long number) {
    private static Position read(ByteBuffer from) {
      return new Position(from.getLong(), from.getLong(), from.getLong());
    }

    private byte[] bytes() {
      return writeTo(ByteBuffer.allocate(POSITION_BYTES)).array();
    }

    private ByteBuffer writeTo(ByteBuffer to) {
      return to.putLong(offset).putLong(stream).putLong(number);
    }
  }

  /** An entry that later events may fall into. */
  private static final class OpenEntry extends Overlay.Entry {
    private ByteBuffer positions;

    private OpenEntry(byte[] key, ByteBuffer stored) {
      super(key);
      this.positions = ByteBuffer.allocate(stored.remaining() + 4 * POSITION_BYTES).put(stored);
    }

    private void add(Position position) {
      if (positions.remaining() < POSITION_BYTES) {
        positions = ByteBuffer.allocate(2 * positions.capacity()).put(positions.flip());
      }
      position.writeTo(positions);
    }

    @Override
    protected byte[] value() {
      return Arrays.copyOf(positions.array(), positions.position());
    }

    @Override
    protected int valueBytes() {
      return positions.position();
    }
  }

  private final ShardKeys keys;
  private final Overlay overlay;
  private final StateDatabase database;
  private final Counters counters;
  private final long offsetsOfEntry;
  private final long offsetsOfOverflow;
  private final Map<String, OpenEntry> openByType = new HashMap<>();
  private final Map<String, OpenEntry> openByTag = new HashMap<>();
  private int openBytes;

  /** The first offset that the open entries are for, and whether they are overflow entries. */
  private long openFrom;

  private boolean isOverflow;

  /** An entry that begins after this offset is open, if it exists and can still get events. */
  private long closedUpTo;

  /**
   * @param shards how many there are in all
   */
  public OffsetIndex(
      ShardKeys keys, int shards, Overlay overlay, StateDatabase database, Counters counters) {
    this.keys = keys;
    this.overlay = overlay;
    this.database = database;
    this.counters = counters;
    this.offsetsOfEntry = (long) TICKS_OF_ENTRY * shards;
    this.offsetsOfOverflow = (long) TICKS_OF_OVERFLOW * shards;
  }

  /** Forgets the open entries, so that they are read again if they get more events. */
  public void reset() {
    closeEntries();
    closedUpTo = counters.passed();
  }

  private void closeEntries() {
    openByType.clear();
    openByTag.clear();
    openBytes = 0;
  }

  /**
   * Adds the newest event of the shard.
   *
   * @param inEntry see {@link Counters#countInEntry}; 0 in a shard at level 1, which has no
   *     overflow
   */
  void add(String entityType, List<String> tags, Position position, int inEntry) {
    boolean overflows = inEntry > MAX_IN_ENTRY;
    long from =
        position.offset - position.offset % (overflows ? offsetsOfOverflow : offsetsOfEntry);
    if (from != openFrom || overflows != isOverflow) {
      closeEntries();
      openFrom = from;
      isOverflow = overflows;
    }
    add(/* isTag= */ false, entityType, position);
    for (int i = 0; i < tags.size(); i++) {
      add(/* isTag= */ true, tags.get(i), position);
    }
    if (openBytes > MAX_OPEN_BYTES) {
      reset();
    }
  }

  private void add(boolean isTag, String name, Position position) {
    Map<String, OpenEntry> open = isTag ? openByTag : openByType;
    OpenEntry entry = open.get(name);
    if (entry == null) {
      entry = open(isTag ? keys.tagged(name) : keys.ofType(name));
      open.put(name, entry);
    }
    entry.add(position);
    overlay.put(entry);
  }

  private OpenEntry open(byte[] index) {
    byte[] key = isOverflow ? overflowKey(index, openFrom) : key(index, openFrom);
    openBytes += OPEN_ENTRY_BYTES + 2 * key.length;
    ByteBuffer none = NONE.duplicate();
    return new OpenEntry(key, openFrom > closedUpTo ? none : overlay.get(key).orElse(none));
  }

  /** Adds an event from a backup, without reading anything. */
  public void addRestored(byte[] index, Position position) {
    overlay.put(restoredKey(index, position.offset), position.bytes());
  }

  /** Deletes the positions with these offsets from an index. */
  public void delete(byte[] index, Set<Long> offsets) {
    reset();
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
