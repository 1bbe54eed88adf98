package io.troupe.persistence.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.RecentEntries;
import io.troupe.persistence.store.EventStore;
import io.troupe.persistence.store.PersistentReprCodec;
import io.troupe.persistence.tools.JournalFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.Await;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;

/** What the commit log keeps, for how long, and how a start goes on from it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class CommitLogTest {
  private static final String WRITER = "w";
  private static final int AT_A_TIME = 8;

  /**
   * Young files, all that may wait to be moved, and those in no table yet. 1,000 events fill 60.
   */
  private static final int MAX_FILES = 30;

  private static final FiniteDuration TIMEOUT = FiniteDuration.create(2, TimeUnit.MINUTES);

  @TempDir Path parent;
  private final ActorSystem serializers = Serializers.SYSTEM;
  private int journals;

  private Path newJournal() {
    return parent.resolve("journal-" + journals++);
  }

  private static JournalSettings settings(Path journal, boolean useNative, boolean fsync) {
    JournalSettings all = Workload.settings(journal, useNative);
    return new JournalSettings(
        journal,
        fsync,
        true,
        all.useNative(),
        all.maxBatchBytes(),
        all.maxQueuedBytes(),
        all.maxQueuedEvents(),
        all.writeBufferBytes());
  }

  /** Writes events of 1 KiB, some at a time: so each batch has half of a file. */
  private void write(EventStore store, String id, int from, int to) throws Exception {
    PersistentReprCodec codec = new PersistentReprCodec(serializers);
    Future<Boolean> last = Futures.successful(true);
    for (int i = from; i <= to; i++) {
      last = store.write(JournalDriver.atomic(id, WRITER, i, "x".repeat(1_024)), codec);
      if (i == to || i % AT_A_TIME == 0) {
        Await.result(last, TIMEOUT);
      }
    }
  }

  private static List<Long> numbers(EventStore store, String id) throws Exception {
    List<Long> numbers = new ArrayList<>();
    Await.result(
        store.replay(
            id,
            1,
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            event -> numbers.add(event.sequenceNr()),
            scala.concurrent.ExecutionContext.parasitic$.MODULE$),
        TIMEOUT);
    return numbers;
  }

  private static EventStore open(JournalSettings settings) {
    try {
      return EventStore.open(settings);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> files(Path journal) throws IOException {
    return List.copyOf(CommitLog.filesIn(journal.resolve("log")).values());
  }

  private static void assertSound(Path journal) throws IOException {
    try (JournalFiles files = JournalFiles.open(journal)) {
      assertThat(files.verify((done, total) -> {})).isEmpty();
    }
  }

  /** With a write buffer of 64 KiB, and files of a quarter of that. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_log_stays_small_however_much_is_written(boolean useNative) throws Exception {
    Path journal = newJournal();
    EventStore store = EventStore.open(settings(journal, useNative, true));
    try {
      int most = 0;
      for (int i = 0; i < 10; i++) {
        write(store, "id", 1 + 100 * i, 100 + 100 * i);
        most = Math.max(most, files(journal).size());
      }
      assertThat(most).isBetween(3, MAX_FILES);
      assertThat(files(journal).get(0).getFileName().toString())
          .isGreaterThan("000000000000000100");
    } finally {
      store.close();
    }
  }

  /** Each start reads from the log again what LevelDB had in no table. */
  @Test
  void the_log_stays_small_however_often_the_journal_is_opened() throws Exception {
    Path journal = newJournal();
    for (int i = 0; i < 25; i++) {
      EventStore store = EventStore.open(settings(journal, true, true));
      write(store, "id", 1 + 48 * i, 48 + 48 * i);
      store.close();
    }

    assertThat(files(journal)).hasSizeLessThan(35);
    assertSound(journal);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_start_with_a_smaller_heap_indexes_only_what_it_has_room_for(boolean useNative)
      throws Exception {
    Path journal = newJournal();
    EventStore store = EventStore.open(withFileEntries(journal, useNative, 100));
    write(store, "id", 1, 700);
    Await.result(store.delete("id", 250), TIMEOUT);
    store.close();

    try (StoreDirectory small = StoreDirectory.open(withFileEntries(journal, useNative, 10))) {
      RecentEntries young = small.database().recent();
      assertThat(young.files() == 1 || young.last() - young.oldest().first() < 320).isTrue();
    }

    store = EventStore.open(withFileEntries(journal, useNative, 10));
    try {
      write(store, "id", 701, 900);
      assertThat(numbers(store, "id")).isEqualTo(LongStream.rangeClosed(251, 900).boxed().toList());
    } finally {
      store.close();
    }
    assertSound(journal);
  }

  private static JournalSettings withFileEntries(Path journal, boolean useNative, int entries) {
    int much = 8 << 20;
    JournalSettings.InHeap room = new JournalSettings.InHeap(much, much, entries);
    return new JournalSettings(journal, true, true, useNative, much, much, much, much, room);
  }

  /** LevelDB makes a table when its buffer is full, and hardly gets anything here. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_log_stays_small_also_if_nearly_all_is_deleted_soon(boolean useNative) throws Exception {
    Path journal = newJournal();
    EventStore store = EventStore.open(settings(journal, useNative, true));
    try {
      int most = 0;
      for (int i = 0; i < 20; i++) {
        write(store, "id", 1 + 50 * i, 50 + 50 * i);
        Await.result(store.delete("id", 40 + 50 * i), TIMEOUT);
        most = Math.max(most, files(journal).size());
      }
      assertThat(most).isLessThanOrEqualTo(MAX_FILES);
      assertThat(numbers(store, "id")).hasSize(10);
    } finally {
      store.close();
    }
    assertSound(journal);
  }

  /** Files become old and go to LevelDB all the time meanwhile. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void who_reads_while_others_write_misses_nothing(boolean useNative) throws Exception {
    EventStore store = EventStore.open(settings(newJournal(), useNative, true));
    CompletableFuture<Void> reading;
    AtomicInteger written = new AtomicInteger();
    try {
      reading =
          CompletableFuture.runAsync(() -> {
            while (written.get() < 800) {
              int before = written.get();
              List<Long> read = numbersOrFail(store, "id");
              assertThat(read).hasSizeGreaterThanOrEqualTo(before);
              assertThat(read).isEqualTo(LongStream.rangeClosed(1, read.size()).boxed().toList());
            }
          });
      for (int i = AT_A_TIME; i <= 800; i += AT_A_TIME) {
        write(store, "id", i - AT_A_TIME + 1, i);
        written.set(i);
      }
      reading.join();
    } finally {
      written.set(Integer.MAX_VALUE);
      store.close();
    }
  }

  private static List<Long> numbersOrFail(EventStore store, String id) {
    try {
      return numbers(store, id);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** The log would grow without end, and each start would take longer. */
  @Test
  void writes_are_refused_when_leveldb_takes_no_more() throws Exception {
    Path journal = newJournal();
    EventStore store = EventStore.open(settings(journal, true, true));
    try {
      write(store, "id", 1, 100);
      Files.move(journal.resolve("db"), journal.resolve("gone"));

      assertThatExceptionOfType(JournalException.Unavailable.class)
          .isThrownBy(() -> write(store, "id", 101, 2_000))
          .withMessageContaining("writing to LevelDB failed");
    } finally {
      // LevelDB may be writing a table, and try that until it succeeds.
      Files.move(journal.resolve("gone"), journal.resolve("db"));
      store.close();
    }
  }

  /** LevelDB tries to write a table again and again, and does not tell. */
  @Tag("soak")
  @Test
  void writes_are_refused_while_leveldb_hangs_and_nothing_is_lost() throws Exception {
    Path journal = newJournal();
    JournalSettings settings = settings(journal, true, true);
    EventStore store = EventStore.open(settings);
    write(store, "id", 1, 100);
    long next = Manifest.logsIn(journal.resolve("db")).lastKey();
    List<Path> obstacles = new ArrayList<>();
    for (long number = next; number < next + 1_000; number++) {
      Path table = journal.resolve(String.format("db/%06d.sst", number));
      if (Files.notExists(table)) {
        obstacles.add(Files.createDirectory(table));
      }
    }

    AtomicInteger written = new AtomicInteger(100);
    assertThatExceptionOfType(JournalException.Unavailable.class)
        .isThrownBy(() -> {
          while (written.get() < 10_000) {
            write(store, "id", written.get() + 1, written.get() + 1);
            written.incrementAndGet();
          }
        })
        .withMessageContaining("writing to LevelDB failed")
        .withMessageContaining("db/LOG");
    store.close();
    assertThatExceptionOfType(DataDirectoryException.class)
        .isThrownBy(() -> EventStore.open(settings))
        .withMessageContaining("in use");

    for (Path obstacle : obstacles) {
      Files.deleteIfExists(obstacle);
    }
    EventStore again =
        new TestKit(serializers).awaitAssert(Duration.ofSeconds(60), () -> open(settings));
    try {
      assertThat(numbers(again, "id")).hasSizeBetween(written.get(), written.get() + 1);
    } finally {
      again.close();
    }
  }

  @Test
  void a_file_that_was_to_be_deleted_when_the_machine_stopped_is_deleted_at_the_next_start()
      throws Exception {
    Path journal = newJournal();
    JournalSettings settings = settings(journal, true, true);
    EventStore store = EventStore.open(settings);
    write(store, "id", 1, 50);
    Path oldest = files(journal).get(0);
    byte[] content = Files.readAllBytes(oldest);
    write(store, "id", 51, 800);
    store.close();
    assertThat(oldest).doesNotExist();

    Files.write(oldest, content);
    store = EventStore.open(settings);

    assertThat(numbers(store, "id")).hasSize(800);
    assertThat(oldest).doesNotExist();
    store.close();
  }

  /**
   * Without fsync a power loss may take most of the log, and nothing of the tables, which LevelDB
   * syncs.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_log_that_was_not_synced_and_is_behind_the_tables_changes_nothing_in_them(boolean useNative)
      throws Exception {
    Path journal = newJournal();
    JournalSettings settings = settings(journal, useNative, false);
    EventStore store = EventStore.open(settings);
    write(store, "a", 1, 300);
    write(store, "b", 1, 1);
    SortedMap<Long, Path> inUse = CommitLog.filesIn(journal.resolve("log"));
    Path synced = inUse.get(inUse.lastKey()); // the journal may be deleting the older ones
    byte[] content = Files.readAllBytes(synced);
    write(store, "c", 1, 700); // more than the log holds, also if LevelDB lags
    write(store, "d", 1, 20);
    store.close();
    // As if the machine had stopped when only that much of the log was on the disk.
    HighWater.create(
            journal.resolve(HighWater.FILE), new HighWater.Mark(0, inUse.lastKey(), 0, false))
        .close();
    for (Path file : files(journal)) {
      Files.delete(file);
    }
    Files.write(synced, content);

    store = EventStore.open(settings);
    assertThat(numbers(store, "a")).hasSize(300);
    int kept = numbers(store, "c").size();
    assertThat(kept).isBetween(100, 700);
    write(store, "e", 1, 30);
    store.close();

    assertSound(journal);
    store = EventStore.open(settings);
    assertThat(numbers(store, "a")).hasSize(300);
    assertThat(numbers(store, "c")).hasSize(kept);
    assertThat(numbers(store, "e")).hasSize(30);
    store.close();
  }

  /** Only a log that was not synced may be behind the tables at the next start. */
  @Test
  void the_high_water_says_whether_the_log_is_synced() throws Exception {
    Path journal = newJournal();

    for (boolean fsync : new boolean[] {true, false, true}) {
      EventStore.open(settings(journal, true, fsync)).close();

      assertThat(HighWater.read(journal.resolve(HighWater.FILE)).isSynced()).isEqualTo(fsync);
    }
  }

  /** LevelDB cuts what it mapped into memory, and does not sync that. */
  @Test
  void a_table_with_zeros_behind_its_end_is_cut() throws Exception {
    Path journal = newJournal();
    JournalSettings settings = settings(journal, true, true);
    EventStore store = EventStore.open(settings);
    write(store, "id", 1, 300);
    store.close();
    for (Path table : Manifest.tablesIn(journal.resolve("db")).values()) {
      try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
        file.setLength(file.length() + 50_000);
      }
    }

    for (boolean useNative : new boolean[] {true, false}) {
      store = EventStore.open(settings(journal, useNative, true));
      assertThat(numbers(store, "id")).hasSize(300);
      store.close();
    }
  }

  /**
   * What the log must hold is durable before a file is deleted, whichever slot is spoiled later.
   */
  @Test
  void either_slot_of_the_high_water_knows_where_the_log_begins() throws Exception {
    Path file = parent.resolve("high-water-" + journals++);
    try (HighWater highWater = HighWater.create(file, HighWater.Mark.beforeAll(1))) {
      highWater.record(10);
      highWater.record(20);
      highWater.recordFirst(15, 7);
    }
    byte[] good = Files.readAllBytes(file);

    for (int slot : new int[] {0, 512}) {
      byte[] spoiled = good.clone();
      Arrays.fill(spoiled, slot, Math.min(good.length, slot + 29), (byte) 0x55);
      Files.write(file, spoiled);
      assertThat(HighWater.read(file)).isEqualTo(new HighWater.Mark(20, 15, 7, true));
    }
  }
}
