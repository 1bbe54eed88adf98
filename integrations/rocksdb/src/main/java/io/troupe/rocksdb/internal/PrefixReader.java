package io.troupe.rocksdb.internal;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.ReadOptions;
import org.rocksdb.Slice;

/**
 * Reads the entries under a prefix by a read-only opening. The database may be damaged, or in use.
 */
final class PrefixReader {
  private static final StateOptions SMALL =
      new StateOptions(StateOptions.ROCKSDB, true, 64 << 10, 4 << 20);
  private static final int MAX_OPENINGS = 20;

  private PrefixReader() {}

  /** See {@code StateEngine#read}. */
  static boolean read(Path files, byte[] prefix, BiConsumer<byte[], byte[]> consumer)
      throws IOException {
    try (Handle handle = open(files);
        Slice end = firstKeyBehind(prefix).map(Slice::new).orElse(null);
        ReadOptions reading = new ReadOptions().setFillCache(false)) {
      if (end != null) {
        reading.setIterateUpperBound(end);
      }
      handle.scan(
          reading,
          prefix,
          (key, value) -> {
            CheckedValue.openIn(files, key, value);
            consumer.accept(key, value);
            return true;
          });
      return areIntact(new Tables(handle), prefix);
    } catch (JournalException.Unavailable e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * An opening holds all tables open, so later merges do not disturb it. A merge during the opening
   * deletes files, which would look like damage; the merge also changes the manifest's name.
   */
  private static Handle open(Path files) throws IOException {
    for (int attempt = 0; attempt < MAX_OPENINGS; attempt++) {
      byte[] before = manifestName(files);
      try {
        Handle handle = Handle.open(files, SMALL, Handle.Mode.READ);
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
        if (Arrays.equals(Arrays.copyOf(table.largestKey(), prefix.length), prefix)
            && !tables.isIntact(table)) {
          return false;
        }
      } catch (NoSuchFileException merged) {
        // The scan would have failed if the table had been missing at the opening.
      }
    }
    return true;
  }

  private static Optional<byte[]> firstKeyBehind(byte[] prefix) {
    for (int last = prefix.length - 1; last >= 0; last--) {
      if (prefix[last] != -1) {
        byte[] key = Arrays.copyOf(prefix, last + 1);
        key[last]++;
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }
}
