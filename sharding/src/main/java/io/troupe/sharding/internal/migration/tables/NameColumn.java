package io.troupe.sharding.internal.migration.tables;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A column of persistence ids or tags. Its statements are the same in all databases. Thread-safe;
 * all methods block.
 */
public final class NameColumn {
  private static final int MAX_SPELLINGS = 100;

  private final Table table;
  private final String column;

  NameColumn(Table table, String key) {
    this.table = table;
    this.column = "e.{" + key + "}";
  }

  /** Lists one spelling of each name. */
  public void list(Consumer<String> each) {
    table.query("SELECT DISTINCT " + column + " FROM {table} e", row -> each.accept(row.text(1)));
  }

  public boolean has(String name) {
    return table.number("SELECT COUNT(*) FROM {table} e WHERE " + column + " = ?", name) > 0;
  }

  /** Returns the spellings in the rows that the database finds for a name. */
  public Set<String> spellingsOf(String name) {
    return spellings("", name);
  }

  /** Does the same for the rows of an id from a sequence number on. */
  public Set<String> spellingsOf(String id, long from) {
    return spellings(" AND e.{sequenceNumber} >= ?", id, from);
  }

  /** DISTINCT would give only one. */
  private Set<String> spellings(String condition, Object... values) {
    Set<String> found = new TreeSet<>();
    table.query(
        "SELECT %1$s FROM {table} e WHERE %1$s = ?%2$s".formatted(column, condition),
        row -> {
          if (found.size() < MAX_SPELLINGS) {
            found.add(row.text(1));
          }
        },
        values);
    return found;
  }

  /**
   * Returns some names in the column's order, as groups of those that it takes for one. The NULL of
   * an empty result gives each name the column's collation.
   */
  List<Set<String>> sort(List<String> names) {
    String rows =
        IntStream.range(0, names.size())
            .mapToObj(it ->
                "SELECT COALESCE(MAX(%s), ?) AS n, %s AS i FROM {table} e WHERE 1 = 0"
                    .formatted(column, it))
            .collect(Collectors.joining(" UNION ALL ", " FROM (", ") g "));
    Set<Long> firsts = new HashSet<>();
    table.query(
        "SELECT MIN(i)" + rows + "GROUP BY n", row -> firsts.add(row.number(1)), names.toArray());
    List<Set<String>> groups = new ArrayList<>();
    table.query(
        "SELECT i" + rows + "ORDER BY n, i",
        row -> {
          if (firsts.contains(row.number(1))) {
            groups.add(new TreeSet<>());
          }
          groups.getLast().add(names.get((int) row.number(1)));
        },
        names.toArray());
    return groups;
  }

  /** Compares two names as the column does. The NULL of an empty result has its collation. */
  boolean areSame(String one, String other) {
    return table.number(
            "SELECT CASE WHEN COALESCE(MAX(%s), ?) = ? THEN 1 ELSE 0 END FROM {table} e WHERE 1 = 0"
                .formatted(column),
            one,
            other)
        == 1;
  }
}
