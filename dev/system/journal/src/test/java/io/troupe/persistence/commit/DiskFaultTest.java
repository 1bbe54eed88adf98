package io.troupe.persistence.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.disk.DiskLoader;
import io.troupe.persistence.disk.DiskOp;
import io.troupe.persistence.disk.PowerLoss;
import io.troupe.persistence.disk.RecordedDisk;
import io.troupe.persistence.store.EventStore;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A disk that fails under the pure-Java engine: full, unreadable, or not to be written to. */
@Timeout(120)
@Tag("ci")
class DiskFaultTest {
  private static final String FULL = "No space left on device";
  private static final long SEED = Long.getLong("seed", 1);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final ActorSystem serializers = Serializers.SYSTEM;
  private final Random random = new Random(SEED);
  private int runs;

  /** The number of random places at which a fault is tried. */
  private int rounds = 2;

  /** Runs a workload on a failing disk; what it threw, if it did, and what had been promised. */
  private record Outcome(Path journal, Optional<Throwable> thrown, List<DiskOp> operations) {}

  private Outcome run(RecordedDisk.Fault fault, int writes) throws IOException {
    Path root = Files.createDirectories(directory.resolve("disk-" + ++runs));
    return run(root, fault, writes);
  }

  private Outcome run(Path root, RecordedDisk.Fault fault, int writes) throws IOException {
    Path journal = root.resolve("journal");
    try (RecordedDisk disk = RecordedDisk.at(root)) {
      disk.failBy(fault);
      Object[] workload = {serializers, journal, false, random.nextLong(), 1, writes};
      Optional<Throwable> thrown = Optional.empty();
      try {
        DiskLoader.run(Workload.class.getName(), Workload.TYPES, workload);
      } catch (Exception e) {
        thrown = Optional.of(e);
      }
      return new Outcome(journal, thrown, disk.operations());
    }
  }

  private static void assertKept(Outcome outcome, String as) throws Exception {
    EventStore store = EventStore.open(Workload.settings(outcome.journal(), false));
    try {
      Ledger.of(outcome.operations()).assertKept(store, as);
    } finally {
      store.close();
    }
  }

  private static String messages(Throwable thrown) {
    StringBuilder all = new StringBuilder();
    for (Throwable each = thrown; each != null; each = each.getCause()) {
      all.append(each).append('\n');
    }
    return all.toString();
  }

  private static boolean isLog(DiskOp operation, Path name) {
    return isLog(name)
        && !(operation instanceof DiskOp.Delete || operation instanceof DiskOp.Create);
  }

  /** A reservation counts once, or most faults would fall into its further pieces. */
  private static boolean isCountedWrite(DiskOp operation) {
    return operation instanceof DiskOp.Write write
        && !Arrays.equals(write.bytes(), new byte[64 << 10]);
  }

  private static boolean isLog(Path name) {
    return name.getParent() != null && name.getParent().endsWith("log");
  }

  /** R14: the sync fails once, the next would succeed. */
  @Test
  void r14_a_sync_of_the_log_that_fails_once_is_final_and_nothing_acknowledged_is_lost()
      throws Exception {
    for (int i = 0; i < rounds; i++) {
      int failing = 1 + random.nextInt(12);
      AtomicInteger syncs = new AtomicInteger();
      AtomicBoolean written = new AtomicBoolean(); // or else it is the end of a log, synced before
      Outcome outcome =
          run(
              (operation, name) -> {
                if (!isLog(operation, name)) {
                  return Optional.empty();
                }
                boolean covers = operation instanceof DiskOp.Sync && written.getAndSet(false);
                if (operation instanceof DiskOp.Write) {
                  written.set(true);
                }
                return covers && syncs.incrementAndGet() == failing
                    ? Optional.of(new IOException("Input/output error"))
                    : Optional.empty();
              },
              200);

      String as = "seed " + SEED + ", sync " + failing + ", " + outcome.journal();
      assertThat(outcome.thrown()).as(as).isPresent();
      assertThat(messages(outcome.thrown().get()))
          .as(as)
          .contains(outcome.journal() + " failed to write")
          .contains("Input/output error");
      assertThat(syncs.get())
          .as("%s: syncs of logs afterwards", as)
          .isLessThanOrEqualTo(failing + 1);
      assertKept(outcome, as);
    }
  }

