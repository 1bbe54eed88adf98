package io.troupe.persistence.database;

import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.database.KeyRanges.Range;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Has LevelDB rewrite the tables of some keys, in steps, for a fifth of the time at most. A
 * database has one, and so one such compaction at a time. Blocks.
 */
final class RangeCompaction {
  private static final int PAUSE_PER_WORK = 4;

  /** Tables have about 2 MB. Closing the database waits for the step that is under way. */
  private static final int TABLES_PER_STEP = 16;

  private static final long ROOM_PER_TABLE = 6 << 20;
  private static final int MAX_FLUSHES = 20;

  private final Database database;

  RangeCompaction(Database database) {
    this.database = database;
  }

  /**
   * Compacts the ranges.
   *
   * @param mayBeginStep says which keys may divide steps. Such a key is written to tables again
   */
  synchronized void run(List<Range> ranges, Predicate<byte[]> mayBeginStep) throws IOException {
    database.requireOpen();
    flush();
    NavigableSet<byte[]> tableStarts = tableStarts(mayBeginStep);
    for (Range range : ranges) {
      for (Range step : steps(range, tableStarts)) {
        long began = System.nanoTime();
        compact(step);
        LockSupport.parkNanos(PAUSE_PER_WORK * (System.nanoTime() - began));
      }
    }
    flush(); // LevelDB deletes the tables of the last step, which were kept to be verified
  }

  /** LevelDB skips a flush that it has put into one batch with a write of another thread. */
  void flush() throws IOException {
    long log = newestLog();
    for (int flushes = 0; flushes < MAX_FLUSHES && newestLog() == log; flushes++) {
      database.makeTable();
    }
  }

  /** Returns 0 if another program has deleted the log. */
  private long newestLog() throws IOException {
    return Manifest.logsIn(database.path()).keySet().stream().reduce(0L, Math::max);
  }

  private NavigableSet<byte[]> tableStarts(Predicate<byte[]> mayBeginStep) throws IOException {
    NavigableSet<byte[]> starts = new TreeSet<>(Arrays::compareUnsigned);
    for (Manifest.Table table : database.tables().values()) {
      byte[] key = Manifest.Table.asWritten(table.firstKey());
      if (mayBeginStep.test(key)) {
        starts.add(key);
      }
    }
    return starts;
  }

  /** A step has old and new tables of several levels, and must keep the disk above its floor. */
  private long tablesPerStep() {
    DiskSpace disk = DiskSpace.of(database.path());
    long fitting = (disk.freeBytes() - disk.floorBytes()) / ROOM_PER_TABLE;
    return disk.totalBytes() == 0
        ? TABLES_PER_STEP
        : Math.max(1, Math.min(TABLES_PER_STEP, fitting));
  }

  private List<Range> steps(Range range, NavigableSet<byte[]> tableStarts) {
    List<Range> steps = new ArrayList<>();
    byte[] from = range.from;
    int tables = 0;
    long tablesPerStep = tablesPerStep();
    for (byte[] start : tableStarts.subSet(range.from, false, range.to, false)) {
      if (++tables % tablesPerStep == 0) {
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
