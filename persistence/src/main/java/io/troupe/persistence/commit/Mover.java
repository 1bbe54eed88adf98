package io.troupe.persistence.commit;

import io.troupe.persistence.Directories;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.LogPart;
import io.troupe.persistence.database.LogWriter;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.database.RecentEntries;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives LevelDB what is left of the oldest files of the {@link CommitLog}. When LevelDB has made
 * tables of a file, the log may write over it, or it is deleted. This happens in a thread of its
 * own, one file for each that the log fills.
 *
 * <p>A table is there when LevelDB has deleted the log of its own that the entries were in, which
 * it does after syncing the table.
 */
final class Mover {
  private static final Logger LOG = LoggerFactory.getLogger(Mover.class);

  /** The number of further files that may wait for the thread. Then the log waits, too. */
  private static final int WAITING_FILES = 8;

  /** If more files wait, the log is slowed down, so that it need not stand still later. */
  private static final int WAITING_FILES_USUAL = 2;

  /**
   * The log waits for so long while LevelDB takes nothing at all. Then writes fail. LevelDB reports
   * no error when it cannot write a table: it tries again without end.
   */
  private static final long SECONDS_HUNG = 60;

  /** A batch is not held up for longer, also if LevelDB hangs. */
  private static final long MAX_SLOWDOWN_NANOS = 1_000_000_000;

  /** The limit for a small batch. */
  private static final long SHORT_SLOWDOWN_NANOS = 100_000_000;

  /** Between the two limits, the log can be slowed down to 1 MB/s. */
  private static final long SLOWDOWN_NANOS_FOR_BYTE = 1_000;

  /**
   * LevelDB may have got so many files of full size without making a table of them. If most of what
   * they had was deleted, its write buffer does not fill by itself.
   */
  private static final int FILES_BETWEEN_TABLES = 4;

  /** The log may have so many files to write over. */
  private static final int UNNEEDED_FILES = 4;

  /** While the disk lacks room, entries wait in the log, which bears a full disk better. */
  private static final long ROOM_PAUSE_NANOS = 100_000_000;

  private static final int MAX_FLUSHES = 20;

  /** The key under which LevelDB has the number of the last entry that it got. */
  static final byte[] LAST_ENTRY = {1, 'e'};

  /** A number before that of LevelDB's first log. */
  static final long NONE = 0;

  /** A file whose entries LevelDB has, and the last of its own logs that got some of them. */
  private record Moved(LogPart file, long bytes, long databaseLog) {}

  private final Database database;
  private final RecentEntries recent;
  private final HighWater highWater;
  private final NeededLogs needed;
  private final RangeDeletions deletions;
  private final boolean fsync;
  private final long logFileBytes;
  private final ArrayDeque<Moved> moved = new ArrayDeque<>();
  private final BlockingQueue<Path> unneeded = new ArrayBlockingQueue<>(UNNEEDED_FILES);
  private final BackgroundThread thread = new BackgroundThread("troupe-journal-mover");

  private Semaphore waiting = new Semaphore(WAITING_FILES);
  private volatile long moveBegan = System.nanoTime();
  private volatile long lastMoveNanos;
  private volatile long lastWrittenEntry;
  private volatile @Nullable Throwable failure;
  private volatile boolean closing;
  private volatile boolean reusesFiles = true;

  Mover(
      Database database,
      HighWater highWater,
      NeededLogs needed,
      RangeDeletions deletions,
      JournalSettings settings) {
    this.deletions = deletions;
    this.database = database;
    this.recent = database.recent();
    this.highWater = highWater;
    this.needed = needed;
    this.fsync = settings.fsync();
    this.logFileBytes = settings.logFileBytes();
  }

  /** Takes a file whose entries are all in LevelDB's tables, before the log goes on. */
  void addUnneeded(LogPart file) {
    file.release();
    moved.add(new Moved(file, 0, NONE));
  }

  /**
   * Moves the oldest files on the calling thread, while the log has more entries than this. The
   * newest file stays, and so do all while the disk lacks room. Call this only before {@link
   * #catchUp}.
   */
  void moveBeyond(long entries) throws IOException {
    while (recent.files() > 1
        && recent.last() - recent.oldest().first() >= entries
        && database.hasRoomToMerge()) {
      move(recent.oldest());
    }
  }

