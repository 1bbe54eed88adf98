package io.troupe.persistence.commit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.database.Scrub;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open directory of a journal. It has a lock and an identity, the marker {@code store}, the
 * {@link HighWater}, the {@link CommitLog} in {@code log}, and LevelDB in {@code db}.
 *
 * <p>Opening it proves that all files are there and whole, belong together, and hold what was
 * acknowledged.
 */
public final class StoreDirectory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StoreDirectory.class);
  public static final Map<String, String> OWNER = Map.of("holds", "events in LevelDB");

  static final String MARKER = "store";
  static final String DATABASE = "db";
  static final String CUT = "cut";

  /** The name of a file that marks a journal as unfinished: it is still being filled. */
  public static final String UNFINISHED = "unfinished";

  /** The name of the directory that holds the new files while a journal is being upgraded. */
  public static final String UPGRADING = "upgrade-from-3";

  private static final String FORMAT = "format=6\n";
  private static final int SECONDS_TO_CLOSE = 10;
  private static final byte[] UNUSED_KEY = {1, 'z'};

  private final JournalSettings settings;
  private final DataDirectory directory;
  private final Database database;
  private final CommitLog log;

  private StoreDirectory(
      JournalSettings settings, DataDirectory directory, Database database, CommitLog log) {
    this.settings = settings;
    this.directory = directory;
    this.database = database;
    this.log = log;
  }

  /**
   * Opens a journal's directory, or makes one.
   *
   * @throws io.troupe.persistence.DataDirectoryException if the directory is not ours to use
   * @throws io.troupe.persistence.JournalException.Damaged if something is missing or altered
   */
  public static StoreDirectory open(JournalSettings settings) throws IOException {
    return open(settings, RangeDeletions.IGNORED);
  }

  /** Does the same, and keeps from LevelDB what is deleted while it is in the log. */
  public static StoreDirectory open(JournalSettings settings, RangeDeletions deletions)
      throws IOException {
    DataDirectory directory = DataDirectory.openToFill(settings.directory(), OWNER);
    try {
      return open(settings.fittedTo(DiskSpace.of(directory.path())), deletions, directory);
    } catch (Throwable e) {
      directory.close();
      throw e;
    }
  }

  private static StoreDirectory open(
      JournalSettings settings, RangeDeletions deletions, DataDirectory directory)
      throws IOException {
    if (Files.exists(directory.resolve(UNFINISHED))) {
      throw new DataDirectoryException(
          directory.path()
              + " is an incomplete journal: the import or migration that made it was interrupted;"
              + " run that again, which replaces it");
    }
    if (directory.isNew()) {
      fill(directory, settings);
    }
    checkFormat(directory.resolve(MARKER));
    Path highWater = directory.resolve(HighWater.FILE);
    HighWater.Mark mark = HighWater.read(highWater);
    Path cuts = directory.resolve(CUT);
    // All refuse damage before anything is changed.
    Path databaseFiles = directory.resolve(DATABASE);
    FoundDatabase found = FoundDatabase.check(databaseFiles, mark.databaseLog());
    FoundLog log = FoundLog.check(directory.resolve(CommitLog.DIRECTORY), mark);
    log.requireFits(databaseFiles);
    CommitLog.sync(highWater); // files are deleted on its word
    log.tidy(cuts);
    Database database = found.open(cuts, settings.databaseOptions());
    try {
      CommitLog commits = CommitLog.open(log, database, highWater, deletions, settings);
      LOG.info("Opened journal {}", directory.path());
      return new StoreDirectory(settings, directory, database, commits);
    } catch (Throwable e) {
      database.close();
      throw e;
    }
  }

  /**
   * Makes the files of an empty journal, also where an interrupted first start has left some. The
   * number of the first entry is drawn, so that no file of another journal fits.
   */
  private static void fill(DataDirectory directory, JournalSettings settings) throws IOException {
    long first = ThreadLocalRandom.current().nextLong(FoundLog.MAX_ENTRIES, Long.MAX_VALUE / 2);
    Path log = directory.resolve(CommitLog.DIRECTORY);
    Directories.deleteAll(log);
    CommitLog.create(log, first);
    HighWater.create(directory.resolve(HighWater.FILE), HighWater.Mark.beforeAll(first)).close();
    FoundDatabase.create(directory.resolve(DATABASE), settings.databaseOptions()).close();
    DurableFile.write(directory.resolve(MARKER), out -> out.write(FORMAT.getBytes(UTF_8)));
    directory.filled();
  }

  static void checkFormat(Path marker) throws IOException {
    if (!Files.exists(marker)) {
      throw JournalDamage.of(marker, "is missing");
    }
    String format = new String(DurableFile.readAll(marker), UTF_8);
    if (!format.equals(FORMAT)) {
      throw new IOException(
          String.format(
              "%s: expected %s, found %s; use the release of Troupe that wrote this journal",
              marker, FORMAT.strip(), format.strip()));
    }
  }

  /**
   * Returns the oldest file of the log that a start needs, if it is missing or emptied. Takes no
   * lock.
   */
  public static Optional<Path> missingLog(Path journal) throws IOException {
    Path log = journal.resolve(CommitLog.DIRECTORY);
    HighWater.Mark mark = HighWater.read(journal.resolve(HighWater.FILE));
    SortedMap<Long, Path> files = CommitLog.filesIn(log);
    if (files.headMap(mark.first() + 1).isEmpty()) {
      return Optional.of(CommitLog.fileOf(log, mark.first()));
    }
    for (Map.Entry<Long, Path> file : files.tailMap(mark.first()).entrySet()) {
      if (file.getKey() <= mark.last() && isEmptied(file.getValue())) {
        return Optional.of(file.getValue());
      }
    }
    return Optional.empty();
  }

  /** A write to a truncated file leaves zeros before it. No record begins with so many. */
  private static boolean isEmptied(Path file) throws IOException {
    byte[] head = new byte[Long.BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      in.readNBytes(head, 0, head.length);
    }
    return Arrays.equals(head, new byte[head.length]);
  }

  public Path databasePath() {
    return directory.resolve(DATABASE);
  }

  /** Returns whether a key is not one of the store's, but of the log. */
  public static boolean isOwnKey(byte[] key) {
    return Arrays.equals(key, Mover.LAST_ENTRY) || Arrays.equals(key, CommitLog.NEWEST_ENTRY);
  }

  public Database database() {
    return database;
  }

  public GroupCommit newGroupCommit() {
    return new GroupCommit(log::append, settings);
  }

  /**
   * Gives LevelDB changes that the log does not have. A stop or a crash may undo the newest ones.
   *
   * @throws JournalException.Unavailable if the disk lacks room
   */
  public void writeToDatabase(Puts changes) {
    if (!database.hasRoomToMerge()) {
      throw new JournalException.Unavailable(databasePath() + " has no room on its disk");
    }
    log.writeToDatabase(changes);
  }

  /**
   * Returns when no file holds what was deleted under a prefix before this call.
   *
   * @param commit returns when the changes are durable
   * @param purge runs when LevelDB has all entries, and deletes there what their ranges cover
   */
  public synchronized void scrub(byte[] prefix, Consumer<Puts> commit, Runnable purge)
      throws IOException, InterruptedException {
    Runnable append = () -> commit.accept(new Puts().delete(UNUSED_KEY));
    append.run(); // so all that was queued before is in the files that are deleted
    log.deleteFiles(append);
    purge.run();
    new Scrub(database, directory.resolve(CUT)).run(List.of(prefix));
  }

  /**
   * Closes the files. All threads that write must have ended.
   *
   * <p>If LevelDB hangs, this returns all the same. Then the directory is locked until LevelDB goes
   * on, or the process ends.
   */
  @Override
  public void close() {
    try {
      await(CompletableFuture.runAsync(this::closeFiles, StoreDirectory::runInThread));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UncheckedIOException failed) {
        throw failed;
      }
      throw new CompletionException(e.getCause());
    } catch (TimeoutException e) {
      LOG.error(
          "LevelDB hangs, so journal {} stays locked until LevelDB continues, or this process ends."
              + " Nothing is lost. The end of {} may say why",
          directory.path(),
          databasePath().resolve("LOG"));
    }
  }

  /** Waits also if the thread is interrupted: the caller may open the directory again. */
  private static void await(CompletableFuture<Void> closing)
      throws ExecutionException, TimeoutException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS_TO_CLOSE);
    boolean wasInterrupted = false;
    try {
      while (true) {
        try {
          closing.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
          return;
        } catch (InterruptedException e) {
          wasInterrupted = true;
        }
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static void runInThread(Runnable closing) {
    Thread thread = new Thread(closing, "troupe-journal-closing");
    thread.setDaemon(true);
    thread.start();
  }

  private void closeFiles() {
    try (directory;
        database;
        log) {
      LOG.debug("Closing journal {}", directory.path());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
