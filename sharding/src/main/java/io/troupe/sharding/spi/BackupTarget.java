package io.troupe.sharding.spi;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A place for backups: objects with names, which are written once. A name is relative to the
 * target, and consists of ASCII letters, digits, {@code -} and {@code .}, with {@code /} between
 * its parts.
 *
 * <p>All methods block, and are thread-safe. Messages of exceptions reach operators, and so does
 * {@code toString}, which names the target, as in "the bucket backups". Neither may hold secrets.
 */
public interface BackupTarget extends Closeable {
  /**
   * An object in a listing.
   *
   * @param written by the clock of the target
   */
  record Entry(String name, long bytes, Instant written) {}

  /**
   * A failure that may pass by itself, such as an overloaded server or a broken connection. A
   * backup or a restore that is under way repeats such a request, and ends at any other failure.
   */
  final class UnavailableException extends IOException {
    private static final long serialVersionUID = 1;

    public UnavailableException(String message) {
      super(message);
    }
  }

  /**
   * Stores an object durably, unless there is one with this name. No reader ever sees a part of it.
   * Of two calls at once with one name, only one stores its content.
   *
   * @param content begins with the object; the caller changes it after the call
   * @param length of the object
   * @return false if the name was taken, perhaps by an earlier try of this call
   * @throws IOException if it may be stored or not
   */
  boolean create(String name, byte[] content, int length) throws IOException;

  /** Stores a whole array, as {@link #create(String, byte[], int)} does. */
  default boolean create(String name, byte[] content) throws IOException {
    return create(name, content, content.length);
  }

  /** Opens an object, or returns empty if there is none. The caller closes the stream. */
  Optional<InputStream> read(String name) throws IOException;

  /**
   * Returns all objects whose names begin with a prefix, in any order. The prefix may be empty, and
   * may end within a part of a name.
   */
  List<Entry> list(String prefix) throws IOException;

  /** Deletes an object, if it exists. */
  void delete(String name) throws IOException;

  @Override
  default void close() throws IOException {}
}
