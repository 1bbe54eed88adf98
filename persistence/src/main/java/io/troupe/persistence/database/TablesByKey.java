package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The tables that a database has at one moment, to be found by their keys. Immutable. */
final class TablesByKey {
  static final TablesByKey NONE = new TablesByKey(List.of());

  /** A table's file, its level, its size and its range of keys, both ends included. */
  @SuppressWarnings("ArrayRecordComponent") // never changed or compared
  record Table(Path file, int level, long bytes, byte[] first, byte[] last) {}

  /** Sorted tables that do not overlap: each level, and each table of level 0 alone. */
  private final List<List<Table>> runs = new ArrayList<>();

  TablesByKey(List<Table> tables) {
    Map<Integer, List<Table>> levels = new TreeMap<>();
    for (Table table : tables) {
      if (table.level() == 0) {
        runs.add(List.of(table));
      } else {
        levels.computeIfAbsent(table.level(), level -> new ArrayList<>()).add(table);
      }
    }
    for (List<Table> level : levels.values()) {
      level.sort(
          Comparator.comparing(Table::first, Arrays::compareUnsigned)
              .thenComparing(Table::last, Arrays::compareUnsigned));
      runs.add(level);
    }
  }

  /** Finds the files of the tables that a database's manifest names. */
  static TablesByKey of(Path database, Map<Long, Manifest.Table> named) throws IOException {
    List<Table> tables = new ArrayList<>();
    Manifest.tablesIn(database)
        .forEach(
            (number, file) -> {
              Manifest.Table table = named.get(number);
              if (table != null) {
                byte[] first = Manifest.Table.asWritten(table.firstKey());
                byte[] last = Manifest.Table.asWritten(table.lastKey());
                tables.add(new Table(file, table.level(), table.bytes(), first, last));
              }
            });
    return new TablesByKey(tables);
  }

  /** Visits the tables that LevelDB may read to get a key. */
  void forEachWith(byte[] key, Consumer<Table> visitor) {
    for (List<Table> run : runs) {
      for (int at = firstFrom(run, key); at < run.size() && !isAfter(run.get(at), key); at++) {
        visitor.accept(run.get(at));
      }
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
    byte[] leaves = null;
    for (List<Table> run : runs) {
      for (int at = firstFrom(run, from); at < run.size(); at++) {
        Table table = run.get(at);
        visitor.accept(table);
        if (to != null && Arrays.compareUnsigned(to, table.last()) < 0) {
          if (leaves == null || Arrays.compareUnsigned(table.last(), leaves) < 0) {
            leaves = table.last();
          }
          break;
        }
      }
    }
    return leaves;
  }

  private static boolean isAfter(Table table, byte[] key) {
    return Arrays.compareUnsigned(table.first(), key) > 0;
  }

  /** Returns the place of the first table that does not end before a key. */
  private static int firstFrom(List<Table> run, byte[] key) {
    int begin = 0;
    int end = run.size();
    while (begin < end) {
      int middle = (begin + end) >>> 1;
      if (Arrays.compareUnsigned(run.get(middle).last(), key) < 0) {
        begin = middle + 1;
      } else {
        end = middle;
      }
    }
    return begin;
  }
}
