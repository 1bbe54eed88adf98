package io.troupe.persistence.engine;

import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An open LevelDB database. Damage and disk errors are unchecked exceptions, whose classes depend
 * on the engine.
 *
 * <p>Threads: any, but no call may overlap or follow {@link #close}.
 */
public interface Leveldb extends AutoCloseable {
  /** Returns the value of a key, or null if there is none. */
  byte @Nullable [] get(byte[] key);

  /** Returns all entries as they are now. Close them before the database. */
  Entries entries();

  /** Makes all changes that the argument adds to a batch at once, without a sync. */
  void write(Consumer<Batch> changes);

  /**
   * Flushes the write buffer, and merges the tables that have keys in a range, both ends included.
   * Returns when that is done.
   */
  void compact(byte[] from, byte[] to);

  /** Returns about how many bytes are kept in memory before they become a table. */
  int writeBufferBytes();

  @Override
  void close();

  /** Collects the changes of one write. */
  interface Batch {
    void put(byte[] key, byte[] value);

    void delete(byte[] key);
  }

  /** The entries of one moment in the order of their keys, for one thread at a time. */
  interface Entries extends AutoCloseable {
    /** Goes to the first key at or after the given one. */
    void seek(byte[] key);

    /** Returns an entry and moves on; null after the last. */
    Map.@Nullable Entry<byte[], byte[]> next();

    @Override
    void close();
  }
}
