package io.troupe.sharding.internal.migration.tables;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * The rules of a column that takes different names for the same one, as those of MySQL, MariaDB and
 * SQL Server do by default. The database itself decides each case. Thread-safe; methods may block.
 */
public final class Collation {
  /** A query has up to so many names, and as many bounds. */
  public static final int BATCH = 64;

  private enum Difference {
    CASE("case", "a", "A"),
    ACCENTS("accents", "e", "é"),
    PADDING("trailing spaces", "a", "a "),
    FORMS("the forms of Unicode", "é", "e\u0301"),
    INVISIBLES("invisible characters", "ab", "a\u0001b");

    private final String words;
    private final String one;
    private final String other;

    Difference(String words, String one, String other) {
      this.words = words;
      this.one = one;
      this.other = other;
    }
  }

  private final NameColumn column;
  private final Set<Difference> ignored = EnumSet.noneOf(Difference.class);

  private Collation(NameColumn column) {
    this.column = column;
    for (Difference difference : Difference.values()) {
      if (areSame(difference.one, difference.other)) {
        ignored.add(difference);
      }
    }
  }

  /** Returns nothing if the column compares names as Troupe does. */
  public static Optional<Collation> of(NameColumn column) {
    return Optional.of(new Collation(column)).filter(it -> !it.ignored.isEmpty());
  }

  public NameColumn column() {
    return column;
  }

  /** Returns what the column ignores, such as "case and accents". */
  public String ignored() {
    return ignored.stream().map(it -> it.words).collect(Collectors.joining(" and "));
  }

  /** A character set that lacks a character fails the query, and holds no such name. */
  public boolean areSame(String one, String other) {
    try {
      return column.areSame(one, other);
    } catch (IllegalStateException e) {
      if ((one + other).chars().allMatch(it -> it < 128)) {
        throw e;
      }
      return false;
    }
  }

  private List<Set<String>> sort(List<String> names) {
    try {
      return column.sort(names);
    } catch (IllegalStateException e) {
      List<String> storable = names.stream().filter(it -> areSame(it, it)).toList();
      return storable.isEmpty() ? List.of() : column.sort(storable);
    }
  }

  /**
   * Gives each name the number of its part, so that names which the column takes for one get the
   * same number. The parts are odd for names that equal a bound, and even between the bounds.
   *
   * @param bounds at most {@link #BATCH}
   */
  public void divide(List<String> names, List<String> bounds, ObjIntConsumer<String> each) {
    for (List<String> batch : names.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      int passed = 0;
      for (Set<String> same :
          sort(Stream.concat(bounds.stream(), batch.stream()).distinct().toList())) {
        int part = Collections.disjoint(same, bounds) ? 2 * passed : 2 * passed++ + 1;
        same.stream().filter(batch::contains).forEach(name -> each.accept(name, part));
      }
    }
  }

  /**
   * Returns the groups of two or more names that the column takes for one, by a sample sort in
   * which the database compares.
   */
  public List<Set<String>> groupsAmong(Collection<String> names) {
    List<String> mixed = new ArrayList<>(new TreeSet<>(names));
    Collections.shuffle(mixed, new Random(0));
    Map<Integer, Set<String>> parts = new TreeMap<>();
    if (mixed.size() > 1) {
      divide(
          mixed,
          mixed.subList(0, Math.min(mixed.size(), BATCH)),
          (name, part) -> parts.computeIfAbsent(part, any -> new TreeSet<>()).add(name));
    }
    return parts.entrySet().stream()
        .filter(it -> it.getValue().size() > 1)
        .flatMap(it ->
            it.getKey() % 2 == 1 ? Stream.of(it.getValue()) : groupsAmong(it.getValue()).stream())
        .toList();
  }
}
