package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import io.troupe.persistence.database.KeyRanges.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;

/**
 * Removes from all files of a database what was deleted under some prefixes, keys as well as
 * values.
 *
 * <p>LevelDB keeps the mark of a deletion until it has dropped all earlier values of that key. So
 * the tables are compacted until none has such a mark. Keys also stand in the manifest and in
 * LevelDB's text log, and replaced tables stay while somebody reads them: so the database is opened
 * again at the end, which writes a new manifest. Blocks.
 */
public final class Scrub {
  /** A pass can miss a table that LevelDB moves to another level meanwhile. */
  private static final int MAX_PASSES = 5;

  private static final long REOPEN_PAUSE_NANOS = Duration.ofMillis(200).toNanos();

  private final Database database;
  private final RangeCompaction compaction;
  private final Path cuts;

  /**
   * @param cuts the directory with the unfinished ends of files, which is deleted
   */
  public Scrub(Database database, Path cuts) {
    this.database = database;
    this.compaction = new RangeCompaction(database);
    this.cuts = cuts;
  }

  /** Work that blocks on files. */
  @FunctionalInterface
  public interface Work {
    void run() throws IOException, InterruptedException;
  }

  /** Runs a scrub on a thread of its own, for which nothing waits when the process ends. */
  public static CompletionStage<Void> inBackground(Work work) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Runnable task =
        () -> {
          try {
            work.run();
            done.complete(null);
          } catch (Throwable failed) {
            done.completeExceptionally(failed);
          }
        };
    Thread thread = new Thread(task, "troupe-scrub");
    thread.setDaemon(true);
    thread.start();
    return done;
  }

  /**
   * Returns when no file has what was deleted before this call.
   *
   * @param prefixes each is shorter than its keys, none of which goes on with the byte 255
   */
  public void run(List<byte[]> prefixes) throws IOException, InterruptedException {
    List<Range> ranges = prefixes.stream().map(Range::ofPrefix).toList();
    synchronized (compaction) {
      compaction.flush();
      long lastWrite = Manifest.read(Manifest.fileOf(database.path())).lastWrite();
      int passes = 0;
      do {
        if (++passes > MAX_PASSES) {
          throw new IOException(database.path() + " has deleted keys after repeated compactions");
        }
        compaction.run(ranges, key -> database.get(key) != null);
      } while (hasDeletion(ranges, lastWrite));
      reopen();
    }

    Directories.sync(database.path());
  }

  /** A table that is merged meanwhile hands its deletions on, so the new tables are read, too. */
  private boolean hasDeletion(List<Range> ranges, long lastWrite) throws IOException {
    Set<Long> read = new HashSet<>();
    boolean hasMissedOne = true;
    while (hasMissedOne) {
      database.requireOpen();
      hasMissedOne = false;
      Map<Long, Manifest.Table> named = database.tables();
      Map<Long, Path> files = Manifest.tablesIn(database.path());
      for (Map.Entry<Long, Manifest.Table> table : named.entrySet()) {
        if (ranges.stream().anyMatch(table.getValue()::overlaps) && read.add(table.getKey())) {
          Path file = files.get(table.getKey());
          try {
            if (file == null) {
              hasMissedOne = true;
            } else if (hasDeletion(file, ranges, lastWrite)) {
              return true;
            }
          } catch (NoSuchFileException merged) {
            hasMissedOne = true;
          }
        }
      }
    }
    return false;
  }

  private static boolean hasDeletion(Path table, List<Range> ranges, long lastWrite)
      throws IOException {
    return TableFile.hasDeletion(
        table,
        (key, write) -> write <= lastWrite && ranges.stream().anyMatch(range -> range.has(key)));
  }

  private void reopen() throws IOException, InterruptedException {
    while (!tryReopen()) {
      LockSupport.parkNanos(REOPEN_PAUSE_NANOS);
    }
  }

  private boolean tryReopen() throws IOException, InterruptedException {
    compaction.flush(); // so that there is little log to read while all others wait
    return database.tryReopen(this::removeTraces);
  }

  private void removeTraces() throws IOException {
    Manifest.resetCompactionPointers(Manifest.fileOf(database.path()));
    Files.deleteIfExists(database.path().resolve("LOG"));
    Files.deleteIfExists(database.path().resolve("LOG.old"));
    Directories.deleteAll(cuts);
  }
}
