package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.fusesource.leveldbjni.JniDBFactory;
import org.fusesource.leveldbjni.internal.NativeDB;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads native LevelDB, once. It is unpacked into {@code java.io.tmpdir}, or beside the first
 * database if that directory is read-only or mounted {@code noexec}. The copy is deleted at once,
 * so that a crash leaves none.
 */
final class NativeLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);

  /** The system property that names another directory to unpack into. */
  private static final String DIRECTORY = "library.leveldbjni.path";

  private static @Nullable Boolean isLoaded;

  private NativeLibrary() {}

  /** Returns whether the library is loaded. The first call tries, and logs a failure. */
  static synchronized boolean load(Path database) {
    if (isLoaded == null) {
      isLoaded = tryToLoad(database.toAbsolutePath().resolveSibling("native-library"));
    }
    return isLoaded;
  }

  private static boolean tryToLoad(Path spareDirectory) {
    String architecture = System.getProperty("os.arch", "unknown");
    if (!architecture.equals("amd64") && !architecture.equals("x86_64")) {
      LOG.info("No native LevelDB for {}: using the slower pure-Java engine", architecture);
      return false;
    }
    try {
      link(spareDirectory);
      Class.forName(JniDBFactory.class.getName());
      return true;
    } catch (IllegalCallerException denied) {
      LOG.warn(
          "Java denies native access: using LevelDB's slower pure-Java engine. For the native"
              + " engine, start Java with --enable-native-access=ALL-UNNAMED");
      return false;
    } catch (LinkageError | ReflectiveOperationException | IOException e) {
      LOG.warn(
          "Native LevelDB does not load ({}): using the slower pure-Java engine. If neither"
              + " java.io.tmpdir nor the data directory allows programs, name a directory that does"
              + " with -D{}",
          e,
          DIRECTORY);
      return false;
    }
  }

  private static void link(Path spareDirectory) throws IOException {
    if (System.getProperty(DIRECTORY) != null) {
      NativeDB.LIBRARY.load();
      return;
    }
    try {
      Path parent = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
      linkFrom(Files.createTempDirectory(parent, "troupe-leveldb"));
    } catch (LinkageError | IOException | InvalidPathException notFromTmpdir) {
      delete(spareDirectory); // a crash may have left it
      linkFrom(Files.createDirectories(spareDirectory));
    }
  }

  private static void linkFrom(Path directory) {
    System.setProperty(DIRECTORY, directory.toString());
    try {
      NativeDB.LIBRARY.load();
    } finally {
      System.clearProperty(DIRECTORY);
      delete(directory);
    }
  }

  private static void delete(Path directory) {
    try {
      Directories.deleteAll(directory);
    } catch (IOException e) {
      // Windows deletes no library that is loaded.
      LOG.debug("{} is not deleted", directory, e);
    }
  }
}
