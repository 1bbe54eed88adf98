package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/**
 * Keeps the large values of a shard behind all its other keys, and leaves a {@link #MARK} in their
 * places. LevelDB ends a block only after a value, and each read verifies a whole block in each
 * level: so a large value would slow the reads of all keys around it.
 *
 * <p>The values keep the shard's prefix, so they are verified, scrubbed and rebuilt with the shard.
 * Where a value lies is each replica's own affair. Not thread-safe, but for {@link #resolving}.
 */
final class LargeValues {
  static final int MIN_BYTES = 16 << 10;

  /** Is no protobuf message, no UTF-8 and no row of numbers, so no release has stored it. */
  private static final byte[] MARK = HexFormat.of().parseHex("ff7a1c93e5b04d68a2c7f1593b8e06d401");

  /** The kind of the keys that list the large values. All other kinds of keys come before it. */
  private static final byte LISTED = (byte) 0xF0;

  /** The kind of the three keys of each value, which end with one of the following bytes. */
  private static final byte CONTENT = (byte) 0xF1;

  /** Fills a block, which ends the search for any earlier key. */
  private static final byte BEFORE = 0;

  private static final byte VALUE = 1;

  /** Begins a block, which ends the search for any later key. */
  private static final byte BEHIND = 2;

  private static final byte[] BLOCK = new byte[4 << 10];
  private static final byte[] NO_BYTES = {};
  private static final int HASHES = 8 << 10;

  /** A count that has reached this stays. */
  private static final byte MANY = Byte.MAX_VALUE;

  private final ShardKeys keys;
  private final StateDatabase database;
  private final BooleanSupplier isAllowed;

  /**
   * The number of listed keys with each hash, or more. It spares most writes a look at the list.
   * Empty until the shard has a large value.
   */
  private byte[] counts = NO_BYTES;

  /**
   * @param isAllowed says whether new values may be set apart
   */
  LargeValues(ShardKeys keys, StateDatabase database, BooleanSupplier isAllowed) {
    this.keys = keys;
    this.database = database;
    this.isAllowed = isAllowed;
    byte[] list = listKey(keys.all());
    int[] left = {2 * HASHES}; // by then, hardly a hash is free
    database.scan(
        list,
        list,
        (listed, none) -> {
          count(hashOf(listed, ShardKeys.PREFIX_BYTES), 1);
          return --left[0] > 0;
        });
    if (left[0] == 0) {
      Arrays.fill(counts, MANY);
    }
  }

  /** Writes the changes, and those of the large values that they touch. Returns all of them. */
  Changes write(Changes changes) {
    Changes stored = new Changes();
    Map<byte[], Boolean> listed = new TreeMap<>(Arrays::compareUnsigned);
    List<byte[]> unlisted = new ArrayList<>();
    changes.forEach((key, value) -> {
      boolean wasListed = isListed(key, listed);
      if (value.isPresent() && belongsApart(value.get())) {
        putContent(stored.put(key, MARK), key, value.get());
        if (!wasListed) {
          stored.put(listKey(key), NO_BYTES);
          listed.put(key, true);
          count(hashOf(key, Integer.BYTES), 1);
        }
        return;
      }
      value.ifPresentOrElse(bytes -> stored.put(key, bytes), () -> stored.delete(key));
      if (wasListed) {
        stored.delete(listKey(key)).delete(contentKey(key, BEFORE));
        stored.delete(contentKey(key, VALUE)).delete(contentKey(key, BEHIND));
        listed.put(key, false);
        unlisted.add(key);
      }
    });
    database.write(stored);
    unlisted.forEach(key -> count(hashOf(key, Integer.BYTES), -1)); // not if the write has failed
    return stored;
  }

  /** Replaces all entries of the shard. Large values are written beside the sorted others. */
  void replaceAll(byte[] behindShard, SortedEntries entries) throws IOException {
    byte[] behindOrdinary = listKey(keys.all());
    database.replace(behindOrdinary, behindShard, SortedEntries.NONE);
    counts = NO_BYTES;
    database.replace(
        keys.all(),
        behindOrdinary,
        consumer -> entries.forEach((key, value) -> consumer.accept(key, inPlace(key, value))));
  }

