package io.troupe.persistence.state;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.database.StoredEntries;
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

  /** Makes a durable, closed database, after deleting what an interrupted attempt has left. */
  static void create(Path files, StateOptions options, SortedEntries stored) throws IOException {
    Directories.deleteAll(files);
    FileAccess.inheritedBy(files).createDirectory(files);
    try (Handle handle = Handle.open(files, options, Handle.Mode.CREATE)) {
      Ingestion.run(handle, stored);
    }
    Directories.sync(files);
  }

  /**
   * Writes the new files beside the old ones, and compares the entries of both. A failure deletes
   * the new files.
   *
   * @param old opens the old files, unless nothing is needed of them
   * @param prefixes in ascending order
   */
  static void copy(
      Path files,
      StoredEntries.Opener old,
      List<byte[]> prefixes,
      StateOptions options,
      ProgressListener progress)
      throws IOException {
    Path rebuilt = files.resolveSibling(NEW_FILES);
    // Without this directory, unfinished files would count as finished.
    FileAccess.inheritedBy(files).createDirectory(files);
    Directories.sync(files.resolve(".."));
    try {
      long fileBytes = bytesOf(files);
      Tally copied = new Tally(bytes -> progress.at(Math.min(bytes, fileBytes), 2 * fileBytes));
      create(rebuilt, options, target -> read(old, prefixes, target.andThen(copied)));
      Directories.sync(files.resolve(".."));
      double scale = (double) fileBytes / Math.max(1, copied.bytes);
      Tally found =
          new Tally(bytes -> progress.at(fileBytes + (long) (bytes * scale), 2 * fileBytes));
      if (!isIntact(rebuilt, found) || !found.matches(copied)) {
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

  private static void read(
      StoredEntries.Opener old, List<byte[]> prefixes, BiConsumer<byte[], byte[]> consumer)
      throws IOException {
    if (!prefixes.isEmpty()) {
      try (StoredEntries entries = old.open()) {
        for (byte[] prefix : prefixes) {
          entries.read(prefix, consumer);
        }
      }
    }
  }

  /** Reads the new files. Their damage is not thrown, as it would count against the old files. */
  private static boolean isIntact(Path rebuilt, Tally found) throws IOException {
    try (StoredEntries entries = new RocksdbFiles(rebuilt, Handle.Mode.READ)) {
      return entries.read(new byte[0], found);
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
