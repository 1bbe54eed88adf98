package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.storage.KeyFilter;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys with one prefix that come and go, and are mostly absent when they are asked for. A
 * {@link KeyFilter} saves those reads. It cannot forget a key, so another one is filled beside it
 * whenever as many keys were added as existed before.
 */
final class FilteredKeys {
  /** With these, about one absent key in a hundred is read. */
  private static final int BYTES_FOR_KEY = 2;

  private static final int MIN_ROOM = 4_096;

  private final StateDatabase database;
  private final Overlay overlay;
  private final byte[] prefix;
  private final int maxBytes;
  private final LongSupplier existing;
  private KeyFilter current;
  private @Nullable KeyFilter next;

  /** So many more keys can be added before the next filter is begun. */
  private long room;

  /**
   * @param maxBytes of one filter
   * @param existing returns how many keys exist at most
   */
  FilteredKeys(
      StateDatabase database, Overlay overlay, byte[] prefix, int maxBytes, LongSupplier existing) {
    this.database = database;
    this.overlay = overlay;
    this.prefix = prefix;
    this.maxBytes = maxBytes;
    this.existing = existing;
    this.current = newFilter();
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  void reset() {
    current = newFilter();
    next = null;
  }

  /** Call it when the overlay is empty, as a new filter reads its keys from the database. */
  void afterWrite() {
    if (room < 0 && next == null) {
      next = newFilter();
    }
  }

  private KeyFilter newFilter() {
    long keys = existing.getAsLong();
    room = Math.max(MIN_ROOM, keys);
    int bytes = (int) Math.min(maxBytes, (keys + room) * BYTES_FOR_KEY);
    return new KeyFilter(database, prefix, key -> key, bytes);
  }

  /** Stores a key that does not exist. */
  void add(byte[] key, byte[] value) {
    overlay.add(key, value);
    room--;
    current.add(key);
    if (next != null) {
      next.add(key);
    }
  }

  Optional<ByteBuffer> get(byte[] key) {
    if (next != null) {
      boolean mayExist = next.mayHave(key); // reads some more keys
      if (next.isComplete()) {
        current = next;
        next = null;
        return mayExist ? overlay.get(key) : Optional.empty();
      }
    }
    return current.mayHave(key) ? overlay.get(key) : Optional.empty();
  }
}