  /**
   * After a sync that failed, the operating system has in its memory what is not on the disk, and
   * will not write it: the next start reads it, and a later power loss would take it from the
   * middle of the log.
   */
  @Test
  void r14_what_a_failed_sync_left_in_memory_only_is_written_anew_at_the_next_start()
      throws Exception {
    AtomicInteger syncs = new AtomicInteger();
    Path root = Files.createDirectories(directory.resolve("disk"));
    Outcome failed =
        run(
            root,
            (operation, name) ->
                isLog(operation, name)
                        && operation instanceof DiskOp.Sync
                        && syncs.incrementAndGet() == 10
                    ? Optional.of(new IOException("Input/output error"))
                    : Optional.empty(),
            200);
    assertThat(failed.thrown()).as("seed %d", SEED).isPresent();
    DiskOp.Write unsynced = lastWriteOfLog(failed.operations());
    Outcome next = run(root, RecordedDisk.Fault.NONE, 5);

    List<DiskOp> both = new ArrayList<>(failed.operations());
    both.removeIf(operation -> !(operation instanceof DiskOp.Mark));
    int loaded = next.operations().indexOf(new DiskOp.Mark(RecordedDisk.LOADED));
    for (int i = 0; i < next.operations().size(); i++) {
      DiskOp operation = next.operations().get(i);
      both.add(i < loaded ? without(unsynced, operation) : operation);
    }
    Path crashed = directory.resolve("crashed");
    PowerLoss.leave(both, PowerLoss.Names.JOURNALED, random, crashed);

    Outcome after = new Outcome(crashed.resolve("journal"), Optional.empty(), both);
    assertKept(after, "seed " + SEED);
  }

  /** A process that was killed leaves both readable, and perhaps neither on the disk. */
  @Test
  void a_start_syncs_the_high_water_before_it_changes_the_log_and_then_the_names_of_the_log()
      throws Exception {
    Path root = Files.createDirectories(directory.resolve("disk"));
    run(root, RecordedDisk.Fault.NONE, 5);
    List<String> syncs = new CopyOnWriteArrayList<>();

    run(
        root,
        (operation, name) -> {
          if (operation instanceof DiskOp.Sync || operation instanceof DiskOp.SyncDirectory) {
            syncs.add(name.toString());
          }
          return Optional.empty();
        },
        0);

    syncs.removeIf(name -> !name.matches("journal/(high-water|log.*)"));
    assertThat(syncs).startsWith("journal/high-water").contains("journal/log");
  }

  private static DiskOp.Write lastWriteOfLog(List<DiskOp> operations) {
    List<Integer> logs = new ArrayList<>();
    DiskOp.Write last = new DiskOp.Write(0, 0, new byte[0]);
    for (DiskOp operation : operations) {
      if (operation instanceof DiskOp.Create create && isLog(create.path())) {
        logs.add(create.file());
      } else if (operation instanceof DiskOp.Write write
          && logs.contains(write.file())
          && !Arrays.equals(write.bytes(), new byte[write.bytes().length])) {
        last = write;
      }
    }
    assertThat(last.bytes()).isNotEmpty();
    return last;
  }

  /** What was loaded from a file, with zeros where those bytes are that are not on the disk. */
  private static DiskOp without(DiskOp.Write unsynced, DiskOp loaded) {
    if (loaded instanceof DiskOp.Write file && file.bytes().length > unsynced.at()) {
      int from = (int) unsynced.at();
      int to = Math.min(file.bytes().length, from + unsynced.bytes().length);
      if (Arrays.equals(file.bytes(), from, to, unsynced.bytes(), 0, to - from)) {
        byte[] bytes = file.bytes().clone();
        Arrays.fill(bytes, from, to, (byte) 0);
        return new DiskOp.Write(file.file(), 0, bytes);
      }
    }
    return loaded;
  }

