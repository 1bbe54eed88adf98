package io.troupe.persistence.state;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.DatabaseFiles;
import io.troupe.persistence.database.KeyRanges.Range;
import io.troupe.persistence.database.Scrub;
import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import io.troupe.persistence.database.TableRound;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link StateDatabase} on RocksDB, in the two column families of {@link Family}. */
final class RocksdbStateDatabase implements StateDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(RocksdbStateDatabase.class);
  private static final ReadOptions NEWEST = new ReadOptions();

  private final Handle handle;
  private final Runnable onClose;
  private final Writes writes;
  private final Scans scans;
  private final Cleanup cleanup;
  private final Compactor compactor;
  private final Tables tables;
  private final TableRound<Path> round;

  RocksdbStateDatabase(Handle handle, Runnable onClose) {
    this.handle = handle;
    this.onClose = onClose;
    this.writes = new Writes(handle);
    this.scans = new Scans(handle);
    this.cleanup = new Cleanup(handle, writes);
    this.compactor = new Compactor(handle.files(), cleanup::freeSpace);
    this.tables = new Tables(handle);
    this.round = new TableRound<>(new Tables(handle)::liveFiles, Files::notExists);
    LOG.info("Opened RocksDB {}, version {}", handle.files(), RocksDB.rocksdbVersion());
  }

  @Override
  public void write(Changes changes) {
    writes.write(changes);
    NativeHeap.notePassed(changes.bytes());
  }

  /** An ingested table is durable at once, so all earlier changes are flushed first. */
  @Override
  public void replace(byte[] from, byte[] to, SortedEntries entries) throws IOException {
    for (Family family : Family.values()) {
      family.partOf(new Range(from, to)).filter(this::hasEntries).ifPresent(this::delete);
    }
    writes.flush();
    Ingestion.run(
        handle,
        table ->
            entries
                .within(from, to)
                .forEach((key, value) -> table.accept(key, Writes.seal(key, value))));
  }

  private boolean hasEntries(Range range) {
    boolean[] found = {false};
    try (Slice end = new Slice(range.to);
        ReadOptions reading = new ReadOptions().setIterateUpperBound(end)) {
      scans.scan(
          reading,
          range.from,
          (_, _) -> {
            found[0] = true;
            return false;
          });
    }
    return found[0];
  }

  private void delete(Range range) {
    writes.deleteRange(range.from, range.to);
    cleanup.clear(range);
  }

  @Override
  public long compactionDebtBytes() {
    try {
      return handle.call(
          db -> db.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes"));
    } catch (JournalException.Unavailable closed) {
      return 0;
    }
  }

  @Override
  public boolean isWaitingForRoom() {
    try {
      return writes.isWaitingForRoom();
    } catch (JournalException failed) { // the next write meets it, too
      return false;
    }
  }

  @Override
  public void compact(byte[] from, byte[] to) {
    compactor.request(from, to);
  }

  @Override
  public CompletionStage<Void> scrub(List<byte[]> prefixes) {
    return Scrub.inBackground(() -> cleanup.scrub(prefixes));
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    return cleanup.bytesIn(new Range(from, to));
  }

  @Override
  public Optional<ByteBuffer> get(byte[] key) {
    return get(NEWEST, key);
  }

  private Optional<ByteBuffer> get(ReadOptions reading, byte[] key) {
    return handle
        .call(db -> Optional.ofNullable(db.get(handle.familyOf(key), reading, key)))
        .map(value -> open(key, value));
  }

  private ByteBuffer open(byte[] key, byte[] stored) {
    NativeHeap.notePassed(stored.length);
    return CheckedValue.openIn(handle.files(), key, stored);
  }

  @Override
  public void scan(byte[] from, Visitor visitor) {
    scans.scan(NEWEST, from, verifying(visitor));
  }

  @Override
  public void scan(byte[] from, byte[] prefix, Visitor visitor) {
    scans.scanWithin(from, prefix, verifying(visitor));
  }

  @Override
  public void seekEach(byte[] first, Seeker seeker) {
    scans.seekEach(NEWEST, first, verifyingSeeks(seeker));
  }

  private BiFunction<byte[], byte[], Optional<byte[]>> verifyingSeeks(Seeker seeker) {
    return (key, value) -> seeker.visit(key, open(key, value));
  }

  private BiPredicate<byte[], byte[]> verifying(Visitor visitor) {
    return (key, value) -> visitor.visit(key, open(key, value));
  }

  @Override
  public Frozen freeze() {
    return new FrozenSnapshot(handle.newSnapshot());
  }

  /** Keeps no iterator between two scans, as an iterator holds old write buffers in memory. */
  private final class FrozenSnapshot implements Frozen {
    private final Snapshot snapshot;
    private final ReadOptions reading;
    private boolean isClosed;

    private FrozenSnapshot(Snapshot snapshot) {
      this.snapshot = snapshot;
      this.reading = new ReadOptions().setSnapshot(snapshot);
    }

    @Override
    public synchronized Optional<ByteBuffer> get(byte[] key) {
      requireOpen();
      return RocksdbStateDatabase.this.get(readingFrom(key), key);
    }

    @Override
    public synchronized void scan(byte[] from, Visitor visitor) {
      requireOpen();
      scans.scan(readingFrom(from), from, verifying(visitor));
    }

    @Override
    public synchronized void seekEach(byte[] first, Seeker seeker) {
      requireOpen();
      scans.seekEach(readingFrom(first), first, verifyingSeeks(seeker));
    }

    /** Events are read once, and must not push what callers need out of the cache. */
    private ReadOptions readingFrom(byte[] key) {
      return reading.setFillCache(Family.of(key) == Family.ROWS);
    }

    private void requireOpen() {
      handle.requireOpen();
      if (isClosed) {
        throw new IllegalStateException("this snapshot of the database is closed");
      }
    }

    @Override
    public synchronized void close() {
      isClosed = true;
      reading.close();
      handle.release(snapshot);
    }
  }

  @Override
  public long verifyNext() throws IOException {
    return tables.verifyNext();
  }

  @Override
  public Optional<Path> missingFile() throws IOException {
    Optional<Path> manifest = DatabaseFiles.missingManifest(handle.files());
    return manifest.isPresent() ? manifest : round.missing();
  }

  @Override
  public long mark() {
    return writes.mark();
  }

  @Override
  public boolean isDurable(long mark) {
    return writes.isDurable(mark);
  }

  @Override
  public void hurry(long mark) {
    writes.hurry(mark);
  }

  @Override
  public void close() {
    try {
      handle.close();
    } finally {
      onClose.run();
    }
  }
}
