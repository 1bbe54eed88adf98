package io.troupe.persistence.database;

import io.troupe.persistence.engine.Leveldb;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Moves forward through the entries of a database, in the order of their keys: those that LevelDB
 * has, and those that only a log has yet. What cannot be read is reported as damage.
 */
public final class Cursor {
  /** Some of the entries. It stands at one of them, or behind the last. */
  interface Source {
    /** Goes to the first key at or after the given one. */
    void seek(byte[] key);

    /** Goes to the next key. */
    void next();

    /** Returns the key of the entry, or null behind the last. */
    byte @Nullable [] key();

    /** Returns the value of the entry, or null if the entry says that the key is deleted. */
    byte @Nullable [] value();
  }

  private final List<Source> newestFirst;
  private final Database database;

  /** The next entry, if it was looked for already. */
  private Map.@Nullable Entry<byte[], byte[]> peeked;

  /** Reads from all sources. Where several have a key, the first of them counts. */
  Cursor(List<Source> newestFirst, Database database) {
    this.newestFirst = newestFirst;
    this.database = database;
  }

  /** Goes to the first key at or after the given one. */
  public void seek(byte[] key) {
    peeked = null;
    database.reading(() -> {
      newestFirst.forEach(source -> source.seek(key));
      return true;
    });
  }

  public boolean hasNext() {
    if (peeked == null) {
      peeked = database.reading(this::find);
    }
    return peeked != null;
  }

  public Map.Entry<byte[], byte[]> next() {
    Map.Entry<byte[], byte[]> entry = peek();
    peeked = null;
    return entry;
  }

  /** Returns the next entry without moving. */
  public Map.Entry<byte[], byte[]> peek() {
    if (!hasNext() || peeked == null) {
      throw new java.util.NoSuchElementException("there is no further entry");
    }
    return peeked;
  }

  /**
   * Reads the next entry that is not deleted, and moves behind it; returns null behind the last.
   */
  private Map.@Nullable Entry<byte[], byte[]> find() {
    for (Source next = least(); next != null; next = least()) {
      byte[] key = Objects.requireNonNull(next.key());
      byte[] value = next.value();
      for (Source source : newestFirst) {
        if (Arrays.equals(source.key(), key)) {
          source.next();
        }
      }
      if (value != null) {
        return Map.entry(key, value);
      }
    }
    return null;
  }

  /** Returns the source with the least key, the newest of several; null behind the last. */
  private @Nullable Source least() {
    Source least = null;
    byte[] leastKey = null;
    for (Source source : newestFirst) {
      byte[] key = source.key();
      if (key != null && (leastKey == null || Arrays.compareUnsigned(key, leastKey) < 0)) {
        least = source;
        leastKey = key;
      }
    }
    return least;
  }

  /**
   * The entries that LevelDB has. Each is taken from it once, since every look at an entry through
   * JNI copies key and value, and would cost more than all else that a replay does with an event.
   */
  static final class Stored implements Source {
    private final Leveldb.Entries iterator;
    private Map.@Nullable Entry<byte[], byte[]> current;
    private boolean isTaken;

    Stored(Leveldb.Entries iterator) {
      this.iterator = iterator;
    }

    /**
     * {@inheritDoc} If LevelDB leads to a key before it, its index is damaged, and a search would
     * never end; so this is an error.
     */
    @Override
    public void seek(byte[] key) {
      iterator.seek(key);
      next();
      byte[] found = key();
      if (found != null && Arrays.compareUnsigned(found, key) < 0) {
        throw new IllegalStateException("LevelDB returned a key before the one that was sought");
      }
    }

    @Override
    public void next() {
      current = null;
      isTaken = false;
    }

    private Map.@Nullable Entry<byte[], byte[]> current() {
      if (!isTaken) {
        current = iterator.next();
        isTaken = true;
      }
      return current;
    }

    @Override
    public byte @Nullable [] key() {
      Map.Entry<byte[], byte[]> entry = current();
      return entry == null ? null : entry.getKey();
    }

    @Override
    public byte @Nullable [] value() {
      Map.Entry<byte[], byte[]> entry = current();
      return entry == null ? null : entry.getValue();
    }
  }
}
