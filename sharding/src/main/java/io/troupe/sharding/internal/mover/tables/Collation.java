package io.troupe.sharding.internal.mover.tables;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rules of a column that takes different names for the same one, as those of MySQL, MariaDB and
 * SQL Server do by default. The database itself decides each case. Thread-safe; methods may block.
 */
public final class Collation {
  /** Bounds the queries for one name. */
  private static final int MAX_COMPARISONS = 100;

  private static final Pattern MARKS = Pattern.compile("[\\p{M}\\p{Cf}\\p{Cc}]");

  /** Some collations take all of these for one character, and others take "ss" or "s" for "ß". */
  private static final Pattern RARE = Pattern.compile("[\\x{10000}-\\x{10FFFF}]");

  private static final Pattern DOUBLE_S = Pattern.compile("ss+");

  private enum Difference {
    CASE("case", "a", "A"),
    ACCENTS("accents", "e", "é"),
    PADDING("trailing spaces", "a", "a ");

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

  /** Returns a text that is equal for the names that the column is likely to take for the same. */
  public String outlineOf(String name) {
    String outline = name;
    if (ignored.contains(Difference.CASE)) {
      outline = outline.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    }
    if (ignored.contains(Difference.CASE) || ignored.contains(Difference.ACCENTS)) {
      outline = MARKS.matcher(Normalizer.normalize(outline, Normalizer.Form.NFKD)).replaceAll("");
      outline = DOUBLE_S.matcher(RARE.matcher(outline).replaceAll("?")).replaceAll("s");
    }
    return outline.stripTrailing();
  }

  /** Returns the groups of two or more names that the column takes for one. */
  public List<Set<String>> groupsAmong(Collection<String> names) {
    Map<String, List<TreeSet<String>>> byOutline = new TreeMap<>();
    for (String name : Set.copyOf(names)) {
      List<TreeSet<String>> groups =
          byOutline.computeIfAbsent(outlineOf(name), outline -> new ArrayList<>());
      groups.stream()
          .limit(MAX_COMPARISONS)
          .filter(group -> areSame(group.first(), name))
          .findFirst()
          .ifPresentOrElse(group -> group.add(name), () -> groups.add(new TreeSet<>(Set.of(name))));
    }
    return byOutline.values().stream()
        .<Set<String>>flatMap(List::stream)
        .filter(group -> group.size() > 1)
        .toList();
  }
}