  @Test
  void a_log_on_a_full_disk_fails_the_writes_and_nothing_acknowledged_is_lost() throws Exception {
    for (int i = 0; i < rounds; i++) {
      int room = 1 + random.nextInt(40);
      AtomicInteger writes = new AtomicInteger();
      Outcome outcome =
          run(
              (operation, name) ->
                  isCountedWrite(operation)
                          && isLog(operation, name)
                          && writes.incrementAndGet() > room
                      ? Optional.of(new IOException("No space left on device"))
                      : Optional.empty(),
              400);

      String as = "seed " + SEED + ", write " + room + ", " + outcome.journal();
      assertThat(outcome.thrown()).as(as).isPresent();
      assertThat(messages(outcome.thrown().get()))
          .as(as)
          .contains(outcome.journal() + " failed to write")
          .contains("No space left on device");
      assertKept(outcome, as);
    }
  }

  /**
   * As the end of a quota does to the write that reaches it, before it refuses the next. LevelDB's
   * port looks away.
   */
  @Test
  void a_write_of_which_the_system_takes_a_part_is_not_acknowledged() throws Exception {
    for (int i = 0; i < rounds; i++) {
      int failing = 1 + random.nextInt(40);
      AtomicInteger writes = new AtomicInteger();
      Outcome outcome =
          run(
              (operation, name) -> {
                if (!isCountedWrite(operation) || !isLog(operation, name)) {
                  return Optional.empty();
                }
                int write = writes.incrementAndGet();
                return write < failing
                    ? Optional.empty()
                    : Optional.of(
                        write == failing
                            ? new RecordedDisk.ShortWrite()
                            : new RecordedDisk.NoSpace());
              },
              400);

      String as = "seed " + SEED + ", write " + failing + ", " + outcome.journal();
      assertThat(outcome.thrown()).as(as).isPresent();
      assertThat(messages(outcome.thrown().get())).as(as).containsAnyOf("is the disk full?", FULL);
      assertKept(outcome, as);
    }
  }

  @Test
  @Tag("soak")
  void faults_of_the_log_at_many_places_lose_nothing_that_was_acknowledged() throws Exception {
    rounds = 20;
    r14_a_sync_of_the_log_that_fails_once_is_final_and_nothing_acknowledged_is_lost();
    a_log_on_a_full_disk_fails_the_writes_and_nothing_acknowledged_is_lost();
    a_write_of_which_the_system_takes_a_part_is_not_acknowledged();
  }

  @Test
  void a_compaction_that_fails_for_a_while_loses_nothing() throws Exception {
    AtomicInteger failures = new AtomicInteger();
    Outcome outcome =
        run(
            (operation, name) ->
                operation instanceof DiskOp.Write
                        && name.toString().endsWith(".sst")
                        && failures.incrementAndGet() <= 20
                    ? Optional.of(new IOException("No space left on device"))
                    : Optional.empty(),
            200);

    // Whether a write notices that a compaction has failed before it succeeds is up to the engine.
    assertThat(failures.get()).isPositive();
    assertKept(outcome, "seed " + SEED + ", " + outcome.thrown());
  }

  @Test
  void a_start_on_a_disk_that_cannot_be_written_names_the_directory_and_changes_nothing()
      throws Exception {
    Path root = Files.createDirectories(directory.resolve("disk"));
    Outcome written = run(root, RecordedDisk.Fault.NONE, 100);
    List<String> before = files(root);

    Outcome refused =
        run(
            root,
            (operation, name) ->
                Optional.of(
                    new FileSystemException(name.toString(), null, "Read-only file system")),
            10);

    assertThat(refused.thrown()).isPresent();
    assertThat(messages(refused.thrown().get()))
        .contains(written.journal().toString())
        .contains("Read-only file system");
    assertThat(files(root)).isEqualTo(before);
    assertKept(written, "seed " + SEED);
  }

  private static List<String> files(Path root) throws IOException {
    try (var all = Files.walk(root)) {
      return all.map(file -> file + " " + file.toFile().length()).sorted().toList();
    }
  }

  @Test
  void a_journal_cannot_be_made_where_there_is_a_file() throws Exception {
    Path file = Files.createFile(directory.resolve("journal"));

    assertThatThrownBy(() -> EventStore.open(Workload.settings(file, true)))
        .hasMessageContaining(file.toString());
  }
}
