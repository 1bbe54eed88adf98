package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RenewedFilter;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Reads keys with one prefix that come and go, and are mostly absent when they are asked for. A
 * filter saves those reads. It cannot forget a key, so it is renewed whenever as many keys were
 * added as existed before.
 */
final class FilteredKeys {
  /** With these, about one absent key in a hundred is read. */
  private static final int BYTES_FOR_KEY = 2;

  private static final int MIN_ROOM = 4_096;

  private final Overlay overlay;
  private final IntSupplier maxBytes;
  private final LongSupplier existing;
  private final RenewedFilter filter;

  /** So many more keys can be added before the next filter is begun. */
  private long room;

  /**
   * @param maxBytes of one filter
   * @param existing returns how many keys exist at most
   */
  FilteredKeys(
      StateDatabase database,
      Overlay overlay,
      byte[] prefix,
      IntSupplier maxBytes,
      LongSupplier existing) {
    this.overlay = overlay;
    this.maxBytes = maxBytes;
    this.existing = existing;
    this.filter = new RenewedFilter(database, prefix, key -> key);
    reset();
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  void reset() {
    filter.reset(makeRoom());
  }

  /** Call it when the overlay is empty, as a new filter reads its keys from the database. */
  void afterWrite() {
    if (room < 0 && !filter.isBeingRenewed()) {
      filter.renew(makeRoom());
    }
  }

  /** Returns the bytes of the next filter. */
  private int makeRoom() {
    long keys = existing.getAsLong();
    room = Math.max(MIN_ROOM, keys);
    return (int) Math.min(maxBytes.getAsInt(), (keys + room) * BYTES_FOR_KEY);
  }

  /** Stores a key that does not exist. */
  void add(byte[] key, byte[] value) {
    overlay.add(key, value);
    room--;
    filter.add(key);
  }

  Optional<ByteBuffer> get(byte[] key) {
    return filter.mayHave(key) ? overlay.get(key) : Optional.empty();
  }
}
