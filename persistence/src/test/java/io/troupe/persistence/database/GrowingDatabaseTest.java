package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a database knows of its files without reading all of them again. */
class GrowingDatabaseTest {
  @TempDir Path directory;

  private Database create(boolean useNative) throws IOException {
    return FoundDatabase.create(directory, DatabaseOptions.of(useNative, 64 << 20));
  }

  /** The key is long, so that the manifest soon has several blocks. */
  private static void write(Database database, int number) {
    database.write(
        List.of(new Puts().put(ByteBuffer.allocate(5_000).putInt(number).array(), new byte[1])));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void new_entries_of_the_manifest_give_the_same_tables_as_the_whole_manifest(boolean useNative)
      throws Exception {
    try (Database database = create(useNative)) {
      LiveManifest live = new LiveManifest(directory);
      for (int number = 0; number < 12; number++) {
        write(database, number % 5);
        database.compact(new byte[] {0}, new byte[] {1});
        if (number == 8) {
          assertThat(database.tryReopen(() -> {})).isTrue();
        }

        Map<Long, Manifest.Table> tables = Manifest.read(Manifest.fileOf(directory)).tables();
        assertThat(live.tables()).isNotEmpty().isEqualTo(tables);
        assertThat(live.levels().bytes().stream().mapToLong(bytes -> bytes).sum())
            .isEqualTo(tables.values().stream().mapToLong(Manifest.Table::bytes).sum());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_log_that_another_program_has_deleted_is_still_needed(boolean useNative)
      throws IOException {
    try (Database database = create(useNative)) {
      write(database, 1);
      long log = Manifest.logsIn(directory).lastKey();
      Files.delete(Manifest.logsIn(directory).get(log));

      assertThat(database.oldestNeededLog(log + 1)).isEqualTo(log);
    }
  }

  @Test
  void the_debt_is_what_exceeds_a_level_and_what_that_rewrites_of_the_next() {
    long mb = 1 << 20;

    assertThat(new LevelSizes(3, List.of(192 * mb, 10 * mb, 100 * mb, 0L), 0).debtBytes()).isZero();
    assertThat(new LevelSizes(0, List.of(0L, 20 * mb, 60 * mb, 0L), 0).debtBytes())
        .isEqualTo(40 * mb);
    assertThat(new LevelSizes(4, List.of(4 * mb, 2 * mb, 0L), 0).debtBytes()).isEqualTo(6 * mb);
  }
}
