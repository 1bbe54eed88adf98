package io.troupe.persistence.database;

import io.troupe.persistence.database.StateDatabase.Changes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces a range of keys by ordinary writes, in the order of the keys. It compares the new
 * entries with the old ones, and writes only the differences: most of a shard that was left behind
 * is still right.
 */
final class RangeReplacement {
  private static final int BATCH_BYTES = 1 << 20;

  private final StateDatabase database;
  private final byte[] to;

  /** The new entries that were not compared yet. */
  private final ArrayDeque<Map.Entry<byte[], byte[]>> fresh = new ArrayDeque<>();

  private long freshBytes;
  private Changes changes = new Changes();

  /** All old entries before this key were compared. */
  private byte[] nextOld;

  private RangeReplacement(StateDatabase database, byte[] from, byte[] to) {
    this.database = database;
    this.nextOld = from;
    this.to = to;
  }

  /** See {@link StateDatabase#replace}. */
  static void run(StateDatabase database, byte[] from, byte[] to, SortedEntries entries)
      throws IOException {
    RangeReplacement replacement = new RangeReplacement(database, from, to);
    entries.within(from, to).forEach(replacement::add);
    replacement.compareBefore(to);
    if (replacement.changes.bytes() > 0) {
      database.write(replacement.changes);
    }
  }

  private void add(byte[] key, byte[] value) {
    if (freshBytes >= BATCH_BYTES) {
      compareBefore(key);
    }
    fresh.add(Map.entry(key, value));
    freshBytes += key.length + value.length;
  }

  /** Nothing is written during a scan, nor is a scan open while the next entries are awaited. */
  private void compareBefore(byte[] end) {
    while (isBefore(nextOld, end)) {
      byte[] from = nextOld;
      nextOld = to;
      database.scan(from, (key, value) -> compare(key, value, end));
      writeIfLarge();
    }
    putBefore(end);
    freshBytes = 0;
    writeIfLarge();
  }

  private boolean compare(byte[] key, ByteBuffer oldValue, byte[] end) {
    if (!isBefore(key, end) || changes.bytes() >= BATCH_BYTES) {
      nextOld = key;
      return false;
    }
    putBefore(key);
    if (fresh.isEmpty() || !Arrays.equals(fresh.element().getKey(), key)) {
      changes.delete(key);
    } else {
      byte[] value = fresh.remove().getValue();
      if (!oldValue.equals(ByteBuffer.wrap(value))) {
        changes.put(key, value);
      }
    }
    return true;
  }

  private void putBefore(byte[] end) {
    while (!fresh.isEmpty() && isBefore(fresh.element().getKey(), end)) {
      Map.Entry<byte[], byte[]> entry = fresh.remove();
      changes.put(entry.getKey(), entry.getValue());
    }
  }

  private void writeIfLarge() {
    if (changes.bytes() >= BATCH_BYTES) {
      database.write(changes);
      changes = new Changes();
      LockSupport.parkNanos(database.writePause().toNanos());
    }
  }

  private static boolean isBefore(byte[] key, byte[] other) {
    return Arrays.compareUnsigned(key, other) < 0;
  }
}
