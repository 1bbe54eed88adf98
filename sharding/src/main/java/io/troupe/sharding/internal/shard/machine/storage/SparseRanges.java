package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Visitor;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets scans jump over deleted keys. An engine passes each deleted key until a compaction drops it,
 * and none may come where nothing is written, as at the old end of a queue.
 *
 * <p>A scan that took long to find its next key leaves a range here, with the few keys that the
 * range has. Writes keep those keys up to date, and later scans read just them. So the time decides
 * what is remembered, and never what a scan finds. Not thread-safe.
 */
final class SparseRanges {
  /** An engine passes some hundred deleted keys in this time. */
  static final long SLOW_NANOS = 100_000;

  /** Of all ranges together. */
  static final int MAX_BYTES = 16 << 10;

  /** The cost of an entry that the engine returns, and that stands for a deleted one. */
  private static final long DELETED_NANOS = 5_000;

  /** A range begins so many keys early: a scan must meet one of its keys to notice the range. */
  private static final int KEYS_BEFORE = 24;

  /** A range that gets more keys is forgotten. */
  private static final int MAX_KEYS = 64;

  /** About the memory of a key beyond its bytes. */
  private static final int KEY_BYTES = 64;

  /** From one key up to another, which is left out, there are no keys but {@link #keys}. */
  private static final class Range {
    private final byte[] from;
    private final byte[] until;
    private final NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    private final long savedNanos;
    private long rank;

    private Range(byte[] from, byte[] until, long savedNanos) {
      this.from = from;
      this.until = until;
      this.savedNanos = savedNanos;
    }

    private int bytes() {
      return bytesOf(from) + bytesOf(until) + keys.stream().mapToInt(SparseRanges::bytesOf).sum();
    }
  }

  private final StateDatabase database;
  private final LongSupplier clock;
  private final BiPredicate<byte[], ByteBuffer> isDeleted;

  /** By their first keys. They do not overlap. */
  private final NavigableMap<byte[], Range> ranges = new TreeMap<>(Arrays::compareUnsigned);

  private int bytes;

  /** The rank of the last range that had to go. It rises, so that unused ranges go in the end. */
  private long leastRank;

  /** Grows with each change, after which a scan that is under way may be out of date. */
  private long version;

  /**
   * @param clock in nanoseconds
   * @param isDeleted says which entries a scan may leave out although they are stored
   */
  SparseRanges(
      StateDatabase database, LongSupplier clock, BiPredicate<byte[], ByteBuffer> isDeleted) {
    this.database = database;
    this.clock = clock;
    this.isDeleted = isDeleted;
  }

  /** Must be told of each write to keys that are scanned here. */
  void written(Changes changes) {
    version++;
    if (!ranges.isEmpty()) {
      changes.forEach(this::written);
      shrink();
    }
  }

  private void written(byte[] key, Optional<byte[]> value) {
    Range range = rangeOf(key);
    if (range == null) {
      return;
    }
    if (value.isEmpty() || isDeleted.test(key, ByteBuffer.wrap(value.get()))) {
      bytes -= range.keys.remove(key) ? bytesOf(key) : 0;
    } else if (range.keys.size() < MAX_KEYS) {
      bytes += range.keys.add(key) ? bytesOf(key) : 0;
    } else {
      remove(range);
    }
  }

  void forget() {
    version++;
    ranges.clear();
    bytes = 0;
  }

  /** Returns about how much memory the ranges take. */
  int bytes() {
    return bytes;
  }

  /** See {@link StateDatabase#scan(byte[], byte[], Visitor)}. */
  void scan(byte[] from, byte[] prefix, Visitor visitor) {
    if (!ShardKeys.hasPrefix(from, prefix)) {
      database.scan(from, prefix, visitor);
      return;
    }
    byte[] next = from;
    while (next != null && ShardKeys.hasPrefix(next, prefix)) {
      Range range = rangeOf(next);
      next =
          range == null ? new Pass(next, visitor).run(prefix) : step(range, next, prefix, visitor);
    }
  }

