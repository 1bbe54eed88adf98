package io.troupe.persistence.database;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Looks whether the live tables of a database have their files, a fixed number with each call. A
 * round asks for the list of tables twice at most. Threads: any.
 *
 * @param <T> what names a table
 */
public final class TableRound<T extends Comparable<? super T>> {
  static final int TABLES_PER_LOOK = 1_000;

  /** Lists the tables that are live now. */
  @FunctionalInterface
  public interface Listing<T> {
    Collection<T> get() throws IOException;
  }

  private final Listing<T> live;
  private final Predicate<T> isMissing;
  private final ArrayDeque<T> left = new ArrayDeque<>();

  /** The tables that this round has missed, most of which were merged meanwhile. */
  private final NavigableSet<T> missed = new TreeSet<>();

  private boolean hasFound;

  public TableRound(Listing<T> live, Predicate<T> isMissing) {
    this.live = live;
    this.isMissing = isMissing;
  }

  /** Goes on with the round. A table that it has found is returned for as long as it is missing. */
  public synchronized Optional<T> missing() throws IOException {
    if (!hasFound) {
      if (left.isEmpty()) {
        left.addAll(live.get());
      }
      for (int looked = 0; looked < TABLES_PER_LOOK && !left.isEmpty(); looked++) {
        Optional.of(left.remove()).filter(isMissing).ifPresent(missed::add);
      }
    }
    if (left.isEmpty() && !missed.isEmpty()) {
      Collection<T> now = live.get();
      missed.removeIf(table -> !now.contains(table) || !isMissing.test(table));
      hasFound = !missed.isEmpty();
    }
    return hasFound ? Optional.of(missed.first()) : Optional.empty();
  }
}
