package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract on LevelDB, and what holds for LevelDB alone. */
class StateRebuildTest extends StateRebuildContract {
  static List<TestedEngine> engines() {
    return List.of(TestedEngine.NATIVE, TestedEngine.JAVA);
  }

  @Test
  void an_emptied_table_costs_only_the_prefixes_in_its_range() throws IOException {
    byte[] first = {0, 0, 1};
    byte[] last = {0, 5, 1};
    writeDurably(
        TestedEngine.NATIVE, List.of(new StateDatabase.Changes().put(first, new byte[] {7})));
    writeDurably(
        TestedEngine.NATIVE, List.of(new StateDatabase.Changes().put(last, new byte[] {8})));
    Path table = liveTables().get(liveTables().size() - 1);
    Files.write(table, new byte[0]);

    assertThatThrownBy(() -> entries(TestedEngine.NATIVE))
        .isInstanceOf(JournalException.Damaged.class);
    assertThat(PREFIXES.stream().filter(this::isWhole))
        .containsExactlyElementsOf(PREFIXES.subList(0, 5));
    rebuild(PREFIXES.subList(0, 5), TestedEngine.NATIVE);

    assertThat(entries(TestedEngine.NATIVE)).isEqualTo(Map.of("000001", "07"));
  }

  @ParameterizedTest
  @MethodSource("engines")
  void damage_in_the_index_or_the_footer_of_a_table_costs_nothing(TestedEngine engine)
      throws IOException {
    fill(engine);
    List<Path> tables = liveTables();
    for (int number = 0; number < tables.size(); number++) {
      flipBit(tables.get(number), Files.size(tables.get(number)) - (number % 2 == 0 ? 3 : 60));
    }
    assertThatThrownBy(() -> entries(engine)).isInstanceOf(JournalException.Damaged.class);

    assertThat(StateDatabase.verify(directory, PREFIXES.get(0))).isFalse();
    rebuild(PREFIXES, engine);

    assertThat(StateDatabase.verify(directory, PREFIXES.get(0))).isTrue();
    assertThat(entries(engine)).as("seed " + seed).isEqualTo(written);
  }

  @Override
  protected List<Path> liveTables() throws IOException {
    Map<Long, Path> tables = Manifest.tablesIn(directory.resolve("db"));
    tables.keySet().retainAll(FoundDatabase.manifestOf(directory.resolve("db")).tables().keySet());
    return List.copyOf(tables.values());
  }
}
