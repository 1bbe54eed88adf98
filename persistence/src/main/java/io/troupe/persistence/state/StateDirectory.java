package io.troupe.persistence.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.CorruptFileException;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.database.StoredEntries;
import io.troupe.persistence.upgrade.EarlierState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The directory around the files of a {@link StateDatabase}: its lock, the file with its format,
 * and the work on its files while it is closed. Threads: any.
 */
public final class StateDirectory {
  /** The owner of a directory cannot change, so it still names the first engine. */
  private static final Map<String, String> OWNER = Map.of("holds", "replicated state in LevelDB");

  private static final String MARKER = "store";
  private static final String FILES = "db";

  /** It is written when the files are in their place, and before they are first opened. */
  private static final String FORMAT = "state-format=4\n";

  /** The files of an earlier format, between the end of a conversion and their deletion. */
  private static final String REPLACED = "replaced";

  private static final List<byte[]> ALL_KEYS = List.of(new byte[0]);

  private StateDirectory() {}

  /**
   * Opens a database in a directory, which is created on first use and locked while it is open.
   * Every value is stored with a checksum over key and value, which is verified when it is read.
   *
   * @throws DataDirectoryException if the directory is not ours to use, or {@link #isOutdated}
   * @throws JournalException.Damaged if a file is missing or altered
   */
  public static StateDatabase open(Path path, StateOptions options) throws IOException {
    DataDirectory directory = DataDirectory.openToFill(path, OWNER);
    try {
      return open(directory, options);
    } catch (Throwable e) {
      directory.close();
      if (e instanceof CorruptFileException) {
        throw JournalDamage.in(path, "cannot be opened (" + e.getMessage() + ")");
      }
      throw e;
    }
  }

  private static StateDatabase open(DataDirectory directory, StateOptions options)
      throws IOException {
    Path files = directory.resolve(FILES);
    if (directory.isNew()) {
      StateRebuild.create(files, options, SortedEntries.NONE);
      writeFormat(directory);
      directory.filled();
    }
    requireFormat(directory.resolve(MARKER));
    settle(directory);
    if (!Files.isDirectory(files)) {
      throw JournalDamage.of(files, "is missing");
    }
    Ingestion.deleteLeftovers(files);
    // This loads the native library, which the constants of the database's class need.
    Handle handle = Handle.open(files, options, Handle.Mode.WRITE);
    return new RocksdbStateDatabase(handle, directory::close);
  }

  /**
   * Completes or undoes an interrupted replacement of the files. Other copies of the entries are
   * deleted before the database is used, as no scrub would reach them.
   */
  private static void settle(DataDirectory directory) throws IOException {
    Path files = directory.resolve(FILES);
    StateRebuild.finish(files);
    if (Files.isDirectory(files)) {
      Directories.sync(directory.path()); // an earlier process may have ended after a rename
      Directories.deleteAll(directory.resolve(REPLACED));
      Directories.deleteAll(directory.resolve(EarlierState.CUT));
    }
  }

  /** Returns whether the directory has the files of an earlier release, for {@link #convert}. */
  public static boolean isOutdated(Path path) throws IOException {
    return formatOf(path).filter(EarlierState::isFormat).isPresent();
  }

  /**
   * Copies a closed database that {@link #isOutdated} into today's format. The old files are
   * deleted after the new ones were read back. If this fails, or after a crash, all entries are
   * there for the next call. Until its last steps, the earlier release still opens the directory.
   *
   * @param progress called for each entry and between all steps; it may throw to stop the work
   * @throws JournalException.Damaged if an entry may be missing or altered
   */
  public static void convert(Path path, StateOptions options, ProgressListener progress)
      throws IOException {
    try (DataDirectory directory = DataDirectory.openToFill(path, OWNER)) {
      if (directory.isNew() || !isOutdated(path)) {
        return;
      }
      settle(directory);
      Path files = directory.resolve(FILES);
      long bytes = Files.isDirectory(files) ? StateRebuild.bytesOf(files) : 0;
      requireSpace(path, bytes);
      StateRebuild.copy(files, () -> entriesOf(path), ALL_KEYS, options, progress);
      replaceFiles(directory, REPLACED, () -> progress.at(2 * bytes, 2 * bytes));
      settle(directory);
    }
  }

