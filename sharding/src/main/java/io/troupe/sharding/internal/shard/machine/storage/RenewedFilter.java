package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.database.StateDatabase;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KeyFilter} that can be replaced, since it can neither grow nor forget a key. The old
 * filter answers until the new one has read all stored keys. Not thread-safe.
 */
public final class RenewedFilter {
  private final LongFunction<KeyFilter> ofBytes;
  private KeyFilter current;
  private @Nullable KeyFilter next;

  /** Has a filter without room until {@link #reset}. For the parameters, see {@link KeyFilter}. */
  public RenewedFilter(StateDatabase database, byte[] prefix, KeySource source) {
    this.ofBytes = bytes -> new KeyFilter(database, prefix, source, bytes);
    this.current = ofBytes.apply(0);
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  public void reset(long bytes) {
    current = ofBytes.apply(bytes);
    next = null;
  }

  /** Begins the next filter, which reads its keys from the database. The overlay must be empty. */
  public void renew(long bytes) {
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
    newest().onQuestion();
    replaceIfComplete();
    return current.mayHave(key);
  }

  /** Returns whether {@link #readMore} has something to do. */
  public boolean isReading() {
    return newest().isReading();
  }

  /** Reads some of the stored keys, which questions would do otherwise. */
  public void readMore() {
    newest().readMore();
    replaceIfComplete();
  }

  private KeyFilter newest() {
    return next == null ? current : next;
  }

  private void replaceIfComplete() {
    if (next != null && next.isComplete()) {
      current = next;
      next = null;
    }
  }
}
