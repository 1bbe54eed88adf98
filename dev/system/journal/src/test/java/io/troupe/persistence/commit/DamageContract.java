package io.troupe.persistence.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.store.EventRecord;
import io.troupe.persistence.store.EventStore;
import io.troupe.persistence.store.PersistentReprCodec;
import io.troupe.persistence.tools.JournalFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import scala.concurrent.Await;
import scala.concurrent.duration.Duration;

/**
 * Damage done to the files of a closed or crashed store: acknowledged events never vanish silently.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DamageContract {
  private static final String ID = "damaged";
  private static final int EVENTS = 100;

  @TempDir Path parent;
  private int directories;
  private Path directory = Path.of("");
  private final ActorSystem system = Serializers.SYSTEM;

  abstract boolean useNative();

  @BeforeEach
  void newDirectory() {
    directory = parent.resolve("journal-" + directories++);
  }

  private JournalSettings settings(Path path) {
    return Workload.settings(path, useNative());
  }

  /** Writes events one by one and copies the files while the store is open: a process crash. */
  private void crashAfterEvents() throws IOException {
    Path live = parent.resolve("live-" + directories);
    EventStore store = EventStore.open(settings(live));
    try {
      writeEvents(store, EVENTS, number -> "event number " + number);
      copy(live, directory);
    } finally {
      store.close();
    }
  }

  /** Writes so much that most of it is in tables only. */
  private void stopAfterEvents() throws IOException {
    EventStore store = EventStore.open(settings(directory));
    writeEvents(store, EVENTS, number -> "event number " + number + "x".repeat(5_000));
    long began = System.nanoTime();
    // To close it would leave undone what LevelDB has not got yet.
    while (HighWater.read(directory.resolve(HighWater.FILE)).first() <= EVENTS / 2) {
      assertThat(System.nanoTime() - began).isLessThan(TimeUnit.MINUTES.toNanos(1));
      LockSupport.parkNanos(1_000_000);
    }
    store.close();
  }

  private void writeEvents(EventStore store, int events, IntFunction<String> payload) {
    PersistentReprCodec codec = new PersistentReprCodec(system);
    try {
      for (int i = 1; i <= events; i++) {
        AtomicWrite write = JournalDriver.atomic(ID, "w", i, payload.apply(i));
        Await.result(store.write(write, codec), Duration.Inf());
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target);
        }
      }
    }
  }

  /** The largest file of that kind: the one with the events in it. */
  private Path file(String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("db"))) {
      return files
          .filter(file -> file.getFileName().toString().matches(suffix))
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow();
    }
  }

  private Path largestTable() throws IOException {
    return Collections.max(
        liveTables(), Comparator.comparingLong((Path table) -> table.toFile().length()));
  }

  /** Returns the tables that count: the Java engine may leave others that it has replaced. */
  private List<Path> liveTables() throws IOException {
    Path database = directory.resolve("db");
    Map<Long, Path> tables = Manifest.tablesIn(database);
    tables.keySet().retainAll(Manifest.read(Manifest.fileOf(database)).tables().keySet());
    return List.copyOf(tables.values());
  }

  private static void flip(Path file, long at) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(at);
      int old = bytes.read();
      bytes.seek(at);
      bytes.write(old ^ 0x20);
    }
  }

  private static void truncate(Path file, long length) throws IOException {
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.setLength(length);
    }
  }

  private long endOfLog(Path log) throws IOException {
    return CommitLog.scan(log, (record, begin, end) -> {}).goodEnd();
  }

  private void assertOpenNames(Path file) {
    assertThatExceptionOfType(JournalException.Damaged.class)
        .isThrownBy(() -> EventStore.open(settings(directory)).close())
        .withMessageContaining(file.toString())
        .withMessageContaining("restore the whole journal directory");
  }

  private List<EventRecord> replayAll() throws Exception {
    EventStore store = EventStore.open(settings(directory));
    try {
      List<EventRecord> events = new ArrayList<>();
      Await.result(
          store.replay(ID, 1, Long.MAX_VALUE, Long.MAX_VALUE, events::add, system.dispatcher()),
          Duration.Inf());
      return events;
    } finally {
      store.close();
    }
  }

  @Test
  void a_crash_of_the_process_loses_nothing() throws Exception {
    crashAfterEvents();

    assertThat(replayAll()).hasSize(EVENTS);
    assertThat(directory.resolve("cut")).doesNotExist();
  }

  /** Also by native LevelDB, which the Java engine's tables are kept from. */
  @Test
  void a_journal_that_has_been_compacted_opens_again() throws Exception {
    Ledger ledger = new Ledger();
    new Workload(system, directory, useNative(), 7, 3, 300, ledger::note).run();

    for (boolean opensNative : List.of(useNative(), true)) {
      EventStore store = EventStore.open(Workload.settings(directory, opensNative));
      try {
        ledger.assertKept(store, "native: " + opensNative);
      } finally {
        store.close();
      }
    }
  }

  @Test
  void a_log_that_lost_its_first_write_is_reported_also_after_a_compaction() throws Exception {
    new Workload(system, directory, useNative(), 7, 1, 300, line -> {}).run();
    Path log = newestLog();

    truncate(log, 3);
    assertOpenNames(log);
    truncate(log, 0);
    assertOpenNames(log);
  }

  /**
   * As a disk leaves it that ran full at the first write to a new log. LevelDB got nothing of it.
   */
  @Test
  void a_log_that_has_hardly_begun_is_no_loss_if_nothing_in_it_was_acknowledged() throws Exception {
    new Workload(system, directory, useNative(), 7, 1, 300, line -> {}).run();
    Path log = newestLog();
    long before = CommitLog.filesIn(directory.resolve("log")).lastKey() - 1;
    Path highWater = directory.resolve(HighWater.FILE);

    for (int length : new int[] {0, 1, 14}) {
      HighWater.Mark mark = HighWater.read(highWater);
      truncate(log, length);
      acknowledge(highWater, mark, before + 1);
      assertOpenNames(log);
      acknowledge(highWater, mark, before);
      for (Path unsynced : Manifest.logsIn(directory.resolve("db")).values()) {
        Files.delete(unsynced);
      }
      try (JournalFiles files = JournalFiles.open(directory)) {
        assertThat(files.verify((done, total) -> {})).isEmpty();
      }
    }
  }

  private static void acknowledge(Path highWater, HighWater.Mark mark, long last)
      throws IOException {
    HighWater.create(highWater, mark.withLast(last)).close();
  }

  private Path newestLog() throws IOException {
    SortedMap<Long, Path> logs = CommitLog.filesIn(directory.resolve("log"));
    return Objects.requireNonNull(logs.get(logs.lastKey()));
  }

  @Test
  void the_high_water_is_what_the_log_ends_with_also_after_restarts() throws Exception {
    for (int start = 1; start <= 3; start++) {
      EventStore store = EventStore.open(settings(directory));
      Await.result(
          store.write(
              JournalDriver.atomic(ID, "w", start, "event"), new PersistentReprCodec(system)),
          Duration.Inf());
      if (start == 2) {
        Await.result(store.delete(ID, 1), Duration.Inf());
      }
      store.close();

      HighWater.Mark mark = HighWater.read(directory.resolve("high-water"));
      assertThat(mark.last())
          .isEqualTo(FoundLog.check(directory.resolve("log"), mark).lastNumber())
          .isGreaterThan(start);
    }
  }

  /** What LevelDB logs itself is not synced, and so not to be relied on. */
  @Test
  void leveldb_s_own_log_may_be_lost_or_damaged() throws Exception {
    crashAfterEvents();
    Path log = file(".*\\.log");

    flip(log, 1000);
    assertThat(replayAll()).hasSize(EVENTS);
    Files.delete(file(".*\\.log"));
    assertThat(replayAll()).hasSize(EVENTS);
  }

  @Test
  void a_flipped_byte_anywhere_in_the_log_is_reported_with_the_file() throws IOException {
    crashAfterEvents();
    Path log = newestLog();
    long end = endOfLog(log);
    byte[] good = Files.readAllBytes(log);

    for (long at = 0; at < end; at += 1201) {
      flip(log, at);
      assertOpenNames(log);
      Files.write(log, good);
    }
    flip(log, end - 1);
    assertOpenNames(log);
  }

  @Test
  void a_log_truncated_anywhere_is_reported_with_the_file() throws IOException {
    crashAfterEvents();
    Path log = newestLog();

    for (long length = endOfLog(log) - 1; length > 1000; length -= 2503) {
      truncate(log, length);
      assertOpenNames(log);
    }
  }

  @Test
  void a_log_truncated_to_nothing_is_reported() throws IOException {
    crashAfterEvents();
    Path log = newestLog();
    truncate(log, 0);

    assertOpenNames(log);
    assertOpenNames(log);
  }

  @Test
  void an_unacknowledged_torn_write_is_cut_and_kept_aside() throws Exception {
    crashAfterEvents();
    Path log = newestLog();
    long end = endOfLog(log);
    truncate(log, end);
    byte[] half = java.util.Arrays.copyOf(Files.readAllBytes(log), 40);
    half[10] ^= 1;
    Files.write(log, half, java.nio.file.StandardOpenOption.APPEND);

    assertThat(replayAll()).hasSize(EVENTS);

    assertThat(directory.resolve("cut").resolve(log.getFileName() + "." + end)).exists();
  }

  @Test
  void a_missing_log_is_reported_with_its_name() throws IOException {
    crashAfterEvents();
    Path log = newestLog();
    Files.delete(log);

    assertOpenNames(log);
  }

  @Test
  void a_missing_current_is_reported_and_nothing_is_deleted() throws IOException {
    stopAfterEvents();
    Path table = largestTable();
    Files.delete(directory.resolve("db/CURRENT"));

    assertOpenNames(directory.resolve("db/CURRENT"));
    assertThat(table).exists();
  }

  @Test
  void a_missing_database_is_reported() throws IOException {
    crashAfterEvents();
    Files.move(directory.resolve("db"), parent.resolve("away-" + directories));

    assertOpenNames(directory.resolve("db/CURRENT"));
  }

  @Test
  void a_missing_manifest_is_reported() throws IOException {
    stopAfterEvents();
    Path manifest = file("MANIFEST.*");
    Files.delete(manifest);

    assertOpenNames(manifest);
  }

  @Test
  void a_flipped_byte_in_the_manifest_is_reported() throws IOException {
    stopAfterEvents();
    Path manifest = file("MANIFEST.*");

    flip(manifest, 12);

    assertOpenNames(manifest);
  }

  @Test
  void a_missing_and_a_truncated_table_are_reported() throws IOException {
    stopAfterEvents();
    Path table = largestTable();
    byte[] bytes = Files.readAllBytes(table);

    truncate(table, bytes.length - 100);
    assertOpenNames(table);
    Files.delete(table);
    assertOpenNames(table);
    Files.write(table, bytes);
    EventStore.open(settings(directory)).close();
  }

  @Test
  void a_flipped_byte_in_a_table_never_loses_or_alters_events_silently() throws Exception {
    stopAfterEvents();
    Path good = directory;
    String name = largestTable().getFileName().toString();
    long size = Files.size(largestTable());
    int reported = 0;
    List<String> before = textsOfCopy(good, name, -1);

    for (long at = 50; at < size; at += size / 16) {
      try {
        // A byte that no read depends on, such as one of an overwritten counter, may go unnoticed.
        assertThat(textsOfCopy(good, name, at)).as("byte %d flipped", at).isEqualTo(before);
      } catch (JournalException.Damaged e) {
        assertThat(e).hasMessageContaining(name);
        reported++;
      }
    }

    assertThat(reported).isGreaterThan(8);
  }

  /** Native LevelDB reads the index of a table without verifying it. */
  @Test
  void a_flipped_bit_in_the_index_of_a_table_is_reported() throws Exception {
    stopAfterEvents();
    int footerBytes = 48;
    Path table = largestTable();
    int end = (int) Files.size(table) - footerBytes;
    for (int at = end - 100; at < end; at += 9) {
      flip(table, at);
      assertOpenNames(table);
      flip(table, at);
    }
    assertThat(replayAll()).hasSize(EVENTS);
  }

  @Test
  void two_tables_of_equal_size_that_have_changed_places_are_reported() throws Exception {
    List<Path> equal = List.of();
    for (int events = 60; equal.isEmpty() && events < 120; events += 5) {
      newDirectory();
      EventStore store = EventStore.open(settings(directory));
      writeEvents(store, events, number -> "x".repeat(5_000));
      store.close();
      equal = tablesOfEqualSize();
    }
    Path one = equal.get(0);
    Path other = equal.get(1);

    byte[] content = Files.readAllBytes(one);
    Files.copy(other, one, StandardCopyOption.REPLACE_EXISTING);
    Files.write(other, content);

    assertOpenNames(directory.resolve("db"));
  }

  private List<Path> tablesOfEqualSize() throws IOException {
    return liveTables().stream()
        .collect(Collectors.groupingBy(table -> table.toFile().length()))
        .values()
        .stream()
        .filter(tables -> tables.size() > 1)
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Returns the texts of a copy's events. In the copy, a byte of a table is flipped, unless the
   * place is negative. Each read has a copy of its own, since LevelDB may replace tables when it is
   * opened.
   */
  private List<String> textsOfCopy(Path good, String table, long at) throws Exception {
    newDirectory();
    copy(good, directory);
    if (at >= 0) {
      flip(directory.resolve("db").resolve(table), at);
    }
    return replayAll().stream()
        .map(event -> event.sequenceNr() + new String(event.event().bytes(), UTF_8))
        .toList();
  }

  @Test
  void an_old_copy_of_the_database_loses_nothing_that_the_log_has_and_else_is_reported()
      throws Exception {
    new Workload(system, directory, useNative(), 7, 1, 20, line -> {}).run();
    Path old = parent.resolve("old-" + directories);
    copy(directory.resolve("db"), old);
    Ledger ledger = new Ledger();
    new Workload(system, directory, useNative(), 8, 1, 5, ledger::note).run();

    replaceDatabase(old);
    EventStore store = EventStore.open(settings(directory));
    ledger.assertKept(store, "an old database, and all of the log");
    store.close();
    new Workload(system, directory, useNative(), 9, 1, 300, line -> {}).run();
    replaceDatabase(old);

    assertOpenNames(file("MANIFEST.*"));
  }

  private void replaceDatabase(Path by) throws IOException {
    Directories.deleteAll(directory.resolve("db"));
    copy(by, directory.resolve("db"));
  }

  @Test
  void a_missing_or_damaged_high_water_file_is_reported() throws IOException {
    crashAfterEvents();
    Path highWater = directory.resolve("high-water");
    byte[] good = Files.readAllBytes(highWater);

    Files.write(highWater, new byte[1024]);
    assertOpenNames(highWater);
    Files.delete(highWater);
    assertOpenNames(highWater);
    Files.write(highWater, good);
    EventStore.open(settings(directory)).close();
  }

  @Test
  void a_missing_store_marker_is_reported() throws IOException {
    crashAfterEvents();
    Files.delete(directory.resolve("store"));

    assertOpenNames(directory.resolve("store"));
  }
}
