package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RenewedFilter;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Reads keys that come and go, and are mostly absent when they are asked for. A filter saves those
 * reads. The filter cannot forget a key, so it is renewed when it is full, and also when its size
 * no longer suits the number of keys or its share of the {@link FilterMemory}.
 */
final class FilteredKeys {
  /** A filter is full at so many bytes for each key. One absent key in a thousand is read then. */
  private static final int FULL_BYTES_FOR_KEY = 2;

  private static final int NEW_BYTES_FOR_KEY = 3;

  /** Each filter has so many bytes beyond those of its account. */
  private static final int OWN_BYTES = 8 << 10;

  /** A filter may exceed its room or its share by one part in so many, which spares renewals. */
  private static final int TOLERANCE = 8;

  private final Overlay overlay;
  private final RenewedFilter filter;
  private final FilterMemory.Account account;
  private final LongSupplier existing;

  /** The bytes that the newest filter has from the account. */
  private long bytes;

  /** The number of keys that can still be added before the next filter is begun. */
  private long room;

  /** Whether the account also holds the bytes of the filter before the newest. */
  private boolean holdsOldBytes;

  /**
   * @param existing returns how many keys exist at most
   */
  FilteredKeys(
      Overlay overlay, RenewedFilter filter, FilterMemory.Account account, LongSupplier existing) {
    this.overlay = overlay;
    this.filter = filter;
    this.account = account;
    this.existing = existing;
  }

  /** Drops the filter, and begins another. The overlay must be empty. */
  void reset() {
    long keys = existing.getAsLong();
    plan(keys, account.replace(Math.min(keys * NEW_BYTES_FOR_KEY, account.shareFor(keys))));
    holdsOldBytes = false;
    filter.reset(OWN_BYTES + bytes);
  }

  /** Call it when the overlay is empty, as a new filter reads its keys from the database. */
  void afterWrite() {
    long keys = existing.getAsLong();
    long share = account.shareFor(keys);
    long wanted = Math.min(keys * NEW_BYTES_FOR_KEY, share);
    boolean isTooLarge = bytes > OWN_BYTES + Math.min(2 * wanted, share + share / TOLERANCE);
    boolean isTooSmall = wanted > 2 * (OWN_BYTES + bytes);
    boolean mustGo = room < 0 || isTooLarge;
    if (filter.isBeingRenewed() || !(mustGo || isTooSmall)) {
      return;
    }
    if (account.tryAdd(wanted)) {
      plan(keys, wanted);
      holdsOldBytes = true;
      filter.renew(OWN_BYTES + bytes);
    } else if (mustGo && (!account.mayWaitFor(wanted) || room < -keys / TOLERANCE)) {
      reset();
    }
  }

  private void plan(long keys, long newBytes) {
    bytes = newBytes;
    room = Math.max((OWN_BYTES + bytes) / FULL_BYTES_FOR_KEY - keys, keys / TOLERANCE);
  }

  /** Returns whether {@link #readMore} is worth a call. A few questions fill a small filter. */
  boolean hasKeysToRead() {
    return filter.isReading() && (holdsOldBytes || bytes > OWN_BYTES);
  }

  /** Reads some of the stored keys into the newest filter. */
  void readMore() {
    filter.readMore();
    releaseOldBytes();
  }

  private void releaseOldBytes() {
    if (holdsOldBytes && !filter.isBeingRenewed()) {
      holdsOldBytes = false;
      bytes = account.replace(bytes);
    }
  }

  /** Stores a key that does not exist. */
  void add(byte[] key, byte[] value) {
    overlay.add(key, value);
    room--;
    filter.add(key);
  }

  Optional<ByteBuffer> get(byte[] key) {
    boolean mayExist = filter.mayHave(key);
    releaseOldBytes();
    return mayExist ? overlay.get(key) : Optional.empty();
  }
}
