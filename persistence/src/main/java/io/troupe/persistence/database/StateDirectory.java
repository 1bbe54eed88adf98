package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.CorruptFileException;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DiskSpace;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The directory around the files of a {@link StateEngine}: its lock, and the file with its format.
 */
final class StateDirectory {
  /** The same for all engines, as the owner of a directory cannot change. */
  private static final Map<String, String> OWNER = Map.of("holds", "replicated state in LevelDB");

  private static final String MARKER = "store";
  private static final String FILES = "db";
  private static final String LEVELDB_FORMAT = "state-format=2\n";

  /** The files may be those of another engine. Releases that have only LevelDB refuse this. */
  private static final String ANY_ENGINE_FORMAT = "state-format=3\n";

  /** The files of the former engine, between the end of a change and their deletion. */
  private static final String REPLACED = "replaced";

  private static final List<byte[]> ALL_KEYS = List.of(new byte[0]);

  private StateDirectory() {}

  /** See {@link StateDatabase#open}. */
  static StateDatabase open(Path path, StateOptions options) throws IOException {
    DataDirectory directory = DataDirectory.openToFill(path, OWNER);
    try {
      return open(directory, options.fittedTo(DiskSpace.of(path)));
    } catch (Throwable e) {
      directory.close();
      if (e instanceof CorruptFileException
          || (e instanceof IOException && EngineErrors.isCorruption(e))) {
        throw JournalDamage.in(path, "cannot be opened (" + e.getMessage() + ")");
      }
      throw e;
    }
  }

  private static StateDatabase open(DataDirectory directory, StateOptions options)
      throws IOException {
    Path files = directory.resolve(FILES);
    if (directory.isNew()) {
      StateEngines.create(files, options, none -> {});
      writeFormat(directory, formatOf(options.engine()));
      directory.filled();
    }
    return settle(directory).open(files, options, directory::close);
  }

  /**
   * Completes or undoes an interrupted replacement of the files, and returns their engine. Other
   * copies of the entries are deleted before the database is used, as no scrub would reach them.
   */
  private static StateEngine settle(DataDirectory directory) throws IOException {
    Path files = directory.resolve(FILES);
    String format = readFormat(directory.resolve(MARKER));
    StateRebuild.finish(files);
    StateEngine engine = StateEngines.of(files);
    if (Files.isDirectory(files)) {
      Directories.sync(directory.path()); // an earlier process may have ended after a rename
      Directories.deleteAll(directory.resolve(REPLACED));
      if (!engine.name().equals(StateOptions.LEVELDB)) {
        Directories.deleteAll(directory.resolve(LeveldbStateEngine.CUT));
      }
      if (!format.equals(formatOf(engine.name()))) {
        Directories.sync(directory.path()); // earlier releases would not delete the replaced files
        writeFormat(directory, formatOf(engine.name()));
      }
    }
    return engine;
  }

  /** See {@link StateDatabase#engineOf}. */
  static String engineOf(Path path) throws IOException {
    return StateEngines.nameOf(path.resolve(FILES));
  }

  /** See {@link StateDatabase#changeEngine}. */
  static void changeEngine(Path path, StateOptions options, ProgressListener progress)
      throws IOException {
    try (DataDirectory directory = DataDirectory.openToFill(path, OWNER)) {
      if (directory.isNew() || settle(directory).name().equals(options.engine())) {
        return;
      }
      Path files = directory.resolve(FILES);
      long bytes = StateRebuild.bytesOf(files);
      requireSpace(path, bytes);
      Runnable afterStep = () -> progress.at(2 * bytes, 2 * bytes);
      StateRebuild.copy(files, ALL_KEYS, options.fittedTo(DiskSpace.of(path)), progress);
      afterStep.run();
      writeFormat(directory, ANY_ENGINE_FORMAT);
      afterStep.run();
      StateRebuild.commit(files, directory.resolve(REPLACED));
      afterStep.run();
      StateRebuild.finish(files);
      afterStep.run();
      settle(directory);
    }
  }

  private static void requireSpace(Path path, long copyBytes) throws IOException {
    DiskSpace disk = DiskSpace.of(path);
    long free = disk.freeBytes();
    long bytes = copyBytes + disk.forStoreOf(copyBytes).reserveBytes();
    if (free < bytes && disk.totalBytes() > 0) {
      throw new IOException(
          "the copy needs "
              + (bytes >> 20)
              + " MiB in "
              + path
              + ", and "
              + (free >> 20)
              + " MiB are free");
    }
  }

  /** See {@link StateDatabase#verify}. */
  static boolean verify(Path path, byte[] prefix) throws IOException {
    Path files = path.resolve(FILES);
    return StateEngines.of(files).read(files, prefix, (key, value) -> {});
  }

  /** See {@link StateDatabase#rebuild}. */
  static void rebuild(Path path, String name, List<byte[]> prefixes, StateOptions options)
      throws IOException {
    try (DataDirectory directory = DataDirectory.openToFill(path, OWNER)) {
      Path files = directory.resolve(FILES);
      StateRebuild.finish(files);
      StateRebuild.copy(files, prefixes, options.fittedTo(DiskSpace.of(path)), (done, total) -> {});
      if (!options.isLeveldb()) {
        writeFormat(directory, ANY_ENGINE_FORMAT);
      }
      StateRebuild.commit(files, directory.resolve(name));
      StateRebuild.finish(files);
      writeFormat(directory, formatOf(options.engine()));
    }
  }

  private static String formatOf(String engine) {
    return engine.equals(StateOptions.LEVELDB) ? LEVELDB_FORMAT : ANY_ENGINE_FORMAT;
  }

  private static void writeFormat(DataDirectory directory, String format) throws IOException {
    DurableFile.write(directory.resolve(MARKER), out -> out.write(format.getBytes(UTF_8)));
  }

  private static String readFormat(Path marker) throws IOException {
    if (!Files.exists(marker)) {
      throw JournalDamage.of(marker, "is missing");
    }
    String format = new String(DurableFile.readAll(marker), UTF_8);
    if (!format.equals(LEVELDB_FORMAT) && !format.equals(ANY_ENGINE_FORMAT)) {
      throw new IOException(
          marker
              + ": expected "
              + LEVELDB_FORMAT.strip()
              + " or "
              + ANY_ENGINE_FORMAT.strip()
              + ", found "
              + format.strip()
              + ": another release of Troupe wrote this directory; start the node with that one, or"
              + " with an empty data directory");
    }
    return format;
  }
}
