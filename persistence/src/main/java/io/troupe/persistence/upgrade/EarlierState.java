package io.troupe.persistence.upgrade;

import io.troupe.persistence.database.StoredEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The files of a state database that a release up to fa471d0fd has written: LevelDB's, or those of
 * RocksDB with one column family.
 */
public final class EarlierState {
  /** The directory beside LevelDB's files, with the unfinished ends that were cut off them. */
  public static final String CUT = "cut";

  private EarlierState() {}

  /** Returns whether the content of the file {@code store} is that of such a release. */
  public static boolean isFormat(String format) {
    return format.equals("state-format=2\n") || format.equals("state-format=3\n");
  }

  /**
   * Returns the entries as today's format has them.
   *
   * @param ofRocksdb opens the files if they are RocksDB's
   */
  public static StoredEntries read(Path files, StoredEntries.Opener ofRocksdb) throws IOException {
    // Some tools that copy a directory leave out the empty label. RocksDB itself writes IDENTITY.
    boolean isRocksdb =
        exists(files.resolve("engine-rocksdb")) || exists(files.resolve("IDENTITY"));
    return new LargeValues(files, isRocksdb ? ofRocksdb.open() : new LeveldbState(files));
  }

  /** {@link Files#exists} would hide a failing disk. */
  private static boolean exists(Path file) throws IOException {
    try {
      Files.size(file);
      return true;
    } catch (NoSuchFileException _) {
      return false;
    }
  }
}