  /** Returns what stands under a new key, and writes a large value apart. */
  private byte[] inPlace(byte[] key, byte[] value) {
    if (!belongsApart(value)) {
      return value;
    }
    count(hashOf(key, Integer.BYTES), 1);
    database.write(putContent(new Changes().put(listKey(key), NO_BYTES), key, value));
    LockSupport.parkNanos(database.writePause().toNanos());
    return MARK;
  }

  private static Changes putContent(Changes changes, byte[] key, byte[] value) {
    return changes
        .put(contentKey(key, BEFORE), BLOCK)
        .put(contentKey(key, VALUE), value)
        .put(contentKey(key, BEHIND), NO_BYTES);
  }

  private boolean belongsApart(byte[] value) {
    return (value.length >= MIN_BYTES && isAllowed.getAsBoolean()) || Arrays.equals(value, MARK);
  }

  private boolean isListed(byte[] key, Map<byte[], Boolean> unwritten) {
    return counts.length > 0
        && counts[hashOf(key, Integer.BYTES)] > 0
        && Objects.requireNonNullElseGet(
            unwritten.get(key), () -> database.get(listKey(key)).isPresent());
  }

  private void count(int hash, int change) {
    if (counts.length == 0) {
      counts = new byte[HASHES];
    }
    if (counts[hash] != MANY) {
      counts[hash] = (byte) (counts[hash] + change);
    }
  }

  private static int hashOf(byte[] key, int from) {
    CRC32C hash = new CRC32C();
    hash.update(key, from, key.length - from);
    return (int) (hash.getValue() % HASHES);
  }

  /** Returns whether a stored key is of this shard, and none of this class. */
  boolean isOrdinary(byte[] key) {
    return key.length > Integer.BYTES
        && ByteBuffer.wrap(key).getInt() == keys.shard()
        && Byte.compareUnsigned(key[Integer.BYTES], LISTED) < 0;
  }

  /** Returns the value that a stored value stands for. */
  ByteBuffer resolve(byte[] key, ByteBuffer stored) {
    return isMark(stored)
        ? database.get(contentKey(key, VALUE)).orElseThrow(this::missing)
        : stored;
  }

  /** Returns the ordinary entries of a frozen database, with their own values. */
  Frozen resolving(Frozen stored) {
    return new Frozen() {
      // A frozen database has one cursor, so its scan ends at each mark.
      @Override
      public void scan(byte[] from, Visitor visitor) {
        Optional<byte[]> marked = scanToMark(stored, from, visitor);
        while (marked.isPresent() && visitor.visit(marked.get(), valueIn(stored, marked.get()))) {
          marked = scanToMark(stored, ShardKeys.after(marked.get()), visitor);
        }
      }

      @Override
      public void close() {
        stored.close();
      }
    };
  }

  private Optional<byte[]> scanToMark(Frozen stored, byte[] from, Visitor visitor) {
    List<byte[]> marked = new ArrayList<>(1);
    stored.scan(
        from,
        (key, value) -> {
          if (!isOrdinary(key)) {
            return false;
          } else if (isMark(value)) {
            marked.add(key);
            return false;
          }
          return visitor.visit(key, value);
        });
    return marked.stream().findAny();
  }

  private ByteBuffer valueIn(Frozen stored, byte[] key) {
    byte[] wanted = contentKey(key, VALUE);
    List<ByteBuffer> found = new ArrayList<>(1);
    stored.scan(
        wanted,
        (next, value) -> {
          if (Arrays.equals(next, wanted)) {
            found.add(value);
          }
          return false;
        });
    return found.stream().findAny().orElseThrow(this::missing);
  }

  private JournalException.Damaged missing() {
    return keys.missing("a large value");
  }

  private static boolean isMark(ByteBuffer value) {
    return value.remaining() == MARK.length && value.equals(ByteBuffer.wrap(MARK));
  }

  private static byte[] listKey(byte[] key) {
    return under(LISTED, key, 0).array();
  }

  private static byte[] contentKey(byte[] key, byte place) {
    return under(CONTENT, key, 1).put(place).array();
  }

  private static ByteBuffer under(byte kind, byte[] key, int moreBytes) {
    return ByteBuffer.allocate(key.length + 1 + moreBytes)
        .put(key, 0, Integer.BYTES)
        .put(kind)
        .put(key, Integer.BYTES, key.length - Integer.BYTES);
  }
}
