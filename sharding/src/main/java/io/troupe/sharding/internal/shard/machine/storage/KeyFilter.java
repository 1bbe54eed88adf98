package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link BloomFilter} of stored keys, in memory. RocksDB's own filters cost a native call and a
 * look at each level, and do not help a scan of a prefix.
 *
 * <p>The stored keys are read in steps, between the questions, so that a start does not wait for
 * them. Until all are read, any key may be there. Not thread-safe.
 */
final class KeyFilter {
  private static final Logger LOG = LoggerFactory.getLogger(KeyFilter.class);

  /** A step ends at so many keys, or at so many bytes of values. */
  private static final int KEYS_IN_STEP = 1_024;

  private static final int BYTES_IN_STEP = 1 << 20;
  private static final int QUESTIONS_FOR_STEP = 16;

  private final StateDatabase database;
  private final byte[] prefix;
  private final KeySource source;
  private final BloomFilter keys;
  private byte[] nextKey;
  private long questions;
  private boolean isReading = true;
  private boolean isComplete;

  /**
   * @param prefix of the entries that together stand for all stored keys
   */
  KeyFilter(StateDatabase database, byte[] prefix, KeySource source, long bytes) {
    this.database = database;
    this.prefix = prefix;
    this.source = source;
    this.keys = new BloomFilter(bytes);
    this.nextKey = prefix;
  }

  /** Notes a key that is going to be written. */
  void add(byte[] key) {
    keys.add(key);
  }

  /** Returns false only if the key is neither stored nor was added. */
  boolean mayHave(byte[] key) {
    return !isComplete || keys.mayHave(key);
  }

  /** Returns whether all stored keys have been read. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns whether {@link #readMore} has something to do. */
  boolean isReading() {
    return isReading;
  }

  /** Reads more keys at the first question, and then at every few. */
  void onQuestion() {
    if (questions++ % QUESTIONS_FOR_STEP == 0) {
      readMore();
    }
  }

  /** Takes one step, if any is left. */
  void readMore() {
    if (!isReading) {
      return;
    }
    try {
      Step step = new Step();
      database.scan(nextKey, step);
      isComplete = step.hasRoom();
      isReading = !isComplete;
    } catch (JournalException.Damaged damage) { // only those who need the damaged key may fail
      LOG.debug("Keys cannot be read for a filter, so each is looked up", damage);
      isReading = false;
    }
  }

  private final class Step implements StateDatabase.Visitor {
    private int count;
    private long bytes;

    @Override
    public boolean visit(byte[] key, ByteBuffer value) {
      if (!ShardKeys.hasPrefix(key, prefix)) {
        return false;
      }
      bytes += value.remaining();
      for (byte[] stored : source.keysOf(key, value)) {
        keys.add(stored);
        count++;
      }
      if (!hasRoom()) {
        nextKey = Arrays.copyOf(key, key.length + 1);
      }
      return hasRoom();
    }

    private boolean hasRoom() {
      return count < KEYS_IN_STEP && bytes < BYTES_IN_STEP;
    }
  }
}
