package io.troupe.persistence.database;

import io.troupe.persistence.DiskGauge;
import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.FilePlace;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.engine.Leveldb;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An open LevelDB that can be closed while others use it. {@link #close} waits for those who are
 * reading or writing, and later calls fail. Native LevelDB alone would crash the JVM.
 *
 * <p>Readers see {@link #recent} entries as well, which LevelDB does not have yet.
 *
 * <p>Threads: any.
 */
public final class Database implements AutoCloseable {
  private static final byte[] BEHIND_ALL_KEYS = {-1};
  private static final byte[] BEFORE_ALL_KEYS = {};

  /** All calls wait while a reopening waits for those that are under way. */
  private static final long REOPEN_WAIT_MILLIS = 20;

  private final Path path;
  private final FilePlace place;
  private final Opener opener;
  private final DiskGauge gauge;
  private final LiveManifest manifest;
  private final WritePace pace;

  private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();

  private final RecentEntries recent = new RecentEntries();

  /** Guarded by {@link #use}; null once it is closed. */
  private @Nullable Leveldb db;

  private volatile boolean closed;

  /** Writers share it. Guards {@link #compactions}. */
  private final ReentrantReadWriteLock writing = new ReentrantReadWriteLock();

  private int compactions;

  /** Opens an engine on the files. */
  @FunctionalInterface
  public interface Opener {
    Leveldb open() throws IOException;
  }

  public Database(Path path, Opener opener) throws IOException {
    this.path = path;
    this.opener = opener;
    this.gauge = new DiskGauge(path);
    requireRoom();
    this.db = opener.open();
    try {
      this.place = FilePlace.of(path);
    } catch (IOException lost) {
      db.close();
      throw lost;
    }
    this.manifest = new LiveManifest(path);

    this.pace = new WritePace(db.writeBufferBytes(), manifest::levels, System::nanoTime);
  }

  public Path path() {
    return path;
  }

  /** Returns the entries that only a log has yet. There are none if nobody adds some. */
  public RecentEntries recent() {
    return recent;
  }

  /** Returns the value of a key, or null if there is none. */
  public byte @Nullable [] get(byte[] key) {
    return using(open -> reading(() -> get(open, key)));
  }

  private byte @Nullable [] get(Leveldb open, byte[] key) {
    try (RecentEntries.View now = recent.view()) {
      Cursor.Source newest = now.find(key);
      return newest == null ? open.get(key) : newest.value();
    }
  }

  /** Returns the value of a key if it is among the {@link #recent} entries, or else null. */
  public byte @Nullable [] getRecent(byte[] key) {
    return using(_ -> {
      try (RecentEntries.View now = recent.view()) {
        Cursor.Source newest = now.find(key);
        return newest == null ? null : reading(newest::value);
      }
    });
  }

  /**
   * Returns one of the numbers under a key, as {@link CheckedValue} has them; 0 if there is no
   * value.
   */
  public long number(byte[] key, int place) {
    return CheckedValue.number(key, get(key), place);
  }

  /** Takes the entries of a scan, in the order of their keys as unsigned bytes. */
  @FunctionalInterface
  public interface Visitor {
    /** Returns whether to go on with the next entry. */
    boolean visit(byte[] key, byte[] value);
  }

  /**
   * Passes the entries from a key on to the visitor, until it has enough.
   *
   * @throws JournalException.Unavailable as soon as the database is being closed
   */
  public void scan(byte[] from, Visitor visitor) {
    iterate(cursor -> {
      scan(cursor, from, visitor);
      return true;
    });
  }

  private void scan(Cursor cursor, byte[] from, Visitor visitor) {
    cursor.seek(from);
    boolean goesOn = true;
    while (goesOn && cursor.hasNext()) {
      requireOpen();
      Map.Entry<byte[], byte[]> entry = cursor.next();
      goesOn = visitor.visit(entry.getKey(), entry.getValue());
    }
  }

  /** Does the same with the entries that LevelDB has, whatever the log says of their keys. */
  public void scanStored(byte[] from, Visitor visitor) {
    using(open -> {
      try (Leveldb.Entries stored = reading(open::entries)) {
        scan(new Cursor(List.of(new Cursor.Stored(stored)), this), from, visitor);
        return true;
      }
    });
  }

  /** Runs the body with a cursor, which the body must not keep. */
  public <T> T iterate(Function<Cursor, T> body) {
    return using(open -> {
      // LevelDB may get recent entries at any time. So it is looked at after them.
      try (RecentEntries.View now = recent.view();
          Leveldb.Entries stored = reading(open::entries)) {
        List<Cursor.Source> sources = now.sources();
        sources.add(new Cursor.Stored(stored));
        return body.apply(new Cursor(sources, this));
      }
    });
  }

  /**
   * Writes changes all at once, without a sync. If a compaction meets a damaged table, later writes
   * fail.
   */
  public void write(List<Puts> changes) {
    try {
      requireRoom();
    } catch (IOException full) {
      throw new JournalException.Unavailable(path + " cannot be written: " + full.getMessage());
    }
    using(open -> {
      writing.readLock().lock();
      try {
        open.write(batch -> fill(batch, changes));
      } catch (RuntimeException e) {
        String culprit = EngineErrors.isOfDisk(e) ? "" : culprit();
        if (culprit.isEmpty()) {
          throw e;
        }
        throw JournalDamage.in(path, "cannot be written (" + e.getMessage() + ")" + culprit);
      } finally {
        writing.readLock().unlock();
      }
      return true;
    });
    pace.written(changes.stream().mapToLong(Puts::bytes).sum());
  }

  /** Native LevelDB writes through mapped memory, so a full disk would end the process. */
  private void requireRoom() throws IOException {
    DiskSpace disk = gauge.now();
    if (disk.freeBytes() < disk.lastBytes()) {
      throw new IOException(
          "its disk has less than " + DiskSpace.inMib(disk.lastBytes()) + " free");
    }
  }

  /** Returns whether the disk has room for the flush and the merge that a write may cause. */
  public boolean hasRoomToMerge() {
    DiskSpace disk = gauge.now();
    return disk.freeBytes() >= disk.floorBytes();
  }

  /** Returns how long a writer should pause, so that LevelDB need not stop all writers later. */
  public Duration writePause() {
    return pace.pause();
  }

  private void fill(Leveldb.Batch batch, List<Puts> changes) {
    changes.forEach(each -> each.addTo(batch));
    if (compactions > 0) {
      batch.delete(BEFORE_ALL_KEYS);
    }
  }

  /** Has LevelDB make a table of what is only in its own log yet. */
  public void makeTable() {
    using(open -> {
      // It does so before it merges tables in a range of keys, of which there are none here.
      open.compact(BEHIND_ALL_KEYS, BEHIND_ALL_KEYS);
      return true;
    });
  }

  /**
   * Merges the tables that have keys in a range, and returns when that is done.
   *
   * <p>LevelDB may put a table that it flushes meanwhile into a gap between the tables that it
   * merges. The result would overlap that table in the same level, which breaks the database. So
   * each write meanwhile deletes the least of all keys, too: its table then fits into no gap.
   */
  void compact(byte[] from, byte[] to) {
    countCompactions(1);
    try {
      using(open -> {
        open.compact(from, to);
        return true;
      });
    } finally {
      countCompactions(-1);
    }
  }

  private void countCompactions(int change) {
    writing.writeLock().lock();
    try {
      compactions += change;
    } finally {
      writing.writeLock().unlock();
    }
  }

  /**
   * Returns a number such that all earlier logs are in tables. LevelDB deletes a log when its table
   * is synced, but a clean-up job may delete it sooner.
   *
   * @param oldestFile the number of the oldest log in the directory
   */
  public long oldestNeededLog(long oldestFile) {
    return Math.min(oldestFile, manifest.oldestLog().orElse(oldestFile));
  }

  /** Returns the tables by their numbers. */
  Map<Long, Manifest.Table> tables() throws IOException {
    return manifest.tables();
  }

  /** Fails if {@link #close} has begun. */
  public void requireOpen() {
    if (closed) {
      throw new JournalException.Unavailable("journal database " + path + " is closed");
    }
  }

  @Override
  public void close() {
    closed = true;
    use.writeLock().lock();
    try {

      recent.close();
      boolean wasOpen = db != null; // otherwise the files may be another opening's by now
      closeEngine();
      DiskSpace disk = DiskSpace.of(path);
      if (wasOpen && disk.freeBytes() < disk.floorBytes()) {
        UnusedTables.delete(place);
      }
    } finally {
      use.writeLock().unlock();
    }
  }

  private void closeEngine() {
    Leveldb open = db;
    db = null;
    if (open != null) {
      open.close();
    }
  }

  /** Work on the files while no engine has them open. */
  @FunctionalInterface
  interface FileWork {
    void run() throws IOException;
  }

  /**
   * Closes the engine and opens it again, while all other calls wait. Nothing is lost, as it reads
   * its own log. If this throws, the database is closed.
   *
   * @return false, and does nothing, while a scan is under way
   */
  boolean tryReopen(FileWork between) throws IOException, InterruptedException {
    if (!use.writeLock().tryLock(REOPEN_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
      return false;
    }
    try {
      requireOpen();
      closeEngine();
      between.run();
      db = opener.open();
      return true;
    } finally {
      if (db == null) {
        closed = true;
      }
      use.writeLock().unlock();
    }
  }

  /** Reads, and reports any exception of the two engines as damage, unless the disk has failed. */
  <T extends @Nullable Object> T reading(Supplier<T> read) {
    try {
      return read.get();
    } catch (JournalException e) {
      throw e;
    } catch (RuntimeException e) {
      String culprit = culprit();
      if (culprit.isEmpty() && EngineErrors.isOfDisk(e)) {
        throw new JournalException.Unavailable(path + " cannot be read now (" + e + ")", e);
      }
      throw JournalDamage.in(path, "cannot be read (" + e + ")" + culprit);
    }
  }

  private String culprit() {
    try {
      return TableFile.firstDamaged(path).map(table -> ": " + table + " is damaged").orElse("");
    } catch (IOException | JournalException e) {
      return "";
    }
  }

  private <T extends @Nullable Object> T using(Function<Leveldb, T> body) {
    use.readLock().lock();
    try {
      requireOpen();
      return body.apply(Objects.requireNonNull(db));
    } finally {
      use.readLock().unlock();
    }
  }
}
