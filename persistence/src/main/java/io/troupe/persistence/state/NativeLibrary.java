package io.troupe.persistence.state;

import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads RocksDB's library, once. It is unpacked into {@code java.io.tmpdir}, or beside the database
 * if that fails. The copy is deleted at once, so a killed process leaves none behind.
 */
final class NativeLibrary {
  private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);

  /** RocksDB's own environment variable for a directory to unpack into. */
  private static final String VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

  private static boolean isLoaded;

  private NativeLibrary() {}

  /** Fails if the library does not load, or is one of the {@link BadVersions}. */
  static void load(Path database) throws IOException {
    loadOnce(database);
    RocksDB.Version version = RocksDB.rocksdbVersion();
    BadVersions.refuse(version.getMajor(), version.getMinor(), version.getPatch());
  }

  private static synchronized void loadOnce(Path database) throws IOException {
    if (isLoaded) {
      return;
    }
    String preferred = System.getenv().getOrDefault(VARIABLE, System.getProperty("java.io.tmpdir"));
    List<String> failures = new ArrayList<>();
    for (Path parent : List.of(Path.of(preferred), database.toAbsolutePath().resolveSibling(""))) {
      try {
        loadBelow(parent);
        isLoaded = true;
        return;
      } catch (NoClassDefFoundError e) {
        throw new IOException(
            "RocksDB is not on the class path; add org.rocksdb:rocksdbjni, on which troupe-sharding"
                + " depends",
            e);
      } catch (IllegalCallerException denied) {
        Module rocksdb = RocksDB.class.getModule();
        throw new IOException(
            "RocksDB stores the shards, and is a native library, but Java denies native access:"
                + " start Java with --enable-native-access="
                + (rocksdb.isNamed() ? rocksdb.getName() : "ALL-UNNAMED"),
            denied);
      } catch (IOException | LinkageError | RuntimeException e) {
        failures.add("from " + parent + " (" + e + ")");
      }
    }
    throw new IOException(
        ("The native library of RocksDB for %s on %s loads neither"
                + " %s. Install libstdc++ if it is missing, or set the environment variable %s to a"
                + " writable directory that allows programs")
            .formatted(
                System.getProperty("os.name"),
                System.getProperty("os.arch"),
                String.join(" nor ", failures),
                VARIABLE));
  }

  private static void loadBelow(Path parent) throws IOException {
    Path directory = Files.createTempDirectory(parent, "troupe-rocksdb");
    try {
      // RocksDB.loadLibrary alone cannot be called again after a library has failed to link.
      NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
      RocksDB.loadLibrary();
    } finally {
      try {
        Directories.deleteAll(directory);
      } catch (IOException e) { // Windows deletes no library that is loaded
        LOG.debug("{} is not deleted", directory, e);
      }
    }
  }
}
