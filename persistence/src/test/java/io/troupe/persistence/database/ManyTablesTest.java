package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.sun.management.ThreadMXBean;
import io.troupe.persistence.Directories;
import io.troupe.testing.LeveldbJni;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** LevelDB with the files of a large journal. Allocated bytes stand for the steps of some work. */
class ManyTablesTest {

  private static final DatabaseOptions OPTIONS = DatabaseOptions.of(true, 1 << 20);

  @TempDir Path directory;

  private interface Work {
    void run() throws IOException;
  }

  private static long allocatedBy(Work work) throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private Path files() {
    return directory.resolve("db");
  }

  private void create(int tables) throws IOException {
    FoundDatabase.create(files(), OPTIONS).close();
    TinyTables.add(files(), tables);
    FoundDatabase.check(files(), 0).open(directory.resolve("cut"), OPTIONS).close();
  }

  @Test
  @EnabledIf(LeveldbJni.LOADS)
  @Tag("ci")
  void s3_no_periodic_work_grows_with_the_tables() throws IOException {
    long[] few = periodicBytes(2_100);
    Directories.deleteAll(directory);
    long[] many = periodicBytes(6_300);

    List<String> names = List.of("a read", "a look for missing files");
    assertSoftly(softly -> {
      for (int i = 0; i < few.length; i++) {
        softly.assertThat(many[i]).as(names.get(i)).isLessThan(few[i] * 5 / 4);
      }
    });
  }

  private long[] periodicBytes(int tables) throws IOException {
    create(tables);
    AtomicLong clock = new AtomicLong();
    try (Database database =
        new Database(
            files(),
            () -> new VerifiedIndexes(NativeLeveldb.open(files(), OPTIONS), files(), clock::get))) {
      DatabaseFiles files = new DatabaseFiles(files());
      List<Work> periodic =
          List.of(
              () -> assertThat(database.get(TinyTables.key(7))).isNotNull(),
              () -> assertThat(files.missing()).isEmpty());
      for (Work work : periodic) {
        work.run();
      }
      database.write(List.of(new Puts().put(new byte[] {1}, new byte[1])));
      database.makeTable();
      clock.addAndGet(Duration.ofMinutes(1).toNanos());

      long[] bytes = new long[periodic.size()];
      for (int i = 0; i < bytes.length; i++) {
        bytes[i] = allocatedBy(periodic.get(i));
      }
      return bytes;
    }
  }

  @Test
  @Tag("ci")
  void a_missing_table_is_found_within_a_round_and_named_until_it_is_back() throws IOException {
    create(2_500);
    DatabaseFiles files = new DatabaseFiles(files());
    Path table = TinyTables.fileOf(files(), 17);
    Path aside = Files.move(table, directory.resolve("aside"));
    files.missing();
    files.missing();

    assertThat(List.of(files.missing(), files.missing())).containsOnly(Optional.of(table));

    Files.move(aside, table);
    assertThat(files.missing()).isEmpty();
  }
}
