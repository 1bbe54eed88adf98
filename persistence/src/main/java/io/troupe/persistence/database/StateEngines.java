package io.troupe.persistence.database;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ServiceLoader;

/**
 * Finds a {@link StateEngine} by its name, or by the files that it has written.
 *
 * <p>An empty file among RocksDB's files names the engine. So the name moves with the directory,
 * and has no bytes that could be damaged. A directory without that file belongs to LevelDB.
 */
public final class StateEngines {
  private static final String LABEL = "engine-";

  private StateEngines() {}

  /**
   * Returns an engine, without loading its native library.
   *
   * @throws IllegalArgumentException with the fix, if the name is unknown or its module is missing
   */
  public static StateEngine named(String name) {
    if (name.equals(StateOptions.LEVELDB)) {
      return new LeveldbStateEngine();
    } else if (!name.equals(StateOptions.ROCKSDB)) {
      throw new IllegalArgumentException("\"" + name + "\" is no engine; use leveldb or rocksdb");
    }
    for (StateEngine found :
        ServiceLoader.load(StateEngine.class, StateEngine.class.getClassLoader())) {
      if (found.name().equals(name)) {
        return found;
      }
    }
    throw new IllegalArgumentException(
        "the engine rocksdb is not on the class path; add the dependency io.troupe:troupe-rocksdb,"
            + " and keep its META-INF/services if you merge jars");
  }

  /** Returns the name of the engine that has written some files. */
  static String nameOf(Path files) throws IOException {
    // Some tools that copy a directory leave out empty files. RocksDB itself writes IDENTITY.
    return exists(files.resolve(LABEL + StateOptions.ROCKSDB)) || exists(files.resolve("IDENTITY"))
        ? StateOptions.ROCKSDB
        : StateOptions.LEVELDB;
  }

  /** {@link Files#exists} would hide a failing disk. */
  private static boolean exists(Path file) throws IOException {
    try {
      Files.size(file);
      return true;
    } catch (NoSuchFileException missing) {
      return false;
    }
  }

  /** Returns the engine that has written some files. */
  static StateEngine of(Path files) throws IOException {
    String name = nameOf(files);
    try {
      return named(name);
    } catch (IllegalArgumentException missing) {
      throw new DataDirectoryException(
          files + " was written by " + name + ", but " + missing.getMessage(), missing);
    }
  }

  /** Makes a durable, closed database, after deleting what an interrupted attempt has left. */
  static void create(Path files, StateOptions options, StateEngine.Source entries)
      throws IOException {
    StateEngine engine = named(options.engine());
    Directories.deleteAll(files);
    FileAccess.inheritedBy(files).createDirectory(files);
    engine.create(files, options, entries);
    if (!options.isLeveldb()) {
      Files.createFile(files.resolve(LABEL + engine.name()));
    }
    Directories.sync(files);
  }
}
