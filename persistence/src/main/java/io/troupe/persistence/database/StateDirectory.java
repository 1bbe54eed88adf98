package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.CorruptFileException;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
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

  private static final byte[] UNUSED_PREFIX = {-1};

  private StateDirectory() {}

  /** See {@link StateDatabase#open}. */
  static StateDatabase open(Path path, StateOptions options) throws IOException {
    DataDirectory directory = DataDirectory.openToFill(path, OWNER);
    try {
      return open(directory, options);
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
      writeFormat(directory, options);
      directory.filled();
    }
    String format = readFormat(directory.resolve(MARKER));
    StateRebuild.finish(files);
    StateEngine engine = requireEngine(files, options);
    if (!format.equals(formatOf(options))) {
      writeFormat(directory, options);
    }
    return engine.open(files, options, directory::close);
  }

  private static StateEngine requireEngine(Path files, StateOptions options) throws IOException {
    StateEngine found = StateEngines.of(files);
    if (!found.name().equals(options.engine())) {
      found.read(files, UNUSED_PREFIX, (key, value) -> {}); // lost files are damage
      throw new DataDirectoryException(
          "%s was written by %s: set troupe.sharding.state.engine = %2$s"
              .formatted(files, found.name()));
    }
    return found;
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
    Path files = path.resolve(FILES);
    return StateEngines.of(files).read(files, prefix, (key, value) -> {});
  }

  /** See {@link StateDatabase#rebuild}. */
  static void rebuild(Path path, String name, List<byte[]> prefixes, StateOptions options)
      throws IOException {
    try (DataDirectory directory = DataDirectory.openToFill(path, OWNER)) {
      StateRebuild.finish(directory.resolve(FILES));
      if (!options.isLeveldb()) {
        writeFormat(directory, options);
      }
      StateRebuild.run(directory.resolve(FILES), directory.resolve(name), prefixes, options);
      writeFormat(directory, options);
    }
  }

  private static String formatOf(StateOptions options) {
    return options.isLeveldb() ? LEVELDB_FORMAT : ANY_ENGINE_FORMAT;
  }

  private static void writeFormat(DataDirectory directory, StateOptions options)
      throws IOException {
    DurableFile.write(
        directory.resolve(MARKER), out -> out.write(formatOf(options).getBytes(UTF_8)));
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
