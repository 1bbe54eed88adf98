package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Looks at the tables that this process has open, after a frozen state has outlived them. */
@EnabledOnOs(OS.LINUX)
class ReplacedTablesTest {
  private static final int WRITE_BUFFER_BYTES = 64 << 10;
  private static final byte KEYS = 50;

  @TempDir Path directory;
  private Database database;
  private List<String> replaced;

  /** Keeps LevelDB from deleting the replaced tables, until it is closed. */
  private Database.Frozen second;

  @BeforeEach
  void replaceAllTablesOfAFrozenState() throws IOException {
    database =
        FoundDatabase.create(
            directory.toRealPath().resolve("db"), DatabaseOptions.of(true, WRITE_BUFFER_BYTES));
    rewrite();
    Map<Long, Path> files = Manifest.tablesIn(database.path());
    replaced =
        database.tables().keySet().stream().map(number -> files.get(number).toString()).toList();
    Database.Frozen first = database.freeze();
    second = database.freeze();
    rewrite();
    first.close();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void rewrite() {
    Random random = new Random(1);
    Puts puts = new Puts();
    for (byte key = 0; key < KEYS; key++) {
      byte[] value = new byte[10_000];
      random.nextBytes(value);
      puts.put(new byte[] {1, key}, value);
    }
    database.write(List.of(puts));
    database.compact(new byte[] {1}, new byte[] {2});
  }

  private List<String> openTables() {
    List<String> open = new ArrayList<>();
    for (File descriptor : new File("/proc/self/fd").listFiles()) {
      try {
        String file = Files.readSymbolicLink(descriptor.toPath()).toString();
        replaced.stream().filter(file::startsWith).forEach(open::add);
      } catch (IOException closedMeanwhile) {
        // Other tests run in this process.
      }
    }
    return open;
  }

  @Test
  void replaced_tables_stay_open_until_leveldb_has_deleted_them() {
    assertThat(openTables()).isNotEmpty().containsAll(replaced);

    second.close();
    rewrite();

    long began = System.nanoTime();
    while (!openTables().isEmpty()) {
      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
      LockSupport.parkNanos(20_000_000);
    }
    assertThat(replaced).noneMatch(file -> Files.exists(Path.of(file)));
  }

  @Test
  void no_replaced_table_is_open_after_a_scrub() throws Exception {
    second.close();

    new Scrub(database, directory.resolve("cut")).run(List.of(new byte[] {1}));

    assertThat(openTables()).isEmpty();
  }

  @Test
  void no_replaced_table_is_open_after_the_database_is_closed() {
    database.close();

    assertThat(openTables()).isEmpty();
  }
}
