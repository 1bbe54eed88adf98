package io.troupe.persistence.state;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.database.StoredEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.rocksdb.LiveFileMetaData;

/** Reads the files of RocksDB by a read-only opening. */
final class RocksdbFiles implements StoredEntries {
  private static final StateOptions SMALL = new StateOptions(64 << 10, 4 << 20);
  private static final int MAX_OPENINGS = 20;

  private final Handle handle;

  RocksdbFiles(Path files, Handle.Mode mode) throws IOException {
    this.handle = open(files, mode);
  }

  @Override
  public boolean read(byte[] prefix, BiConsumer<byte[], byte[]> consumer) throws IOException {
    try {
      new Scans(handle)
          .scanWithin(
              prefix,
              prefix,
              (key, value) -> {
                consumer.accept(key, verified(key, value));
                return true;
              });
      return areIntact(new Tables(handle), prefix);
    } catch (JournalException.Unavailable e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public Optional<byte[]> get(byte[] key) throws IOException {
    try {
      return handle
          .call(db -> Optional.ofNullable(db.get(handle.familyOf(key), key)))
          .map(value -> verified(key, value));
    } catch (JournalException.Unavailable e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private byte[] verified(byte[] key, byte[] value) {
    CheckedValue.openIn(handle.files(), key, value);
    return value;
  }

  @Override
  public void close() {
    handle.close();
  }

  /**
   * An opening holds all tables open, so later merges do not disturb it. A merge during the opening
   * deletes files, which would look like damage; the merge also changes the manifest's name.
   */
  private static Handle open(Path files, Handle.Mode mode) throws IOException {
    for (int attempt = 0; attempt < MAX_OPENINGS; attempt++) {
      byte[] before = manifestName(files);
      try {
        Handle handle = Handle.open(files, SMALL, mode);
        if (Arrays.equals(before, manifestName(files))) {
          return handle;
        }
        handle.close();
      } catch (IOException | JournalException.Damaged e) {
        if (Arrays.equals(before, manifestName(files))) {
          throw e;
        }
      }
    }
    throw new IOException("RocksDB keeps merging the tables of " + files);
  }

  private static byte[] manifestName(Path files) {
    try {
      return Files.readAllBytes(files.resolve("CURRENT"));
    } catch (IOException reportedByOpening) {
      return new byte[0];
    }
  }

  /**
   * A scan reads no filters. So each table is checked as a whole, with the prefix of its last key.
   */
  private static boolean areIntact(Tables tables, byte[] prefix) throws IOException {
    for (LiveFileMetaData table : tables.live()) {
      try {
        if (Scans.hasPrefix(table.largestKey(), prefix) && !tables.isIntact(table)) {
          return false;
        }
      } catch (NoSuchFileException merged) {
        // The scan would have failed if the table had been missing at the opening.
      }
    }
    return true;
  }
}
