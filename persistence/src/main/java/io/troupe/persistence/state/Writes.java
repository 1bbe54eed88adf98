package io.troupe.persistence.state;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.StateDatabase.Changes;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Writes without RocksDB's log, and tells which changes are in tables and so survive a crash. A
 * mark counts the changes. RocksDB's sequence number would not do: an ingestion raises that, too.
 *
 * <p>The families are flushed together, so the tables have all changes up to some moment.
 *
 * <p>Nothing here waits inside RocksDB for a flush: on a full disk that wait would not end.
 *
 * <p>Threads: any.
 */
final class Writes {
  private static final long WAIT_FOR_TABLE_NANOS = Duration.ofSeconds(5).toNanos();
  private static final Duration PAUSE = Duration.ofMillis(2);

  private static final WriteOptions AT_ONCE =
      new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
  private static final WriteOptions PACED = new WriteOptions().setDisableWAL(true);
  private static final FlushOptions IN_BACKGROUND =
      new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true);

  private final Handle handle;

  /** Held for each write, so that the changes are counted in RocksDB's order. */
  private final Object counting = new Object();

  private final AtomicLong written = new AtomicLong();

  /** The mark for which somebody has waited longest, and since when. */
  private long awaitedMark;

  private long awaitedSinceNanos;

  /** The newest mark that gets its flush at once. */
  private final AtomicLong hurriedMark = new AtomicLong();

  Writes(Handle handle) {
    this.handle = handle;
  }

  void write(Changes changes) {
    try (WriteBatch batch = new WriteBatch()) {
      handle.run(_ ->
          changes.forEach(
              (key, value) -> add(batch, key, value.isEmpty() ? null : seal(key, value.get()))));
      write(batch);
    }
  }

  /** Returns a value as it is stored. */
  static byte[] seal(byte[] key, byte[] value) {
    return CheckedValue.seal(key, CheckedValue.head(0, 0), value);
  }

  /**
   * Writes also stop while both buffers are full, which the flush ends without a merge. So a write
   * fails only if it is stopped again after a look that has found no flush.
   */
  private void write(WriteBatch batch) {
    boolean needsMerge = false;
    while (!handle.call(db -> tryWrite(db, batch))) {
      boolean neededMerge = needsMerge;
      needsMerge = !handle.call(Writes::isFlushing);
      if (neededMerge && needsMerge && isWaitingForRoom()) {
        throw new JournalException.Unavailable(
            "RocksDB takes no writes until " + handle.files() + " has room to merge its tables");
      }
      handle.pause(PAUSE);
    }
  }

  private static boolean isFlushing(RocksDB db) throws RocksDBException {
    return db.getAggregatedLongProperty("rocksdb.num-immutable-mem-table") > 0;
  }

  /** Deletes all entries of a family from a key on and before another, by one change. */
  void deleteRange(byte[] from, byte[] to) {
    try (WriteBatch batch = new WriteBatch()) {
      handle.run(_ -> batch.deleteRange(handle.familyOf(from), from, to));
      write(batch);
    }
  }

  /** Call it within a call of the handle. */
  private void add(WriteBatch batch, byte[] key, byte @Nullable [] value) {
    try {
      if (value == null) {
        batch.delete(handle.familyOf(key), key);
      } else {
        batch.put(handle.familyOf(key), key, value);
      }
    } catch (RocksDBException e) {
      throw Failures.of(handle.files(), e);
    }
  }

  /**
   * Lets RocksDB delay a write while compactions are behind. Returns false if it has stopped all
   * writes.
   */
  private boolean tryWrite(RocksDB db, WriteBatch batch) throws RocksDBException {
    handle.room().update();
    synchronized (counting) {
      try {
        db.write(AT_ONCE, batch);
      } catch (RocksDBException e) {
        if (!Failures.has(e, Status.Code.Incomplete)) {
          throw e;
        } else if (db.getLongProperty("rocksdb.is-write-stopped") != 0) {
          return false;
        }
        db.write(PACED, batch);
      }
      written.addAndGet(batch.count());
    }
    return true;
  }

  long mark() {
    handle.requireOpen();
    return written.get();
  }

  /** Whoever waits may refuse all changes meanwhile, so a buffer that does not fill is flushed. */
  boolean isDurable(long mark) {
    long flushed = flushedMark();
    if (mark > flushed) {
      requireWorking();
      if (hurriedMark.get() > flushed || hasWaitedLong(mark, flushed)) {
        beginFlush();
      }
    }
    return mark <= flushed;
  }

  /** See {@code StateDatabase#hurry}. */
  void hurry(long mark) {
    hurriedMark.accumulateAndGet(mark, Math::max);
    var _ = isDurable(mark);
  }

  private synchronized boolean hasWaitedLong(long mark, long flushed) {
    if (awaitedMark <= flushed) {
      awaitedMark = mark;
      awaitedSinceNanos = System.nanoTime();
    }
    return System.nanoTime() - awaitedSinceNanos >= WAIT_FOR_TABLE_NANOS;
  }

  /** Returns when all earlier changes are durable. */
  void flush() {
    long mark = mark();
    while (flushedMark() < mark) {
      requireWorking();
      beginFlush();
      handle.pause(PAUSE);
    }
  }

  /**
   * Returns when RocksDB has a new manifest. The change for that deletes the key that nobody may
   * use.
   */
  void renewManifest() {
    try (WriteBatch batch = new WriteBatch()) {
      handle.run(_ -> add(batch, new byte[0], null));
      write(batch);
    }
    flush();
  }

  /**
   * Does nothing during another flush, or while writes are held back: one more table would stop
   * them.
   */
  private void beginFlush() {
    handle.run(db -> {
      if (!isFlushing(db)
          && db.getLongProperty("rocksdb.actual-delayed-write-rate") == 0
          && db.getLongProperty("rocksdb.is-write-stopped") == 0) {
        db.flush(IN_BACKGROUND, handle.families());
      }
    });
  }

  /**
   * Each change is one entry of a write buffer until its table and the manifest are synced. In this
   * order of reading, a concurrent write or change of buffers can only lower the result.
   */
  private long flushedMark() {
    return handle.call(db ->
        written.get()
            - db.getAggregatedLongProperty("rocksdb.num-entries-active-mem-table")
            - db.getAggregatedLongProperty("rocksdb.num-entries-imm-mem-tables"));
  }

  /** Returns whether a merge is put off for lack of room. Fails as {@link #requireWorking} does. */
  boolean isWaitingForRoom() {
    long errors = requireWorking();
    return handle.call(db -> handle.room().isAwaited(errors));
  }

  /**
   * Fails if an error of a flush or a merge has stopped RocksDB, which an empty write shows. A
   * merge that lacks room counts as an error, too, but RocksDB goes on and repeats it.
   *
   * @return the number of such errors so far
   */
  private long requireWorking() {
    return handle.call(db -> {
      handle.room().update();
      long errors = db.getLongProperty("rocksdb.background-errors");
      if (errors > 0) {
        try (WriteBatch nothing = new WriteBatch()) {
          db.write(AT_ONCE, nothing);
        } catch (RocksDBException e) {
          if (!Failures.has(e, Status.Code.Incomplete)) { // which only says that writes wait
            throw e;
          }
        }
      }
      return errors;
    });
  }
}
