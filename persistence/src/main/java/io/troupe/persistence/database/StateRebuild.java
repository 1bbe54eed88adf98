package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Replaces the files of a closed state database by new ones that have all or a part of its entries.
 *
 * <p>The new files are complete and durable before the old ones are renamed. So a crash leaves the
 * old files in their place, or else the new ones under {@link #NEW_FILES}, for {@link #finish}.
 */
final class StateRebuild {
  private static final String NEW_FILES = "rebuilt";

  private StateRebuild() {}

  /**
   * Writes the new files beside the old ones, and compares the entries of both. A failure deletes
   * the new files.
   */
  static void copy(
      Path files, List<byte[]> prefixes, StateOptions options, ProgressListener progress)
      throws IOException {
    Path rebuilt = files.resolveSibling(NEW_FILES);
    // Without this directory, unfinished files would count as finished.
    FileAccess.inheritedBy(files).createDirectory(files);
    Directories.sync(files.resolve(".."));
    try {
      long fileBytes = bytesOf(files);
      Tally copied = new Tally(bytes -> progress.at(Math.min(bytes, fileBytes), 2 * fileBytes));
      StateEngines.create(
          rebuilt, options, target -> read(files, prefixes, target.andThen(copied)));
      Directories.sync(files.resolve(".."));
      double scale = (double) fileBytes / Math.max(1, copied.bytes);
      Tally found =
          new Tally(bytes -> progress.at(fileBytes + (long) (bytes * scale), 2 * fileBytes));
      if (!isIntact(rebuilt, prefixes, found) || !found.matches(copied)) {
        throw new IOException(
            rebuilt + " does not have the entries that were written to it; check the disk");
      }
    } catch (IOException | JournalException.Damaged failed) {
      Directories.deleteAll(rebuilt);
      throw failed;
    } catch (RuntimeException failed) {
      Directories.deleteAll(rebuilt);
      throw new IOException(rebuilt + " cannot be written: " + failed, failed);
    }
  }

  /** Renames the old files, after a {@link #copy}. From here on, the new files count. */
  static void commit(Path files, Path aside) throws IOException {
    Files.move(files, aside);
    Directories.sync(aside.resolve(".."));
  }

  /** Returns the size of the files of a closed database. */
  static long bytesOf(Path files) throws IOException {
    try (Stream<Path> all = Files.list(files)) {
      return all.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /** Puts new files in the place of old ones that were renamed, or deletes unfinished new ones. */
  static void finish(Path files) throws IOException {
    Path rebuilt = files.resolveSibling(NEW_FILES);
    if (Files.exists(files)) {
      Directories.deleteAll(rebuilt);
    } else if (Files.exists(rebuilt)) {
      Files.move(rebuilt, files);
      Directories.sync(files.resolve(".."));
    }
  }

  private static void read(Path files, List<byte[]> prefixes, BiConsumer<byte[], byte[]> consumer)
      throws IOException {
    for (byte[] prefix : prefixes) {
      StateEngines.of(files).read(files, prefix, consumer);
    }
  }

  /** Reads the new files. Their damage is not thrown, as it would count against the old files. */
  private static boolean isIntact(Path rebuilt, List<byte[]> prefixes, Tally found)
      throws IOException {
    try {
      for (byte[] prefix : prefixes) {
        if (!StateEngines.of(rebuilt).read(rebuilt, prefix, found)) {
          return false;
        }
      }
      return true;
    } catch (JournalException.Damaged damaged) {
      return false;
    }
  }

  /** The size and the checksum of a sequence of entries. */
  private static final class Tally implements BiConsumer<byte[], byte[]> {
    private final CRC32 checksum = new CRC32();
    private final LongConsumer onBytes;
    private long bytes;

    private Tally(LongConsumer onBytes) {
      this.onBytes = onBytes;
    }

    @Override
    public void accept(byte[] key, byte[] value) {
      checksum.update(key);
      checksum.update(value);
      bytes += key.length + value.length;
      onBytes.accept(bytes);
    }

    private boolean matches(Tally other) {
      return bytes == other.bytes && checksum.getValue() == other.checksum.getValue();
    }
  }
}
