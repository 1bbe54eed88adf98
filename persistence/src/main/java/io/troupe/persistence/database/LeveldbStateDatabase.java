package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.CorruptFileException;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link StateDatabase} on LevelDB. Every value is stored with a checksum. */
final class LeveldbStateDatabase implements StateDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(LeveldbStateDatabase.class);
  private static final Map<String, String> OWNER = Map.of("holds", "replicated state in LevelDB");

  /** A replica that meets damage still leads while the file is looked for. */
  private static final long MAX_SEARCHED_BYTES = 32 << 20;

  private static final String MARKER = "store";
  private static final String FILES = "db";
  private static final String CUT = "cut";
  private static final String FORMAT = "state-format=2\n";

  private final DataDirectory directory;
  private final Database database;
  private final Compactor compactor;
  private final Scrub scrub;
  private final TableScan tableScan;
  private final DurableMarks marks;

  private LeveldbStateDatabase(DataDirectory directory, Database database) {
    this.directory = directory;
    this.database = database;
    RangeCompaction compaction = new RangeCompaction(database);
    this.compactor = new Compactor(database, compaction);
    this.scrub = new Scrub(database, compaction, directory.resolve(CUT));
    database.searchAtMost(MAX_SEARCHED_BYTES);
    this.tableScan = new TableScan(database);
    this.marks = new DurableMarks(database, System::nanoTime);
  }

  /** See {@link StateDatabase#open}. */
  static StateDatabase open(Path path, boolean useNative, int writeBufferBytes) throws IOException {
    DataDirectory directory = DataDirectory.openToFill(path, OWNER);
    try {
      return open(directory, useNative, writeBufferBytes);
    } catch (Throwable e) {
      directory.close();
      if (e instanceof CorruptFileException
          || (e instanceof IOException && EngineErrors.isCorruption(e))) {
        throw JournalDamage.in(path, "cannot be opened (" + e.getMessage() + ")");
      }
      throw e;
    }
  }

  /**
   * See {@link StateDatabase#setAside}. After a crash between its two steps the files are missing,
   * which is damage, and leads here again.
   */
  static void setAside(Path path, String name) throws IOException {
    try (DataDirectory directory = DataDirectory.openToFill(path, OWNER)) {
      if (!directory.isNew() && Files.exists(directory.resolve(FILES))) {
        Files.move(directory.resolve(FILES), directory.resolve(name));
      }
      Directories.sync(directory.path());
      directory.emptied();
    }
  }

  /** See {@link StateDatabase#verify}. */
  static boolean verify(Path path, byte[] prefix) throws IOException {
    return StateFiles.verify(path.resolve(FILES), prefix);
  }

  /** See {@link StateDatabase#rebuild}. */
  static void rebuild(Path path, String name, List<byte[]> prefixes, DatabaseOptions options)
      throws IOException {
    try (DataDirectory directory = DataDirectory.openToFill(path, OWNER)) {
      StateRebuild.finish(directory.resolve(FILES));
      StateRebuild.run(directory.resolve(FILES), directory.resolve(name), prefixes, options);
      DurableFile.write(directory.resolve(MARKER), out -> out.write(FORMAT.getBytes(UTF_8)));
    }
  }

  private static StateDatabase open(
      DataDirectory directory, boolean useNative, int writeBufferBytes) throws IOException {
    Path marker = directory.resolve(MARKER);
    Path path = directory.resolve(FILES);
    DatabaseOptions options = DatabaseOptions.of(useNative, writeBufferBytes);
    if (directory.isNew()) {
      FoundDatabase.create(path, options).close();
      DurableFile.write(marker, out -> out.write(FORMAT.getBytes(UTF_8)));
      directory.filled();
    }
    requireFormat(marker);
    StateRebuild.finish(path);
    FoundDatabase found = FoundDatabase.check(path, 0);
    return new LeveldbStateDatabase(directory, found.open(directory.resolve(CUT), options));
  }

  private static void requireFormat(Path marker) throws IOException {
    if (!Files.exists(marker)) {
      throw JournalDamage.of(marker, "is missing");
    }
    String format = new String(DurableFile.readAll(marker), UTF_8);
    if (!format.equals(FORMAT)) {
      throw new IOException(
          marker
              + ": expected "
              + FORMAT.strip()
              + ", found "
              + format.strip()
              + ": another release of Troupe wrote this directory; start the node with that one, or"
              + " with an empty data directory");
    }
  }

  @Override
  public void write(Changes changes) {
    Puts puts = new Puts();
    changes.forEach(
        (key, value) ->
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
    try {
      return database.tables().values().stream()
          .filter(table -> table.beginsBetween(from, to))
          .mapToLong(Manifest.Table::bytes)
          .sum();
    } catch (IOException | JournalException e) { // LevelDB may be writing the file
      LOG.debug("The tables in {} could not be listed", database.path(), e);
      return 0;
    }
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
  public long mark() throws IOException {
    return marks.mark();
  }

  @Override
  public boolean isDurable(long mark) throws IOException {
    return marks.isDurable(mark);
  }

  @Override
  public void close() {
    try (directory) {
      database.close();
    }
  }

  private Database.Visitor verifying(Visitor visitor) {
    return (key, value) -> visitor.visit(key, verified(key, value));
  }

  private ByteBuffer verified(byte[] key, byte[] value) {
    try {
      return CheckedValue.open(key, value).slice().asReadOnlyBuffer();
    } catch (JournalException.Damaged e) {
      throw JournalDamage.in(
          database.path(), "the value of key " + Arrays.toString(key) + " " + e.getMessage());
    }
  }
}