  /**
   * Moves the files that are not young at a start. LevelDB has lost what was in no table, and a
   * stop leaves moves undone. Call this once, before the log goes on.
   */
  void catchUp() {
    int old = Math.max(0, recent.files() - (JournalSettings.YOUNG_FILES + 1));
    waiting = new Semaphore(WAITING_FILES - old);
    for (int i = 0; i < old; i++) {
      thread.execute(this::moveOldest);
    }
  }

  /**
   * Moves the oldest file, if there are many. Waits while too many are to be moved.
   *
   * @throws IOException if LevelDB takes none of them
   */
  void fileIsFull() throws IOException {
    if (recent.files() > JournalSettings.YOUNG_FILES + 1) {
      awaitRoom();
      thread.execute(this::moveOldest);
    }
  }

  private void awaitRoom() throws IOException {
    try {
      long seen = lastWrittenEntry;
      for (int seconds = 0; !waiting.tryAcquire(1, TimeUnit.SECONDS); seconds++) {
        if (seen != lastWrittenEntry) { // paced writes of one file may take minutes
          seen = lastWrittenEntry;
          seconds = 0;
        }
        requireAlive(seconds);
      }
    } catch (InterruptedException e) {
      throw new IOException("interrupted while entries were written to LevelDB", e);
    }
  }

  private void requireAlive(int secondsWithoutAnEntry) throws IOException {
    try {
      // This fails if the directory is gone.
      Manifest.logsIn(database.path());
    } catch (IOException e) {
      failure = e;
    }
    if (secondsWithoutAnEntry == SECONDS_HUNG) {
      failure =
          new IOException(
              String.format(
                  "no write has completed for %d s; the disk is nearly full, or the end of %s may"
                      + " say why",
                  secondsWithoutAnEntry, database.path().resolve("LOG")));
    }
    requireSound();
  }

  /**
   * Waits a little if LevelDB takes the entries more slowly than the log does. The more files wait
   * to be moved, the longer this takes.
   *
   * @param partOfFile how much of a file the log is going to write
   * @param bytes the size of that batch
   */
  void keepPace(double partOfFile, long bytes) {
    int tooMany = WAITING_FILES - waiting.availablePermits() - WAITING_FILES_USUAL;
    if (tooMany > 0) {
      long nanosForFile = Math.max(lastMoveNanos, System.nanoTime() - moveBegan);
      double files = Math.min(1, partOfFile) * tooMany / WAITING_FILES_USUAL;
      long limit =
          Math.min(
              MAX_SLOWDOWN_NANOS, Math.max(SHORT_SLOWDOWN_NANOS, bytes * SLOWDOWN_NANOS_FOR_BYTE));
      LockSupport.parkNanos(Math.min(limit, (long) (files * nanosForFile)));
    }
  }

  /**
   * Throws what has kept the entries of a file from LevelDB, if something has. Then the log would
   * grow without end.
   */
  void requireSound() throws IOException {
    database.requireOpen();
    Throwable cause = failure;
    if (cause != null) {
      throw new IOException("writing to LevelDB failed: " + cause, cause);
    }
  }

  private void moveOldest() {
    moveBegan = System.nanoTime();
    try {
      if (!closing && failure == null && recent.files() > JournalSettings.YOUNG_FILES + 1) {
        move(recent.oldest());
        dropUnneeded();
      }
    } catch (Throwable e) {
      failure = e;
    } finally {
      lastMoveNanos = System.nanoTime() - moveBegan;
      waiting.release();
    }
  }

  private void move(LogPart oldest) throws IOException {
    // A power loss may take a deletion from a log that is not synced, and nothing from a table.
    oldest.passOn(fsync ? deletions.survivors(database) : LogPart.Filter.ALL, this::write);
    if (closing) {
      return;
    }
    long databaseLog = Manifest.logsIn(database.path()).lastKey();
    long bytes = Files.size(oldest.path());
    moved.add(new Moved(oldest, bytes, databaseLog));
    recent.removeOldest();
    long sameLog =
        moved.stream()
            .filter(each -> each.databaseLog() == databaseLog)
            .mapToLong(Moved::bytes)
            .sum();
    if (sameLog >= FILES_BETWEEN_TABLES * logFileBytes) {
      database.makeTable();
      noteNewest(recent.last()); // its new log is empty
    }
  }