  /** Visits the next key of a range. Returns where the scan goes on; null if it is over. */
  private byte @Nullable [] step(Range range, byte[] from, byte[] prefix, Visitor visitor) {
    range.rank = leastRank + range.savedNanos;
    byte[] key = range.keys.ceiling(from);
    if (key == null) {
      return range.until;
    }
    boolean goesOn =
        ShardKeys.hasPrefix(key, prefix)
            && database.get(key).map(value -> visitor.visit(key, value)).orElse(true);
    return goesOn ? ShardKeys.after(key) : null;
  }

  /** A scan of the database itself, from outside the ranges up to the next range. */
  private final class Pass implements Visitor {
    private final Visitor visitor;
    private final byte @Nullable [] nextRange;

    /** All keys from {@link #from} on that were found. */
    private final ArrayDeque<byte[]> keys = new ArrayDeque<>();

    private byte[] from;
    private long knownVersion = version;
    private long sinceNanos = clock.getAsLong();
    private boolean isStopped;
    private byte @Nullable [] resumeAt;

    private Pass(byte[] from, Visitor visitor) {
      this.from = from;
      this.visitor = visitor;
      this.nextRange = ranges.higherKey(from);
    }

    /** Returns where the scan goes on; null if it is over. */
    private byte @Nullable [] run(byte[] prefix) {
      database.scan(from, prefix, this);
      if (!isStopped) {
        reached(ShardKeys.afterAllWith(prefix));
      }
      return resumeAt;
    }

    @Override
    public boolean visit(byte[] key, ByteBuffer value) {
      boolean counts = !isDeleted.test(key, value);
      if (counts) {
        reached(key);
        keep(key);
      }
      boolean goesOn = visitor.visit(key, value);
      if (goesOn && nextRange != null && Arrays.compareUnsigned(key, nextRange) >= 0) {
        resumeAt = ShardKeys.after(key);
      }
      isStopped = !goesOn || resumeAt != null;
      sinceNanos = counts ? clock.getAsLong() : sinceNanos - DELETED_NANOS;
      if (isStopped && !counts) {
        reached(key);
      }
      return !isStopped;
    }

    private void keep(byte[] key) {
      keys.add(key);
      if (keys.size() > KEYS_BEFORE) {
        keys.remove();
        from = keys.element();
      }
    }

    private void reached(byte[] key) {
      long nanos = clock.getAsLong() - sinceNanos;
      if (nanos >= SLOW_NANOS && knownVersion == version && !Arrays.equals(from, key)) {
        remember(from, key, keys, nanos);
        knownVersion = version;
        from = key;
        keys.clear();
      }
    }
  }

  /**
   * Adds a range in place of those within it, and joins it to a range that ends where it begins.
   */
  private void remember(byte[] from, byte[] reached, Collection<byte[]> keys, long nanos) {
    version++;
    Range behind = rangeOf(reached);
    byte[] until = behind == null ? reached : behind.from;
    List.copyOf(ranges.subMap(from, until).values()).forEach(this::remove);
    Range range = new Range(from, until, nanos);
    Map.Entry<byte[], Range> lower = ranges.lowerEntry(from);
    if (lower != null) {
      Range before = lower.getValue();
      if (Arrays.equals(before.until, from)
          && (keys.isEmpty() || before.keys.size() + keys.size() <= KEYS_BEFORE)) {
        remove(before);
        range = new Range(before.from, until, before.savedNanos + nanos);
        range.keys.addAll(before.keys);
      }
    }
    range.keys.addAll(keys);
    range.rank = leastRank + range.savedNanos;
    ranges.put(range.from, range);
    bytes += range.bytes();
    shrink();
  }

  private void shrink() {
    while (bytes > MAX_BYTES) {
      Range least = Collections.min(ranges.values(), Comparator.comparingLong(range -> range.rank));
      leastRank = least.rank;
      remove(least);
    }
  }

  private void remove(Range range) {
    ranges.remove(range.from);
    bytes -= range.bytes();
  }

  private @Nullable Range rangeOf(byte[] key) {
    Map.Entry<byte[], Range> floor = ranges.floorEntry(key);
    return floor != null && Arrays.compareUnsigned(key, floor.getValue().until) < 0
        ? floor.getValue()
        : null;
  }

  private static int bytesOf(byte[] key) {
    return KEY_BYTES + key.length;
  }
}
