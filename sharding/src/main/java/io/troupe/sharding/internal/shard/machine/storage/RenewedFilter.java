package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.database.StateDatabase;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KeyFilter} that can be replaced, since it can neither grow nor forget a key. The old
 * filter answers until the new one has read all stored keys. Not thread-safe.
 */
public final class RenewedFilter {
  private final IntFunction<KeyFilter> ofBytes;
  private KeyFilter current;
  private @Nullable KeyFilter next;

  /** Has a filter without room until {@link #reset}. For the parameters, see {@link KeyFilter}. */
  public RenewedFilter(StateDatabase database, byte[] prefix, UnaryOperator<byte[]> askedPart) {
    this.ofBytes = bytes -> new KeyFilter(database, prefix, askedPart, bytes);
    this.current = ofBytes.apply(0);
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  public void reset(int bytes) {
    current = ofBytes.apply(bytes);
    next = null;
  }

  /** Begins the next filter, which reads its keys from the database. The overlay must be empty. */
  public void renew(int bytes) {
    next = ofBytes.apply(bytes);
  }

  public boolean isBeingRenewed() {
    return next != null;
  }

  /** Notes a key that is going to be written. */
  public void add(byte[] key) {
    current.add(key);
    if (next != null) {
      next.add(key);
    }
  }

  /** Returns false only if the key is neither stored nor waits to be written. */
  public boolean mayHave(byte[] key) {
    if (next != null) {
      boolean mayExist = next.mayHave(key); // reads some more keys
      if (next.isComplete()) {
        current = next;
        next = null;
        return mayExist;
      }
    }
    return current.mayHave(key);
  }
}
