package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.KeyRanges.Range;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives back the space of deleted entries, on a thread that lives while there are requests. It
 * works for a fifth of the time at most, and ends when the database is closed.
 *
 * <p>Threads: any.
 */
final class Compactor {
  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  /** Requests that arrive within this time are served together. */
  private static final long GATHER_NANOS = Duration.ofSeconds(1).toNanos();

  private static final int PAUSE_PER_WORK = 4;

  /** Tables have about 2 MB. Closing the database waits for the step that is under way. */
  private static final int TABLES_PER_STEP = 16;

  private static final int MAX_FLUSHES = 20;

  private final Database database;
  private final KeyRanges requested = new KeyRanges();
  private boolean isRunning;

  Compactor(Database database) {
    this.database = database;
  }

  /** See {@link StateDatabase#compact}. */
  synchronized void request(byte[] from, byte[] to) {
    if (Arrays.compareUnsigned(from, to) > 0) {
      throw new IllegalArgumentException(
          "the range from "
              + Arrays.toString(from)
              + " to "
              + Arrays.toString(to)
              + " is reversed");
    }
    requested.add(new Range(from.clone(), to.clone()));
    if (!isRunning) {
      Thread thread = new Thread(this::run, "troupe-state-compaction");
      thread.setDaemon(true);
      thread.start();
      isRunning = true;
    }
  }

  private void run() {
    do {
      LockSupport.parkNanos(GATHER_NANOS);
      try {
        compactRequested();
      } catch (JournalException.Unavailable e) {
        LOG.debug("{} was closed during a compaction", database.path(), e);
      } catch (IOException | RuntimeException e) {
        LOG.warn("Could not free disk space in {}: {}", database.path(), e.toString());
      }
    } while (hasMore());
  }

  private synchronized boolean hasMore() {
    isRunning = !requested.isEmpty();
    return isRunning;
  }

  private synchronized List<Range> takeRequested() {
    return requested.takeAll();
  }

  private void compactRequested() throws IOException {
    List<Range> ranges = takeRequested();
    database.requireOpen();
    flush();
    NavigableSet<byte[]> tableStarts = tableStarts();
    for (Range range : ranges) {
      for (Range step : steps(range, tableStarts)) {
        long began = System.nanoTime();
        compact(step);
        LockSupport.parkNanos(PAUSE_PER_WORK * (System.nanoTime() - began));
      }
    }
  }

  /** LevelDB skips a flush that it has put into one batch with a write of another thread. */
  private void flush() throws IOException {
    long log = newestLog();
    for (int flushes = 0; flushes < MAX_FLUSHES && newestLog() == log; flushes++) {
      database.makeTable();
    }
  }

  private long newestLog() throws IOException {
    return Manifest.logsIn(database.path()).lastKey();
  }

  private NavigableSet<byte[]> tableStarts() throws IOException {
    NavigableSet<byte[]> starts = new TreeSet<>(Arrays::compareUnsigned);
    for (Manifest.Table table : Manifest.read(Manifest.fileOf(database.path())).tables().values()) {
      // LevelDB appends the number of the write to a key.
      byte[] key = new byte[table.firstKey().remaining() - Long.BYTES];
      table.firstKey().get(0, key);
      starts.add(key);
    }
    return starts;
  }

  private static List<Range> steps(Range range, NavigableSet<byte[]> tableStarts) {
    List<Range> steps = new ArrayList<>();
    byte[] from = range.from;
    int tables = 0;
    for (byte[] start : tableStarts.subSet(range.from, false, range.to, false)) {
      if (++tables % TABLES_PER_STEP == 0) {
        steps.add(new Range(from, start));
        from = start;
      }
    }
    steps.add(new Range(from, range.to));
    return steps;
  }

  /**
   * LevelDB rewrites a table of the deepest level only if one above it overlaps it. A flushed write
   * buffer can go straight there, with its deleted entries. Two deletions of keys that do not exist
   * make a table that overlaps the whole step.
   */
  private void compact(Range step) {
    database.write(List.of(new Puts().delete(unusedAfter(step.from)).delete(unusedAfter(step.to))));
    database.compact(step.from, step.to);
  }

  private static byte[] unusedAfter(byte[] key) {
    UUID random = UUID.randomUUID();
    return ByteBuffer.allocate(key.length + 3 * Long.BYTES)
        .put(key)
        .putLong(0)
        .putLong(random.getMostSignificantBits())
        .putLong(random.getLeastSignificantBits())
        .array();
  }
}
