package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/**
 * Keeps the entries of a {@link StateDatabase} in one directory of files. Engines other than
 * LevelDB are found by {@link java.util.ServiceLoader}.
 *
 * <p>All engines store each value as a {@link CheckedValue}, so one engine can {@link #create} what
 * another has {@link #read}. Failures are those of {@link StateDatabase}. Threads: any.
 */
public interface StateEngine {
  /** The entries for a new database. */
  @FunctionalInterface
  interface Source {
    /** Passes on each key and its stored value. */
    void forEach(BiConsumer<byte[], byte[]> consumer) throws IOException;
  }

  /** Returns the name by which the configuration chooses this engine. */
  String name();

  /** Makes a database in an empty directory. It is closed, and its files are synced, on return. */
  void create(Path files, StateOptions options, Source entries) throws IOException;

  /**
   * Opens a database that this engine has created.
   *
   * @param onClose runs after the database was closed, also if closing fails
   */
  StateDatabase open(Path files, StateOptions options, Runnable onClose) throws IOException;

  /**
   * Passes on the durable entries under a prefix, with their stored values, in the order of keys.
   * The empty prefix gives all entries. See {@link StateDatabase#verify} for result and failures.
   */
  boolean read(Path files, byte[] prefix, BiConsumer<byte[], byte[]> consumer) throws IOException;
}
