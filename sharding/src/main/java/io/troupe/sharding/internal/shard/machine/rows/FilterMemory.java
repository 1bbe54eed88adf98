package io.troupe.sharding.internal.shard.machine.rows;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides a node's heap for {@link FilteredKeys} by the number of their keys, so that a busy shard
 * can use what the others do not need. A fifth is kept for renewals, during which a filter exists
 * twice. Thread-safe.
 */
public final class FilterMemory {
  private final long maxBytes;
  private final long dividedBytes;
  private final Map<ByteBuffer, Account> accounts = new HashMap<>();
  private long allKeys;
  private long allBytes;

  /**
   * @param maxBytes for all filters together, also during renewals
   */
  public FilterMemory(long maxBytes) {
    this.maxBytes = maxBytes;
    this.dividedBytes = maxBytes - maxBytes / 5;
  }

  /** Returns the account of the filter of a prefix. A shard's next machine takes it over. */
  synchronized Account accountOf(byte[] prefix) {
    return accounts.computeIfAbsent(ByteBuffer.wrap(prefix), any -> new Account());
  }

  /** Returns the bytes that all accounts hold. */
  synchronized long heldBytes() {
    return allBytes;
  }

  /** The keys and the bytes of one filter, together with the filter that is to replace it. */
  final class Account {
    private long keys;
    private long bytes;

    /** Notes how many keys the filter has, and returns its share in bytes. */
    long shareFor(long keysNow) {
      synchronized (FilterMemory.this) {
        allKeys += keysNow - keys;
        keys = keysNow;
        return (long) ((double) dividedBytes * keys / Math.max(1, allKeys));
      }
    }

    /** Gives all bytes back, and returns how many of the wanted bytes the account holds instead. */
    long replace(long wanted) {
      synchronized (FilterMemory.this) {
        long free = Math.max(0, dividedBytes - allBytes);
        add(Math.min(wanted - bytes, free));
        return bytes;
      }
    }

    /** Takes further bytes for a renewal, and returns whether they were free. */
    boolean tryAdd(long more) {
      synchronized (FilterMemory.this) {
        boolean fits = allBytes + more <= maxBytes;
        add(fits ? more : 0);
        return fits;
      }
    }

    /** Returns whether so many bytes are likely to be free when other renewals have ended. */
    boolean mayWaitFor(long more) {
      return more <= (maxBytes - dividedBytes) / 2;
    }

    private void add(long more) {
      bytes += more;
      allBytes += more;
    }
  }
}
