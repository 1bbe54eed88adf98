package io.troupe.persistence.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.Puts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.FutureConverters;

/**
 * Upgrades a journal of format 3, which release 468f6c9 wrote. The directory keeps its identity,
 * and needs room for a second copy of the journal meanwhile.
 *
 * <p>A new journal is written in a subdirectory. Until it is durable, the old one is whole and the
 * marker says format 3. Then the marker names the step that is under way: the old files are
 * removed, and the new ones are moved in, their marker last. After a crash the next start repeats
 * that step, and earlier releases refuse the journal.
 */
public final class JournalFromFormat3 {
  private static final Logger LOG = LoggerFactory.getLogger(JournalFromFormat3.class);
  private static final String MARKER = "store";
  private static final String SCRATCH = StoreDirectory.UPGRADING;
  private static final String OLD = "format=3\n";
  private static final String REMOVING = "format=upgrading from 3, removing the old files\n";
  private static final String MOVING = "format=upgrading from 3, moving the new files\n";
  private static final Set<String> NOT_MOVED = Set.of("identity", "lock", "LOCK", MARKER);
  private static final int BATCH_BYTES = 1 << 20;
  private static final int BATCH_ENTRIES = 4_096;
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

  private final JournalSettings settings;
  private final Path journal;
  private final Path scratch;
  private Puts batch = new Puts();
  private long reportedNanos = System.nanoTime();

  private JournalFromFormat3(JournalSettings settings, Path journal) {
    this.settings = settings;
    this.journal = journal;
    this.scratch = journal.resolve(SCRATCH);
  }

  /**
   * Upgrades the journal if it has format 3, or finishes an upgrade that was interrupted. It does
   * nothing with any other directory.
   *
   * @throws io.troupe.persistence.DataDirectoryException if the directory is not ours to use
   * @throws JournalException.Damaged if something is missing or altered; the format stays then
   */
  public static void run(JournalSettings settings) throws IOException {
    Path path = settings.directory();
    boolean isNeeded = Files.exists(path.resolve(SCRATCH)) || markerOf(path).equals(OLD);
    if (isNeeded && !Files.exists(path.resolve(StoreDirectory.UNFINISHED))) {
      try (DataDirectory locked = DataDirectory.open(path, StoreDirectory.OWNER)) {
        new JournalFromFormat3(settings, locked.path()).upgrade();
      }
    }
  }

  private static String markerOf(Path journal) throws IOException {
    Path marker = journal.resolve(MARKER);
    // A directory without one is new, or is refused when it is opened.
    return Files.exists(marker) && !Files.exists(journal.resolve("new"))
        ? new String(DurableFile.readAll(marker), UTF_8)
        : "";
  }

  private void upgrade() throws IOException {
    Directories.sync(journal); // a killed process may have left a marker that is not durable
    if (markerOf(journal).equals(OLD)) {
      LOG.info("Upgrading journal {} from format 3. It opens when this is done", journal);
      writeNewJournal();
      mark(REMOVING);
    }
    if (markerOf(journal).equals(REMOVING)) {
      for (String part : Format3Reader.PARTS) {
        delete(journal.resolve(part));
      }
      mark(MOVING);
    }
    if (markerOf(journal).equals(MOVING)) {
      moveFiles(scratch, journal);
      move(scratch.resolve(MARKER), journal);
      Directories.sync(journal);
      LOG.info("Upgraded journal {}. Release 468f6c9 cannot open it any more", journal);
    }
    if (!markerOf(journal).isEmpty()) {
      delete(scratch);
    }
  }

  private void mark(String step) throws IOException {
    DurableFile.write(journal.resolve(MARKER), out -> out.write(step.getBytes(UTF_8)));
  }

  private void writeNewJournal() throws IOException {
    delete(scratch);
    try {
      copyEntries();
    } catch (IOException | RuntimeException failed) {
      try {
        delete(scratch); // the disk may be full of it
      } catch (IOException left) {
        failed.addSuppressed(left);
      }
      throw failed;
    }
    // The lock is free only if LevelDB has ended, and changes no file any more.
    DataDirectory.open(scratch, StoreDirectory.OWNER).close();
  }

  private void copyEntries() throws IOException {
    JournalSettings synced =
        new JournalSettings(
            scratch,
            /* fsync= */ true,
            /* verifyChecksums= */ true,
            settings.useNative(),
            BATCH_BYTES,
            /* maxQueuedBytes= */ Integer.MAX_VALUE,
            /* maxQueuedEvents= */ Integer.MAX_VALUE,
            settings.writeBufferBytes());
    try (StoreDirectory store = StoreDirectory.open(synced)) {
      GroupCommit commits = store.newGroupCommit();
      commits.start();
      try {
        new Format3Reader(journal, (key, value) -> add(key, value, commits), this::report)
            .read(settings.useNative());
        flush(commits);
      } finally {
        commits.close();
      }
    }
  }

  private void add(byte[] key, byte @Nullable [] value, GroupCommit commits) {
    if (value == null) {
      batch.delete(key);
    } else {
      batch.put(key, value);
    }
    if (batch.bytes() >= BATCH_BYTES || batch.size() >= BATCH_ENTRIES) {
      flush(commits);
    }
  }

  private void flush(GroupCommit commits) {
    if (batch.size() == 0) {
      return;
    }
    try {
      FutureConverters.asJava(commits.append(batch)).toCompletableFuture().join();
    } catch (CompletionException failed) {
      throw new JournalException.Unavailable(
          "journal "
              + journal
              + " cannot be upgraded, and still has format 3; the disk needs room for a copy of it:"
              + " "
              + failed.getCause(),
          failed);
    }
    batch = new Puts();
  }

  private void report(long doneBytes, long totalBytes) {
    if (System.nanoTime() - reportedNanos >= REPORT_INTERVAL.toNanos()) {
      reportedNanos = System.nanoTime();
      LOG.info(
          "Upgrading journal {}: {} of about {} MiB", journal, doneBytes >> 20, totalBytes >> 20);
    }
  }

  /**
   * Moves the files of the journal below a directory. They are durable in the target when this
   * returns.
   */
  private static void moveFiles(Path from, Path to) throws IOException {
    Directories.create(to);
    for (Path entry : entriesOf(from)) {
      String name = entry.getFileName().toString();
      if (Files.isDirectory(entry)) {
        moveFiles(entry, to.resolve(name));
      } else if (!NOT_MOVED.contains(name)) {
        move(entry, to);
      }
    }
    Directories.sync(to);
    Directories.sync(from);
  }

  private static void move(Path file, Path directory) throws IOException {
    Files.move(file, directory.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Deletes durably, so that nothing of it reappears in a later directory of the same name. */
  private static void delete(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      for (Path entry : entriesOf(path)) {
        if (Files.isDirectory(entry)) {
          delete(entry);
        } else {
          Files.deleteIfExists(entry);
        }
      }
      Directories.sync(path);
    }
    DurableFile.delete(path);
  }

  private static List<Path> entriesOf(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }
}
