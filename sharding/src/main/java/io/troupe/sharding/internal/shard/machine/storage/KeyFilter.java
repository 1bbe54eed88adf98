package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Bloom filter of the keys with one prefix, in memory. Native LevelDB has none: to find that a
 * key is missing it reads a block of each level, and compacts more.
 *
 * <p>The stored keys are read a few at a time, with each question, so that a start does not wait
 * for them. Until all are read, any key may be there. Not thread-safe.
 */
final class KeyFilter {
  private static final Logger LOG = LoggerFactory.getLogger(KeyFilter.class);
  private static final int KEYS_IN_STEP = 64;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final StateDatabase database;
  private final byte[] prefix;
  private final UnaryOperator<byte[]> askedPart;
  private final int size;
  private final CRC32C crc = new CRC32C();

  /** All bits of a key are in one word. There are no words until the first key is added. */
  private long[] words = {};

  private byte[] nextKey;
  private boolean isReading = true;
  private boolean isComplete;

  /**
   * @param askedPart returns the part of a stored key by which it is added and asked for
   */
  KeyFilter(StateDatabase database, byte[] prefix, UnaryOperator<byte[]> askedPart, int bytes) {
    this.database = database;
    this.prefix = prefix;
    this.askedPart = askedPart;
    this.size = Math.max(1, bytes / Long.BYTES);
    this.nextKey = prefix;
  }

  /** Notes a key that is going to be written. */
  void add(byte[] key) {
    if (words.length == 0) {
      words = new long[size];
    }
    long hash = hash(key);
    words[word(hash)] |= bits(hash);
  }

  /** Returns false only if the key is neither stored nor was added. */
  boolean mayHave(byte[] key) {
    if (isReading) {
      try {
        readMore();
      } catch (JournalException.Damaged damage) { // only those who need the damaged key may fail
        LOG.debug("Keys cannot be read for a filter, so each is looked up", damage);
        isReading = false;
      }
    }
    long hash = hash(key);
    return !isComplete || (words.length > 0 && (~words[word(hash)] & bits(hash)) == 0);
  }

  /** Returns whether all stored keys have been read. */
  boolean isComplete() {
    return isComplete;
  }

  private void readMore() {
    int[] keys = {0};
    database.scan(
        nextKey,
        (key, value) -> {
          if (!ShardKeys.hasPrefix(key, prefix)) {
            return false;
          }
          add(askedPart.apply(key));
          nextKey = key;
          return ++keys[0] < KEYS_IN_STEP;
        });
    isComplete = keys[0] < KEYS_IN_STEP;
    isReading = !isComplete;
  }

  private long hash(byte[] key) {
    crc.reset();
    crc.update(key);
    return crc.getValue() * MULTIPLIER;
  }

  private int word(long hash) {
    return (int) (((hash >>> Integer.SIZE) * size) >>> Integer.SIZE);
  }

  /** A shift uses the lowest six bits of its distance. */
  private static long bits(long hash) {
    return (1L << (hash >>> 14)) | (1L << (hash >>> 20)) | (1L << (hash >>> 26));
  }
}
