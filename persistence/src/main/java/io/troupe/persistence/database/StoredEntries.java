package io.troupe.persistence.database;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The durable entries in the files of a {@link StateDatabase}, which may be in use, or too damaged
 * to be opened. Each value is a verified {@link CheckedValue}. Changes no file. Not thread-safe.
 *
 * <p>A call throws {@link io.troupe.persistence.JournalException.Damaged} if an entry that it needs
 * may be missing or altered, and an {@link IOException} if the files cannot be read now.
 */
public interface StoredEntries extends AutoCloseable {
  /** Opens the files. */
  @FunctionalInterface
  interface Opener {
    StoredEntries open() throws IOException;
  }

  /**
   * Passes on the entries under a prefix, in the order of their keys.
   *
   * @return false if the entries are whole, but their files have damage elsewhere
   */
  boolean read(byte[] prefix, BiConsumer<byte[], byte[]> consumer) throws IOException;

  /** Returns the value of a key, or empty if there is none. Ascending keys may cost less. */
  Optional<byte[]> get(byte[] key) throws IOException;

  @Override
  void close();
}
