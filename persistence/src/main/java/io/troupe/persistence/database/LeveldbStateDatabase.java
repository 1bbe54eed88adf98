package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantLock;

/** A {@link StateDatabase} on LevelDB. Every value is stored with a checksum. */
final class LeveldbStateDatabase implements StateDatabase {
  /** A replica that meets damage still leads while the file is looked for. */
  private static final long MAX_SEARCHED_BYTES = 32 << 20;

  private final Runnable onClose;
  private final Database database;
  private final Compactor compactor;
  private final Scrub scrub;
  private final TableScan tableScan;
  private final DurableMarks marks;
  private final DatabaseFiles files;
  private final ReentrantLock replacing = new ReentrantLock(/* fair= */ true);

  LeveldbStateDatabase(Database database, Path cuts, Runnable onClose) {
    this.onClose = onClose;
    this.database = database;
    RangeCompaction compaction = new RangeCompaction(database);
    this.compactor = new Compactor(database.path(), ranges -> compaction.run(ranges, key -> true));
    this.scrub = new Scrub(database, compaction, cuts);
    database.searchAtMost(MAX_SEARCHED_BYTES);
    this.files = new DatabaseFiles(database.path(), database.manifest());
    this.tableScan = new TableScan(database);
    this.marks = new DurableMarks(database, System::nanoTime);
  }

  @Override
  public void write(Changes changes) {
    Puts puts = new Puts();
    changes.forEach((key, value) ->
        value.ifPresentOrElse(
            bytes -> puts.put(key, CheckedValue.seal(key, CheckedValue.head(0, 0), bytes)),
            () -> puts.delete(key)));
    try {
      database.write(List.of(puts));
    } catch (JournalException e) {
      throw e;
    } catch (RuntimeException e) {
      String what = "cannot be written (" + e + ")";
      throw EngineErrors.isCorruption(e)
          ? JournalDamage.in(database.path(), what)
          : new JournalException.Unavailable(database.path() + " " + what, e);
    }
  }

  /** One at a time: a table of only one range overlaps few others, and sinks without a merge. */
  @Override
  public void replace(byte[] from, byte[] to, SortedEntries entries) throws IOException {
    replacing.lock();
    try {
      RangeReplacement.run(this, from, to, entries);
    } finally {
      replacing.unlock();
    }
  }

  @Override
  public Duration writePause() {
    return database.writePause();
  }

  @Override
  public long compactionDebtBytes() {
    return database.compactionDebtBytes();
  }

  @Override
  public void compact(byte[] from, byte[] to) {
    compactor.request(from, to);
  }

  @Override
  public CompletionStage<Void> scrub(List<byte[]> prefixes) {
    return Scrub.inBackground(() -> scrub.run(prefixes));
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    return database.manifest().bytesBetween(from, to);
  }

  @Override
  public Optional<ByteBuffer> get(byte[] key) {
    return Optional.ofNullable(database.get(key)).map(value -> verified(key, value));
  }

  @Override
  public void scan(byte[] from, Visitor visitor) {
    database.scan(from, verifying(visitor));
  }

  @Override
  public Frozen freeze() {
    return new LeveldbFrozen(database.freeze());
  }

  private final class LeveldbFrozen implements Frozen {
    private final Database.Frozen entries;

    private LeveldbFrozen(Database.Frozen entries) {
      this.entries = entries;
    }

    @Override
    public void scan(byte[] from, Visitor visitor) {
      entries.scan(from, verifying(visitor));
    }

    @Override
    public void close() {
      entries.close();
    }
  }

  @Override
  public long verifyNext() throws IOException {
    return tableScan.next();
  }

  @Override
  public Optional<Path> missingFile() throws IOException {
    return files.missing();
  }

  @Override
  public long mark() throws IOException {
    return marks.mark();
  }

  @Override
  public boolean isDurable(long mark) throws IOException {
    return marks.isDurable(mark);
  }

  @Override
  public void close() {
    try {
      database.close();
    } finally {
      onClose.run();
    }
  }

  private Database.Visitor verifying(Visitor visitor) {
    return (key, value) -> visitor.visit(key, verified(key, value));
  }

  private ByteBuffer verified(byte[] key, byte[] value) {
    return CheckedValue.openIn(database.path(), key, value);
  }
}
