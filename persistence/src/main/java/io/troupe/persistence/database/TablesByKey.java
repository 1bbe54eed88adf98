package io.troupe.persistence.database;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The tables that a database has at one moment, to be found by their keys. Immutable. No step takes
 * longer than the logarithm of their number, and the tables that it visits.
 */
final class TablesByKey {
  static final TablesByKey NONE = new TablesByKey(new TreeMap<>());

  /** A table's number, its level, its size and its range of keys, both ends included. */
  @SuppressWarnings("ArrayRecordComponent") // never changed or compared
  record Table(long number, int level, long bytes, byte[] first, byte[] last) {
    static Table of(long number, Manifest.Table named) {
      byte[] first = Manifest.Table.asWritten(named.firstKey());
      byte[] last = Manifest.Table.asWritten(named.lastKey());
      return new Table(number, named.level(), named.bytes(), first, last);
    }
  }

  /** Each level under its number, but each table of level 0 alone, under a negative number. */
  private final SortedMap<Long, TableTree> runs;

  private TablesByKey(SortedMap<Long, TableTree> runs) {
    this.runs = runs;
  }

  TablesByKey with(Table table) {
    return changed(table, run -> run.with(table));
  }

  TablesByKey without(Table table) {
    return changed(table, run -> run.without(table));
  }

  private TablesByKey changed(Table table, UnaryOperator<TableTree> change) {
    long place = table.level() == 0 ? Long.MIN_VALUE + table.number() : table.level();
    SortedMap<Long, TableTree> next = new TreeMap<>(runs);
    next.put(place, change.apply(runs.getOrDefault(place, TableTree.EMPTY)));
    next.values().removeIf(TableTree::isEmpty);
    return new TablesByKey(next);
  }

  /** Visits the tables that LevelDB may read to get a key. */
  void forEachWith(byte[] key, Consumer<Table> visitor) {
    for (TableTree run : runs.values()) {
      run.visitFrom(
          key,
          table -> {
            boolean hasKey = Arrays.compareUnsigned(table.first(), key) <= 0;
            if (hasKey) {
              visitor.accept(table);
            }
            return hasKey;
          });
    }
  }

  /**
   * Visits the tables that an iterator reads on its way from one key to another. In each level, it
   * may be in the next table already.
   *
   * @param to null for the end
   * @return the least key at which it leaves one of these tables; null if it is in none
   */
  byte @Nullable [] forEachBetween(byte[] from, byte @Nullable [] to, Consumer<Table> visitor) {
    byte[][] leaves = new byte[1][];
    for (TableTree run : runs.values()) {
      run.visitFrom(
          from,
          table -> {
            visitor.accept(table);
            boolean stays = to != null && Arrays.compareUnsigned(to, table.last()) < 0;
            if (stays
                && (leaves[0] == null || Arrays.compareUnsigned(table.last(), leaves[0]) < 0)) {
              leaves[0] = table.last();
            }
            return !stays;
          });
    }
    return leaves[0];
  }
}