  /** Gives LevelDB entries, after which it has all up to the last. */
  private void write(Puts entries, long last) {
    while (!closing && !database.hasRoomToMerge()) {
      LockSupport.parkNanos(ROOM_PAUSE_NANOS);
    }
    if (!closing) {
      writePaced(entries.putNumbers(LAST_ENTRY, last));
      lastWrittenEntry = last;
      deletions.moved(entries);
    }
  }

  /** Gives LevelDB changes, and pauses if LevelDB is behind. Threads: any. */
  void writePaced(Puts changes) {
    database.write(List.of(changes, new Puts().putNumbers(CommitLog.NEWEST_ENTRY, recent.last())));
    LockSupport.parkNanos(database.writePause().toNanos());
  }

  /**
   * Notes in LevelDB's own log how far the commit log is, so that an older copy of it is noticed.
   */
  void noteNewest(long number) {
    database.write(List.of(new Puts().putNumbers(CommitLog.NEWEST_ENTRY, number)));
  }

  /** Deletes the files whose entries are all in tables, or keeps them to be written over. */
  void dropUnneeded() throws IOException {
    long oldestLog = database.oldestNeededLog(Manifest.logsIn(database.path()).firstKey());
    List<LogPart> files = new ArrayList<>();
    while (!moved.isEmpty() && moved.element().databaseLog() < oldestLog) {
      files.add(moved.remove().file());
    }
    if (files.isEmpty()) {
      return;
    }
    Directories.sync(database.path());
    LogPart oldest = moved.isEmpty() ? recent.oldest() : moved.element().file();
    highWater.recordFirst(oldest.first(), oldestLog);
    for (LogPart file : files) {
      needed.remove(file.path());
      if (!reusesFiles || file.isInUse() || unneeded.remainingCapacity() == 0) {
        Files.deleteIfExists(file.path());
      } else {
        clear(file.path());
        unneeded.add(file.path());
      }
    }
  }

  /** Makes a file look empty. This is durable when it returns. */
  private static void clear(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      LogWriter.clear(channel);
      channel.force(false);
    }
  }

  /** Returns a file that the log may write over, or null if there is none. */
  @Nullable Path takeUnneeded() {
    return reusesFiles ? unneeded.poll() : null;
  }

  /** Sets whether the log writes over old files, whose bytes stay until then. */
  void reuseFiles(boolean reuses) {
    reusesFiles = reuses;
  }

  /**
   * Gives LevelDB all files before the one that begins with an entry, and deletes them and those
   * that wait to be written over. Blocks.
   */
  void deleteFilesBefore(long first) throws IOException {
    thread.await(() -> {
      try {
        moveAndDelete(first);
      } catch (Throwable e) {
        failure = e;
      }
    });
    requireSound();
    if (closing) {
      throw new IOException("the journal is being closed");
    }
  }

  private void moveAndDelete(long first) throws IOException {
    while (!closing && failure == null && recent.oldest().first() < first) {
      moveBegan = System.nanoTime();
      move(recent.oldest());
      lastMoveNanos = System.nanoTime() - moveBegan;
    }
    // LevelDB skips a flush that it has put into one batch with a write of another thread.
    for (int flushes = 0; !closing && !moved.isEmpty(); flushes++) {
      if (flushes == MAX_FLUSHES) {
        throw new IOException("LevelDB makes no table in " + database.path());
      }
      database.makeTable();
      dropUnneeded();
    }
    noteNewest(recent.last());
    for (Path file = unneeded.poll(); file != null; file = unneeded.poll()) {
      Files.deleteIfExists(file);
    }
  }

  /**
   * Ends the thread. What it leaves undone is done after the next start.
   *
   * @param newest number of the log's newest entry
   */
  void close(long newest) {
    closing = true;
    thread.close();
    try {
      noteNewest(newest);
    } catch (RuntimeException e) {
      LOG.debug("Could not store the number of the newest entry in LevelDB; nothing is lost", e);
    }
  }
}
