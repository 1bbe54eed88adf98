package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.sun.management.ThreadMXBean;
import io.troupe.persistence.Directories;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.testing.LeveldbJni;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LevelDB with the files of a large state. Allocated bytes stand for the steps of some work. */
class ManyTablesTest {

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

  private StateDatabase open(int tables, boolean useNative, int bufferBytes) throws IOException {
    StateDatabase.open(directory, useNative, bufferBytes).close();
    TinyTables.add(files(), tables);
    return StateDatabase.open(directory, useNative, bufferBytes);
  }

  @Test
  @EnabledIf(LeveldbJni.LOADS)
  @Tag("ci")
  void s3_no_periodic_work_grows_with_the_tables() throws IOException {
    long[] few = periodicBytes(2_100);
    Directories.deleteAll(directory);
    long[] many = periodicBytes(6_300);

    List<String> names = List.of("a read", "a mark", "a size", "a look for missing files");
    assertSoftly(softly -> {
      for (int i = 0; i < few.length; i++) {
        softly.assertThat(many[i]).as(names.get(i)).isLessThan(few[i] * 5 / 4);
      }
    });
  }

  private long[] periodicBytes(int tables) throws IOException {
    open(tables, true, 1 << 20).close();
    AtomicLong clock = new AtomicLong();
    DatabaseOptions options = DatabaseOptions.of(true, 1 << 20);
    try (Database database =
        new Database(
            files(),
            () -> new VerifiedIndexes(NativeLeveldb.open(files(), options), files(), clock::get))) {
      DurableMarks marks = new DurableMarks(database, clock::get);
      StateDatabase state = new LeveldbStateDatabase(database, directory.resolve("cuts"), () -> {});
      List<Work> periodic =
          List.of(
              () -> assertThat(state.get(TinyTables.key(7))).isPresent(),
              () -> marks.isDurable(marks.mark()),
              () ->
                  assertThat(state.approximateBytes(TinyTables.key(1), TinyTables.key(9)))
                      .isPositive(),
              () -> assertThat(state.missingFile()).isEmpty());
      for (Work work : periodic) {
        work.run();
      }
      state.write(new Changes().put(new byte[] {1}, new byte[1]));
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
    try (StateDatabase database = open(2_500, true, 1 << 20)) {
      Path table = TinyTables.fileOf(files(), 17);
      Path aside = Files.move(table, directory.resolve("aside"));

      database.missingFile();
      database.missingFile();
      assertThat(List.of(database.missingFile(), database.missingFile()))
          .containsOnly(Optional.of(table));

      Files.move(aside, table);
      assertThat(database.missingFile()).isEmpty();
    }
  }

  /** A shard that seemed empty for a moment would drop the log that it keeps for a member. */
  @Test
  void a_size_is_the_last_known_one_while_the_manifest_cannot_be_read() throws IOException {
    try (StateDatabase database = open(20, true, 1 << 20)) {
      long bytes = database.approximateBytes(TinyTables.key(1), TinyTables.key(9));
      Path current = files().resolve("CURRENT");
      Path aside = Files.move(current, directory.resolve("aside"));

      assertThat(database.approximateBytes(TinyTables.key(1), TinyTables.key(9)))
          .isPositive()
          .isEqualTo(bytes);
      Files.move(aside, current);
    }
  }

  /** An opening looks at the tables only, so it finds what a power loss would leave. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("ci")
  void what_counts_as_durable_without_a_listing_survives_a_power_loss(boolean useNative)
      throws IOException {
    open(2_500, useNative, 64 << 10).close();
    for (int loss = 0; loss < 3; loss++) {
      long durable = 0;
      try (StateDatabase database = StateDatabase.open(directory, useNative, 64 << 10)) {
        long written = StateDatabaseContract.applied(database);
        StateDatabaseContract.writeUpTo(database, written + 1, written + 70 * loss + 1);
        written = StateDatabaseContract.applied(database);
        long marked = written;
        for (long mark = database.mark(); durable == 0; written++) {
          assertThat(written - marked).as("writes until the mark is durable").isLessThan(5_000);
          StateDatabaseContract.writeUpTo(database, written + 1, written + 1);
          durable = database.isDurable(mark) ? marked : 0;
        }
      }
      try (StateDatabase database = StateDatabase.open(directory, useNative, 64 << 10)) {
        assertThat(StateDatabaseContract.applied(database)).isGreaterThanOrEqualTo(durable);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("ci")
  void a_change_that_no_other_follows_becomes_durable(boolean useNative) throws IOException {
    open(2_500, useNative, 1 << 20).close();
    AtomicLong clock = new AtomicLong();
    Engine engine = Engine.choose(useNative, files());
    try (Database database =
        new Database(files(), () -> engine.open(files(), DatabaseOptions.of(useNative, 1 << 20)))) {
      DurableMarks marks = new DurableMarks(database, () -> clock.addAndGet(100_000_000));
      database.write(List.of(new Puts().put(new byte[] {1}, new byte[1])));
      long mark = marks.mark();
      for (long began = System.nanoTime(); !marks.isDurable(mark); Thread.yield()) {
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
      }
    }
  }

  /**
   * Prints the CPU that LevelDB needs to record a flush, for {@code limits.md}. A merge costs the
   * same. Nearly all of it is spent under the lock that reads and writes need.
   */
  @ParameterizedTest
  @ValueSource(ints = {500, 5_000, 10_000, 25_000, 50_000})
  @Tag("soak")
  @EnabledIf(LeveldbJni.LOADS)
  void no_number_of_tables_is_refused(int tables) throws IOException {
    open(tables, true, 1 << 20).close();
    DatabaseOptions options = DatabaseOptions.of(true, 1 << 20);
    try (Database database = new Database(files(), () -> NativeLeveldb.open(files(), options))) {
      long[] nanos = new long[7];
      for (int flush = 0; flush < nanos.length; flush++) {
        long before = cpuNanos();
        for (int i = 0; i < 10; i++) {
          database.makeTable();
        }
        nanos[flush] = (cpuNanos() - before) / 10;
      }
      Arrays.sort(nanos);
      System.out.printf("%d tables: %.0f ms of CPU for a flush%n", tables, nanos[3] / 1e6);
      assertThat(database.get(TinyTables.key(tables - 1))).isNotNull();
    }
  }

  private static long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
