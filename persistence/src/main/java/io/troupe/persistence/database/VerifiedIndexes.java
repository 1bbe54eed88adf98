package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.engine.Leveldb;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the indexes of the tables that native LevelDB reads. LevelDB uses an index straight from
 * the mapped file, without its checksum. If the disk has altered it, keys read as absent or old, or
 * the process crashes.
 *
 * <p>An index is trusted for {@link #TRUSTED_FOR} after it was verified, and a new table until the
 * tables are listed again. Both are in the page cache for that long, where the disk cannot alter
 * them.
 *
 * <p>Nothing can stop a merge, which uses indexes in the same way. But LevelDB deletes no table
 * that an open iterator may need. So one iterator is always open, and each listing replaces it
 * after it has verified the {@link MergedTables}. If one of those is damaged, all further calls
 * fail.
 *
 * <p>Threads: any.
 */
final class VerifiedIndexes implements Leveldb {
  private static final Logger LOG = LoggerFactory.getLogger(VerifiedIndexes.class);

  static final Duration TRUSTED_FOR = Duration.ofMillis(100);

  /** A listing reads only the new entries of the manifest. */
  private static final Duration LISTING_PAUSE = Duration.ofSeconds(1);

  private final Leveldb db;
  private final Path directory;
  private final LiveManifest manifest;
  private final LongSupplier clock;

  /** The time at which each table was verified last; emptied by each listing. */
  private volatile Map<Long, Long> verifiedNanos = new ConcurrentHashMap<>();

  private final ReentrantLock listing = new ReentrantLock();
  private volatile TablesByKey tables = TablesByKey.NONE;
  private volatile long nextListingNanos;

  /** Keeps the tables of the last listing on the disk. Guarded by {@link #listing}. */
  private Entries holder;

  /** The merged tables that are not verified yet. Guarded by {@link #listing}. */
  private final Map<Long, Manifest.Table> merged = new TreeMap<>();

  private volatile @Nullable Path mergedDamaged;

  VerifiedIndexes(Leveldb db, Path directory, LongSupplier clock) {
    this.db = db;
    this.directory = directory;
    this.manifest = new LiveManifest(directory, /* notesMerges= */ true);
    this.holder = db.entries();
    this.clock = clock;
    this.nextListingNanos = clock.getAsLong();
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    tables().forEachWith(key, this::verify);
    return db.get(key);
  }

  @Override
  public Entries entries() {
    TablesByKey now = tables();
    return new VerifiedEntries(db.entries(), now);
  }

  /** Verifies the tables of all keys that it has passed, before it returns an entry. */
  private final class VerifiedEntries implements Entries {
    private final Entries entries;
    private final TablesByKey atCreation;
    private byte[] position = {};

    /** No further table is met before this key; null if none is. */
    private byte @Nullable [] nextTable = {};

    private long checkedNanos;

    VerifiedEntries(Entries entries, TablesByKey atCreation) {
      this.entries = entries;
      this.atCreation = atCreation;
    }

    @Override
    public void seek(byte[] key) {
      position = key;
      verifyUpTo(key);
      entries.seek(key);
    }

    @Override
    public Map.@Nullable Entry<byte[], byte[]> next() {
      Map.Entry<byte[], byte[]> entry = entries.next();
      if (entry == null) {
        atCreation.forEachBetween(position, null, VerifiedIndexes.this::verify);
        return null;
      }
      byte[] key = entry.getKey();
      boolean meetsTable = nextTable != null && Arrays.compareUnsigned(nextTable, key) <= 0;
      if (meetsTable || !isRecent(checkedNanos)) {
        verifyUpTo(key);
      }
      position = key;
      return entry;
    }

    private void verifyUpTo(byte[] key) {
      checkedNanos = clock.getAsLong();
      nextTable = atCreation.forEachBetween(position, key, VerifiedIndexes.this::verify);
    }

    @Override
    public void close() {
      entries.close();
    }
  }

  private void verify(TablesByKey.Table table) {
    Long last = verifiedNanos.get(table.number());
    if (last != null && isRecent(last)) {
      return;
    }
    long now = clock.getAsLong();
    Path file = Manifest.tableFile(directory, table.number());
    try {
      if (!TableFile.hasIntactIndex(file, table.bytes())) {
        throw JournalDamage.of(file, "is damaged");
      }
    } catch (NoSuchFileException merged) {
      LOG.trace("LevelDB has merged {} into other tables", file);
      requireNoLoss();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    verifiedNanos.put(table.number(), now);
  }

  private boolean isRecent(long nanos) {
    return clock.getAsLong() - nanos < TRUSTED_FOR.toNanos();
  }

  /** Others wait for a listing, as the tables that it finds may have been written long ago. */
  private TablesByKey tables() {
    if (clock.getAsLong() - nextListingNanos >= 0) {
      list(/* onlyIfDue= */ true);
    }
    TablesByKey now = tables;
    requireNoLoss();
    return now;
  }

  private void requireNoLoss() {
    Path damaged = mergedDamaged;
    if (damaged != null) {
      throw MergedTables.damageOf(damaged);
    }
  }

  private void list(boolean onlyIfDue) {
    listing.lock();
    try {
      long begin = clock.getAsLong();
      if (mergedDamaged == null && (!onlyIfDue || begin - nextListingNanos >= 0)) {
        list();
        nextListingNanos = begin + LISTING_PAUSE.toNanos();
      }
    } finally {
      listing.unlock();
    }
  }

  /** The new iterator is opened first, so the manifest names each merge whose tables it lacks. */
  private void list() {
    Entries unneeded = db.entries();
    try {
      TablesByKey now = manifest.byKey();
      verifyMerged();
      tables = now;
      verifiedNanos = new ConcurrentHashMap<>();
      Entries former = holder;
      holder = unneeded;
      unneeded = former;
    } catch (IOException | JournalException failed) { // LevelDB may be writing the manifest
      LOG.debug("The tables in {} could not be listed", directory, failed);
    } finally {
      unneeded.close();
    }
  }

  private void verifyMerged() throws IOException {
    merged.putAll(manifest.takeMerged());
    for (Map.Entry<Long, Manifest.Table> table : merged.entrySet()) {
      if (!MergedTables.isIntact(directory, table.getKey(), table.getValue())) {
        Path file = Manifest.tableFile(directory, table.getKey());
        mergedDamaged = file;
        MergedTables.keep(file);
      }
    }
    merged.clear();
  }

  @Override
  public void write(Consumer<Batch> changes) {
    tables(); // a write may begin a merge
    db.write(changes);
  }

  @Override
  public void compact(byte[] from, byte[] to) {
    list(/* onlyIfDue= */ false); // so that LevelDB now deletes the tables of earlier merges
    requireNoLoss();
    db.compact(from, to);
  }

  @Override
  public int writeBufferBytes() {
    return db.writeBufferBytes();
  }

  @Override
  public void close() {
    try {
      list(/* onlyIfDue= */ false);
    } finally {
      holder.close();
      db.close();
    }
  }
}