  private static void requireSpace(Path path, long copyBytes) throws IOException {
    DiskSpace disk = DiskSpace.of(path);
    long bytes = copyBytes + disk.forStoreOf(copyBytes).reserveBytes();
    if (disk.freeBytes() < bytes && disk.totalBytes() > 0) {
      throw new IOException(
          "the copy needs %s in %s, and %s are free"
              .formatted(DiskSpace.inMib(bytes), path, DiskSpace.inMib(disk.freeBytes())));
    }
  }

  /**
   * Reads all entries under a prefix from the files of a database, which may be open, outdated, or
   * too damaged to be opened. Damage under other prefixes does not count, unless it shares a block
   * of a table with this prefix. A missing table counts for all keys between its first and its
   * last. A damaged list of tables counts for all keys, and so may a table that cannot be opened.
   * Changes nothing.
   *
   * @return false if the entries are whole, but their files are sound only after a {@link #rebuild}
   * @throws JournalException.Damaged if an entry may be missing or altered
   * @throws IOException if the files cannot be read now, which says nothing about their content
   */
  public static boolean verify(Path path, byte[] prefix) throws IOException {
    try (StoredEntries entries = entriesOf(path)) {
      return entries.read(prefix, (_, _) -> {});
    }
  }

  /**
   * Replaces a closed database by one in today's format that has only the entries under some
   * prefixes, and moves its files into a subdirectory. If this fails, or after a crash, the
   * directory has either the old database or the whole new one.
   *
   * @param name of the subdirectory, which must not exist
   * @param prefixes none begins with another
   * @throws JournalException.Damaged if a prefix fails {@link #verify}
   */
  public static void rebuild(Path path, String name, List<byte[]> prefixes, StateOptions options)
      throws IOException {
    try (DataDirectory directory = DataDirectory.openToFill(path, OWNER)) {
      Path files = directory.resolve(FILES);
      StateRebuild.finish(files);
      List<byte[]> sorted = prefixes.stream().sorted(Arrays::compareUnsigned).toList();
      StateRebuild.copy(files, () -> entriesOf(path), sorted, options, (_, _) -> {});
      replaceFiles(directory, name, () -> {});
    }
  }

  /** After a crash before the last step, an outdated directory is converted once more. */
  private static void replaceFiles(DataDirectory directory, String aside, Runnable betweenSteps)
      throws IOException {
    Path files = directory.resolve(FILES);
    betweenSteps.run();
    StateRebuild.commit(files, directory.resolve(aside));
    betweenSteps.run();
    StateRebuild.finish(files);
    betweenSteps.run();
    writeFormat(directory);
    betweenSteps.run();
  }

  /** If the file with the format is damaged, the other files tell their format. */
  private static StoredEntries entriesOf(Path path) throws IOException {
    Path files = path.resolve(FILES);
    return formatOf(path).filter(FORMAT::equals).isPresent()
        ? new RocksdbFiles(files, Handle.Mode.READ)
        : EarlierState.read(files, () -> new RocksdbFiles(files, Handle.Mode.READ_ANY));
  }

  /** Returns empty if the file with the format is missing or damaged. */
  private static Optional<String> formatOf(Path path) throws IOException {
    Path marker = path.resolve(MARKER);
    if (!Files.isDirectory(path)) {
      return Optional.empty();
    }
    try {
      return Optional.of(new String(DurableFile.readAll(marker), UTF_8));
    } catch (NoSuchFileException | CorruptFileException _) {
      return Optional.empty();
    }
  }

  private static void writeFormat(DataDirectory directory) throws IOException {
    DurableFile.write(directory.resolve(MARKER), out -> out.write(FORMAT.getBytes(UTF_8)));
  }

  private static void requireFormat(Path marker) throws IOException {
    if (!Files.exists(marker)) {
      throw JournalDamage.of(marker, "is missing");
    }
    String format = new String(DurableFile.readAll(marker), UTF_8);
    if (!format.equals(FORMAT)) {
      throw new DataDirectoryException(
          "%s: expected %s, found %s: another release of Troupe wrote this directory; start the node with that one, or with an empty data directory"
              .formatted(marker, FORMAT.strip(), format.strip()));
    }
  }
}
