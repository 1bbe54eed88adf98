package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells which changes of a {@link StateDatabase} would survive a crash. LevelDB deletes a log when
 * the tables that replace it are synced; their names are synced here.
 *
 * <p>Only the directory tells which log is the newest. Each shard asks every second, so a slow
 * listing serves all marks that came before it. A large directory is never listed: LevelDB has two
 * live logs at most, so a change is in the oldest that the manifest names, or else in the next.
 *
 * <p>Threads: any.
 */
final class DurableMarks {
  private static final Logger LOG = LoggerFactory.getLogger(DurableMarks.class);

  private static final long WAIT_FOR_TABLE_NANOS = Duration.ofSeconds(5).toNanos();

  /** A listing that takes longer is followed by a pause. */
  private static final long QUICK_LISTING_NANOS = Duration.ofMillis(1).toNanos();

  private static final long LISTING_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  private static final int MAX_LISTED_TABLES = 2_000;

  private final Database database;
  private final LongSupplier clock;

  /** LevelDB may hang. Then no second thread waits for it. */
  private final AtomicBoolean isMakingTable = new AtomicBoolean();

  /** For each log that was the newest in a listing, the last mark before that listing. */
  private final NavigableMap<Long, Long> marksByLog = new TreeMap<>();

  private long lastMark;
  private long listedMark;

  /** The changes before this mark are in {@link #logBeforeNext} or the next log; 0 if none wait. */
  private long markOfNextLog;

  private long logBeforeNext;

  /** The changes before this mark are in tables. */
  private long flushedMark;

  /** The names of those tables are synced, too. */
  private final AtomicLong durableMark = new AtomicLong();

  private long nextListingNanos;
  private OptionalLong awaitedSinceNanos = OptionalLong.empty();

  DurableMarks(Database database, LongSupplier clock) {
    this.database = database;
    this.clock = clock;
    this.nextListingNanos = clock.getAsLong();
  }

  /** See {@link StateDatabase#mark}. */
  synchronized long mark() throws IOException {
    lastMark++;
    if (isLarge()) {
      followManifest();
    } else {
      listIfDue();
    }
    return lastMark;
  }

  /** See {@link StateDatabase#isDurable}. */
  boolean isDurable(long mark) throws IOException {
    if (mark > durableMark.get()) {
      long flushed = flushedMark();
      if (mark > flushed) {
        makeTableIfDue();
        return false;
      }
      Directories.sync(database.path());
      durableMark.accumulateAndGet(flushed, Math::max);
    }
    database.requireOpen(); // a later opening deletes the logs, and their changes with them
    return true;
  }

  private synchronized long flushedMark() throws IOException {
    if (isLarge()) {
      followManifest();
    } else if (!marksByLog.isEmpty()
        && !Files.exists(Manifest.logFile(database.path(), marksByLog.firstKey()))) {
      list();
    } else {
      listIfDue();
    }
    return flushedMark;
  }

  /** Marks that wait for the next log are seen to their end, also if the database shrinks. */
  private boolean isLarge() {
    return database.manifest().tableCount() > MAX_LISTED_TABLES || markOfNextLog > 0;
  }

  private void followManifest() {
    long oldest = database.manifest().oldestLog().orElse(0);
    if (oldest == 0) {
      return;
    }
    if (markOfNextLog > 0 && oldest > logBeforeNext) {
      marksByLog.merge(oldest, markOfNextLog, Math::max);
      markOfNextLog = 0;
    }
    if (listedMark < lastMark) {
      markOfNextLog = lastMark;
      logBeforeNext = oldest;
      listedMark = lastMark;
    }
    // The manifest can be read before it is synced. The log is deleted afterwards.
    while (!marksByLog.isEmpty()
        && marksByLog.firstKey() < oldest
        && Files.notExists(Manifest.logFile(database.path(), marksByLog.firstKey()))) {
      noteFlushed();
    }
  }

  private void noteFlushed() {
    flushedMark = Math.max(flushedMark, marksByLog.pollFirstEntry().getValue());
    awaitedSinceNanos = OptionalLong.empty();
  }

  private void listIfDue() throws IOException {
    if (listedMark < lastMark && clock.getAsLong() - nextListingNanos >= 0) {
      list();
    }
  }

  private void list() throws IOException {
    long began = clock.getAsLong();
    SortedMap<Long, Path> logs = Manifest.logsIn(database.path());
    long ended = clock.getAsLong();
    nextListingNanos = ended + (ended - began > QUICK_LISTING_NANOS ? LISTING_PAUSE_NANOS : 0);
    if (logs.isEmpty()) { // one log has replaced the other during the listing
      return;
    }
    marksByLog.put(logs.lastKey(), lastMark);
    listedMark = lastMark;
    while (marksByLog.firstKey() < logs.firstKey()
        && marksByLog.firstKey() < database.oldestNeededLog(logs.firstKey())) {
      noteFlushed();
    }
  }

  /**
   * LevelDB makes a table when its write buffer is full. Whoever waits for that may have to refuse
   * all changes meanwhile, and the buffer would never fill. So it is told to make one after a
   * while, but not while it compacts: a small table takes as much room in level 0 as a full one.
   */
  private void makeTableIfDue() {
    if (hasWaitedLong()
        && database.compactionDebtBytes() == 0
        && isMakingTable.compareAndSet(false, true)) {
      // Whoever asks is a state machine, which others wait for.
      Thread thread = new Thread(this::makeTable, "troupe-state-table");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private synchronized boolean hasWaitedLong() {
    long now = clock.getAsLong();
    boolean isLong = now - awaitedSinceNanos.orElse(now) >= WAIT_FOR_TABLE_NANOS;
    if (isLong || awaitedSinceNanos.isEmpty()) {
      awaitedSinceNanos = OptionalLong.of(now);
    }
    return isLong;
  }

  private synchronized boolean awaitsNextLog() {
    boolean awaits = markOfNextLog > 0;
    if (awaits) {
      followManifest();
    }
    return awaits;
  }

  private void makeTable() {
    try {
      database.makeTable();
      if (awaitsNextLog()) {
        database.makeTable(); // it is empty, or nearly
      }
    } catch (RuntimeException e) {
      LOG.debug("LevelDB could not flush the state in {} to a table", database.path(), e);
    } finally {
      isMakingTable.set(false);
    }
  }
}
