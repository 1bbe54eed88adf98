package io.troupe.persistence.state;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.LogFile;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * An open RocksDB that can be closed while others use it. All native calls go through {@link
 * #call}: {@link #close} waits for the calls under way, and later calls fail. RocksDB alone would
 * crash the JVM.
 *
 * <p>Threads: any.
 */
final class Handle implements AutoCloseable {
  enum Mode {
    CREATE,
    WRITE,
    /** Changes no file, takes no lock, and opens although tables are damaged or missing. */
    READ,
    /** The same for files that may be an earlier release's, and then have only the rows. */
    READ_ANY;

    boolean isReading() {
      return this == READ || this == READ_ANY;
    }
  }

  /** Code that uses RocksDB, and closes its iterators before it returns. */
  @FunctionalInterface
  interface Call<T extends @Nullable Object> {
    T on(RocksDB db) throws RocksDBException;
  }

  /** A {@link Call} without a result. */
  @FunctionalInterface
  interface Action {
    void on(RocksDB db) throws RocksDBException;
  }

  private final Path files;
  private final NativeOptions options;
  private final RocksDB db;

  /** In the order of {@link Family}. */
  private final List<ColumnFamilyHandle> families;

  private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();
  private final Set<Snapshot> snapshots = new HashSet<>();
  private volatile boolean isClosed;

  private Handle(Path files, NativeOptions options, RocksDB db, List<ColumnFamilyHandle> families) {
    this.files = files;
    this.options = options;
    this.db = db;
    this.families = List.copyOf(families);
  }

  static Handle open(Path files, StateOptions state, Mode mode) throws IOException {
    NativeLibrary.load(files);
    if (mode != Mode.CREATE) {
      requireWholeManifest(files);
    }
    NativeOptions owned = new NativeOptions(files, state);
    DBOptions options =
        owned
            .ofDatabase()
            .setCreateIfMissing(mode == Mode.CREATE)
            .setCreateMissingColumnFamilies(mode == Mode.CREATE)
            .setParanoidChecks(!mode.isReading());
    String path = files.toString();
    try {
      boolean hasOnlyRows =
          mode == Mode.READ_ANY
              && RocksDB.listColumnFamilies(owned.ofTables(Family.ROWS), path).size() < 2;
      List<ColumnFamilyDescriptor> named =
          Stream.of(Family.values())
              .filter(family -> family == Family.ROWS || !hasOnlyRows)
              .map(family -> new ColumnFamilyDescriptor(family.storedName(), owned.of(family)))
              .toList();
      List<ColumnFamilyHandle> families = new ArrayList<>();
      RocksDB db =
          mode.isReading()
              ? RocksDB.openReadOnly(options, path, named, families)
              : RocksDB.open(options, path, named, families);
      return new Handle(files, owned, db, families);
    } catch (RocksDBException e) {
      owned.close();
      JournalException failure = Failures.of(files, e);
      if (failure instanceof JournalException.Damaged) {
        throw failure;
      }
      throw new IOException(
          "RocksDB cannot open " + files + " (" + e.getMessage() + "); check the disk", e);
    }
  }

  /**
   * RocksDB takes an altered length in the manifest for an unfinished write, and deletes the tables
   * that are named behind it. After other alterations its opening never ends. Its manifest has the
   * same frames as LevelDB's.
   */
  private static void requireWholeManifest(Path files) throws IOException {
    Path manifest = Manifest.fileOf(files);
    LogFile.Scan scan = LogFile.scan(manifest, LogFile.UNNUMBERED, (record, begin, end) -> {});
    if (scan.goodEnd() != Files.size(manifest)) {
      throw JournalDamage.of(manifest, "is damaged");
    }
  }

  Path files() {
    return files;
  }

  /** Returns the limit of merges. Use it only within a {@link #call}. */
  MergeRoom room() {
    return options.room();
  }

  /** Returns the options. Use them only within a {@link #call}. */
  NativeOptions options() {
    return options;
  }

  /** Returns RocksDB's handle of a family. Use it only within a {@link #call}. */
  ColumnFamilyHandle family(Family family) {
    return families.get(placeOf(family));
  }

  private static int placeOf(Family family) {
    return family == Family.ROWS ? 0 : 1;
  }

  /** Returns that of the family which has a key. */
  ColumnFamilyHandle familyOf(byte[] key) {
    return family(Family.of(key));
  }

  /** Returns those of the family which has a key, and of the later families. */
  List<ColumnFamilyHandle> familiesFrom(byte[] key) {
    return families.subList(placeOf(Family.of(key)), families.size());
  }

  /** Returns those of all families. */
  List<ColumnFamilyHandle> families() {
    return families;
  }

  <T extends @Nullable Object> T call(Call<T> call) {
    use.readLock().lock();
    try {
      requireOpen();
      return call.on(db);
    } catch (RocksDBException e) {
      throw Failures.of(files, e);
    } finally {
      use.readLock().unlock();
    }
  }

  void run(Action action) {
    call(open -> {
      action.on(open);
      return true;
    });
  }

  /** Returns a snapshot that lasts until {@link #release} or {@link #close}. */
  Snapshot newSnapshot() {
    return call(open -> {
      synchronized (snapshots) {
        Snapshot snapshot = open.getSnapshot();
        snapshots.add(snapshot);
        return snapshot;
      }
    });
  }

  /** Returns the snapshots that were not released yet. */
  Set<Snapshot> snapshots() {
    synchronized (snapshots) {
      return Set.copyOf(snapshots);
    }
  }

  void release(Snapshot snapshot) {
    use.readLock().lock();
    try {
      synchronized (snapshots) {
        if (snapshots.remove(snapshot)) {
          db.releaseSnapshot(snapshot);
        }
      }
    } finally {
      use.readLock().unlock();
    }
  }

  /** Waits between two looks at work in the background. Fails if the database is being closed. */
  void pause(Duration time) {
    LockSupport.parkNanos(time.toNanos());
    requireOpen();
    if (Thread.currentThread().isInterrupted()) {
      throw new JournalException.Unavailable("interrupted while waiting for " + files);
    }
  }

  void requireOpen() {
    if (isClosed) {
      throw new JournalException.Unavailable("database " + files + " is closed");
    }
  }

  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    db.cancelAllBackgroundWork(/* wait= */ false); // ends the calls that wait for a compaction
    use.writeLock().lock();
    try (options) {
      snapshots().forEach(this::release);
      db.close(); // and the handles of the families
    } finally {
      use.writeLock().unlock();
    }
  }
}
