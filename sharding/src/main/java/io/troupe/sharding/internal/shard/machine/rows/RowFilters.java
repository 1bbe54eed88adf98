package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.storage.KeySource;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RenewedFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** All {@link FilteredKeys} of a shard. No answer of the shard depends on their filters. */
public final class RowFilters {
  /** The steps in one turn. They take a few milliseconds, while the shard's commands wait. */
  private static final int STEPS_AT_ONCE = 8;

  private final StateDatabase database;
  private final Overlay overlay;
  private final FilterMemory memory;
  private final List<FilteredKeys> all = new ArrayList<>();

  public RowFilters(StateDatabase database, Overlay overlay, FilterMemory memory) {
    this.database = database;
    this.overlay = overlay;
    this.memory = memory;
  }

  /**
   * Adds a filter, which has no room until {@link #reset}.
   *
   * @param prefix of the entries that together stand for all stored keys. An entry must stay under
   *     its own key for as long as any key that it stands for exists
   * @param existing returns how many keys exist at most
   */
  FilteredKeys add(byte[] prefix, KeySource source, LongSupplier existing) {
    RenewedFilter filter = new RenewedFilter(database, prefix, source);
    FilteredKeys keys = new FilteredKeys(overlay, filter, memory.accountOf(prefix), existing);
    all.add(keys);
    return keys;
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  void reset() {
    all.forEach(FilteredKeys::reset);
  }

  /** Call it each time the overlay has been written. */
  public void afterWrite() {
    all.forEach(FilteredKeys::afterWrite);
  }

  /** Returns whether {@link #step} has something to do. */
  public boolean hasWork() {
    for (FilteredKeys keys : all) {
      if (keys.hasKeysToRead()) {
        return true;
      }
    }
    return false;
  }

  /** Reads some stored keys into the new filters, so that commands need not do it. */
  public void step() {
    for (FilteredKeys keys : all) {
      for (int step = 0; step < STEPS_AT_ONCE && keys.hasKeysToRead(); step++) {
        keys.readMore();
      }
    }
  }
}
