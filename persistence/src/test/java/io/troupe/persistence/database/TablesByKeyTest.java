package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TablesByKeyTest {
  private static final List<String> NAMES = List.of("wide", "narrow", "first", "second", "third");

  private final TablesByKey tables =
      Stream.of(
              table("wide", 0, 10, 200),
              table("narrow", 0, 50, 60),
              table("third", 1, 150, 190),
              table("first", 1, 0, 40),
              table("second", 1, 70, 150))
          .reduce(TablesByKey.NONE, TablesByKey::with, (one, other) -> one);
  private final List<String> found = new ArrayList<>();

  @Test
  void a_key_is_looked_for_in_the_tables_whose_range_has_it() {
    tables.forEachWith(key(55), this::note);
    assertThat(found).containsExactly("wide", "narrow");

    found.clear();
    tables.forEachWith(key(150), this::note);
    assertThat(found).containsExactly("wide", "second", "third");
  }

  @Test
  void an_iterator_is_also_in_the_next_table_of_each_level() {
    assertThat(tables.forEachBetween(key(30), key(45), this::note)).isEqualTo(key(60));
    assertThat(found).containsExactly("wide", "narrow", "first", "second");
  }

  @Test
  void an_iterator_at_the_end_has_passed_all_later_tables() {
    assertThat(tables.forEachBetween(key(61), null, this::note)).isNull();
    assertThat(found).containsExactly("wide", "second", "third");
  }

  @Test
  void a_change_leaves_the_earlier_tables_as_they_were() {
    TablesByKey fewer =
        tables.without(table("second", 1, 70, 150)).without(table("wide", 0, 10, 200));

    fewer.forEachWith(key(150), this::note);
    assertThat(found).containsExactly("third");
    found.clear();
    tables.forEachWith(key(150), this::note);
    assertThat(found).containsExactly("wide", "second", "third");
  }

  private void note(TablesByKey.Table table) {
    found.add(NAMES.get((int) table.number()));
  }

  private static TablesByKey.Table table(String name, int level, int first, int last) {
    return new TablesByKey.Table(NAMES.indexOf(name), level, 1, key(first), key(last));
  }

  private static byte[] key(int number) {
    return new byte[] {(byte) number};
  }
}
