package io.troupe.persistence.commit;

import io.troupe.persistence.Directories;
import io.troupe.persistence.DirectoryAnchor;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.FilePlace;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.LogFile;
import io.troupe.persistence.database.LogPart;
import io.troupe.persistence.database.LogWriter;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.database.RecentEntries;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes writes durable: it appends every batch to a file, and syncs that. From there it is read
 * while it is young. When the file is old, the {@link Mover} gives LevelDB what is left of it.
 * LevelDB's own log is never read.
 *
 * <p>The log has several files, each named by the number of its first entry. When a file is full,
 * the log begins the next one, and writes over one that is not needed any more, if there is any.
 *
 * <p>Threads: one, and others for {@link #deleteFiles} and {@link #writeToDatabase}.
 */
final class CommitLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitLog.class);

  /** The name of the log's directory in that of the journal. */
  static final String DIRECTORY = "log";

  /** The key under which LevelDB has the number of the newest entry that the log had meanwhile. */
  static final byte[] NEWEST_ENTRY = {1, 'n'};

  private static final String SUFFIX = ".log";

  /**
   * A start keeps the entries of so many full files in the heap, and gives older ones to LevelDB at
   * once. It finds more after a run with a larger heap.
   */
  private static final int FILES_AT_START = 32;

  /**
   * Zeros that are written ahead of the log's end in a new file. A write over them changes nothing
   * but bytes. A write that makes the file longer changes also what the file system notes of the
   * file, and each sync would write to the disk twice.
   */
  private static final int RESERVED_BYTES = 1 << 20;

  /**
   * The zeros of one write. Linux may cache a write as one piece, and then goes through the whole
   * piece for each small write and sync in it.
   */
  private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 << 10);

  /** Writes to files that were deleted or moved are acknowledged for so long at most. */
  private static final long PLACE_CHECK_NANOS = 100_000_000;

  private final Path directory;
  private final FilePlace highWaterPlace;
  private final HighWater highWater;
  private final boolean fsync;
  private final long fileBytes;
  private final int fileEntries;
  private final RecentEntries recent;
  private final NeededLogs needed = new NeededLogs();
  private final Mover mover;
  private final LogWriter writer;
  private long lastNumber;
  private long first;
  private FileChannel channel;
  private long end;
  private long reserved;
  private FilePlace place;
  private long placeCheckedNanos = System.nanoTime() - PLACE_CHECK_NANOS;

  /** Completes with the number of the next file, which is then begun at once. */
  private volatile CompletableFuture<Long> wantedFile = CompletableFuture.completedFuture(0L);

  /**
   * Continues the log. What LevelDB lacks is read from it.
   *
   * @param database which was opened without its own logs
   * @param highWater the file of that name
   * @throws io.troupe.persistence.JournalException.Damaged if entries are neither in LevelDB nor in
   *     the log
   */
  static CommitLog open(
      FoundLog found,
      Database database,
      Path highWater,
      RangeDeletions deletions,
      JournalSettings settings)
      throws IOException {
    long inTables = database.number(Mover.LAST_ENTRY, 0);
    if (inTables == 0 && found.isComplete()) {
      inTables = found.before();
    }
    found.requireFits(inTables);
    if (inTables < found.before()) {
      throw JournalDamage.of(
          fileOf(found.directory(), inTables + 1),
          "is missing, and LevelDB has only the entries up to " + inTables);
    }
    CommitLog log = new CommitLog(found, database, FilePlace.of(highWater), deletions, settings);
    try {
      log.goOn(found, inTables);
      return log;
    } catch (Throwable e) {
      log.close();
      throw e;
    }
  }

  private CommitLog(
      FoundLog found,
      Database database,
      FilePlace highWaterPlace,
      RangeDeletions deletions,
      JournalSettings settings)
      throws IOException {
    this.directory = found.directory();
    this.highWaterPlace = highWaterPlace;
    this.highWater = HighWater.open(highWaterPlace.path());
    this.fsync = settings.fsync();
    this.fileBytes = settings.logFileBytes();
    this.fileEntries = settings.inHeap().fileEntries();
    this.recent = database.recent();
    this.mover = new Mover(database, highWater, needed, deletions, settings);
    this.lastNumber = found.lastNumber();
    this.first = found.files().lastKey();
    Path file = fileOf(directory, first);
    this.end = Files.size(file);
    this.place = FilePlace.of(file);
    this.channel = FileChannel.open(file, StandardOpenOption.WRITE);
    this.writer = new LogWriter(channel, first, end);
  }

  private void goOn(FoundLog found, long inTables) throws IOException {
    // If it was not synced, a power loss may have taken more of it than of the tables.
    boolean isBehind = lastNumber < inTables;
    long lastInTables = isBehind ? Long.MAX_VALUE : inTables;
    List<Long> files = List.copyOf(found.files().keySet());
    for (int i = 0; i < files.size(); i++) {
      Path file = fileOf(directory, files.get(i));
      needed.add(file);
      long next = i + 1 < files.size() ? files.get(i + 1) : Long.MAX_VALUE;
      if (next - 1 <= lastInTables) {
        mover.addUnneeded(LogPart.open(files.get(i), file));
      } else {
        recent.begin(LogPart.open(files.get(i), file));
        found.read(file, inTables, recent);
        mover.moveBeyond((long) FILES_AT_START * fileEntries);
      }
    }
    if (isBehind) {
      lastNumber = inTables;
      beginNext();
    }
    recent.passTo(lastNumber);
    mover.dropUnneeded();
    mover.noteNewest(lastNumber);
    highWater.recordSynced(fsync);
    mover.catchUp();
  }

  /** Makes an empty log. It is durable when this returns. */
  static void create(Path directory, long first) throws IOException {
    Directories.create(directory);
    newFile(directory, first).close();
  }

  /** Passes all whole batches of a file to the consumer. */
  static LogFile.Scan scan(Path file, LogFile.Records batches) throws IOException {
    return LogFile.scan(file, Manifest.numberOf(file), batches);
  }

  /** Makes the content of a file durable. */
  static void sync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  private static FileChannel newFile(Path directory, long number) throws IOException {
    Path file = fileOf(directory, number);
    FileChannel channel =
        FileAccess.inheritedBy(file)
            .open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE);
    Directories.sync(directory);
    return channel;
  }

  /** Gives a file that is not needed any more to the number, whose name is durable then. */
  private static FileChannel renamed(Path unneeded, Path directory, long number)
      throws IOException {
    Path file = fileOf(directory, number);
    Files.move(unneeded, file, StandardCopyOption.ATOMIC_MOVE);
    Directories.sync(directory);
    return FileChannel.open(file, StandardOpenOption.WRITE);
  }

  static Path fileOf(Path directory, long first) {
    return directory.resolve(String.format(Locale.ROOT, "%019d%s", first, SUFFIX));
  }

  /** Returns all files, needed or not, by the numbers of their first entries. */
  static SortedMap<Long, Path> filesIn(Path directory) throws IOException {
    return Files.isDirectory(directory) ? Manifest.logsIn(directory) : new TreeMap<>();
  }

  /**
   * Appends changes as one batch. The batch is durable when this returns, unless fsync is off, and
   * can be read.
   *
   * @param entries how many entries the changes have
   * @param logBytes how many bytes they take in the log
   */
  void append(List<Puts> changes, int entries, long logBytes) throws IOException {
    requireInPlace();
    mover.requireSound();
    mover.keepPace(
        Math.max((double) logBytes / fileBytes, (double) entries / fileEntries), logBytes);
    CompletableFuture<Long> wanted = wantedFile;
    if (!wanted.isDone() && lastNumber >= first) {
      beginNext();
      wanted.complete(first);
    } else if (end >= fileBytes || lastNumber - first >= fileEntries) {
      beginNext();
    }
    long at = writer.begin(LogFile.BATCH_HEADER_BYTES + logBytes);
    writer.write(LogFile.batchHeader(lastNumber + 1, entries));
    for (Puts each : changes) {
      each.writeTo(writer);
    }
    end = writer.end();
    if (fsync) {
      if (end > reserved) {
        reserve();
      }
      channel.force(false);
      highWater.record(lastNumber + entries);
    }
    recent.add(at, lastNumber + 1, changes);
    lastNumber += entries;
  }

  /** See {@link Mover#writePaced}. */
  void writeToDatabase(Puts changes) {
    mover.writePaced(changes);
  }

  private void requireInPlace() throws IOException {
    long now = System.nanoTime();
    if (now - placeCheckedNanos >= PLACE_CHECK_NANOS) {
      requireInPlaceNow();
      placeCheckedNanos = now;
    }
  }

  private void requireInPlaceNow() throws IOException {
    DirectoryAnchor.require(directory);
    Optional<String> lost = place.whyLost().or(highWaterPlace::whyLost).or(needed::whyLost);
    if (lost.isPresent()) {
      throw new IOException(lost.get() + " while the journal was open");
    }
  }

  /**
   * Deletes all files that the log has now, after LevelDB has got their entries. Blocks.
   *
   * @param append has any batch appended, and returns when that is done
   */
  void deleteFiles(Runnable append) throws IOException {
    mover.reuseFiles(false);
    try {
      CompletableFuture<Long> next = new CompletableFuture<>();
      wantedFile = next;
      while (!next.isDone()) {
        append.run();
      }
      mover.deleteFilesBefore(next.join());
      Directories.sync(directory);
    } finally {
      mover.reuseFiles(true);
    }
  }

  /**
   * Reads the changes of a batch, behind its header.
   *
   * @param file of the log, for the error
   */
  static Puts read(Path file, ByteBuffer batch, int entries) {
    try {
      return Puts.read(batch, entries);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw JournalDamage.of(file, "has an unreadable entry (" + e + ")");
    }
  }

  /**
   * Writes zeros ahead of the log's end. If the disk has no room for them, the next write may still
   * fit.
   */
  private void reserve() {
    reserved = (end / RESERVED_BYTES + 1) * RESERVED_BYTES;
    try {
      for (long at = end; at < reserved; ) {
        at += channel.write(ZEROS.duplicate().position((int) (at % ZEROS.capacity())), at);
      }
    } catch (IOException e) {
      LOG.debug("Could not preallocate space for the commit log", e);
      reserved = end;
    }
  }

  private void beginNext() throws IOException {
    requireInPlaceNow(); // the next file would hide that the last one is gone
    first = lastNumber + 1;
    Path unneeded = mover.takeUnneeded();
    channel = unneeded == null ? newFile(directory, first) : renamed(unneeded, directory, first);
    writer.moveTo(channel, first);
    place = FilePlace.of(fileOf(directory, first));
    needed.add(place.path());
    end = 0;
    reserved = channel.size();
    recent.begin(LogPart.open(first, fileOf(directory, first)));
    mover.fileIsFull();
  }

  /** Ends the threads, and closes the files. Close the database after this. */
  @Override
  public void close() throws IOException {
    try (highWater;
        writer;
        needed) {
      mover.close(lastNumber);
      if (highWaterPlace.whyLost().isEmpty()) { // else the path leads to another journal
        needed.putBack(directory);
      }
    }
  }
}
