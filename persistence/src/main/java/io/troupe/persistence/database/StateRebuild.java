package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Replaces the files of a closed state database by new ones that have a part of its entries.
 *
 * <p>The new files are complete and durable before the old ones are renamed. So a crash leaves the
 * old files in their place, or else the new ones under {@link #NEW_FILES}, for {@link #finish}.
 */
final class StateRebuild {
  private static final String NEW_FILES = "rebuilt";
  private static final int BATCH_BYTES = 1 << 20;

  private final Database target;
  private Puts batch = new Puts();
  private long batchBytes;

  private StateRebuild(Database target) {
    this.target = target;
  }

  /** See {@link StateDatabase#rebuild}. */
  static void run(Path files, Path aside, List<byte[]> prefixes, DatabaseOptions options)
      throws IOException {
    Path rebuilt = files.resolveSibling(NEW_FILES);
    // Without this directory, unfinished files would count as finished.
    FileAccess.inheritedBy(files).createDirectory(files);
    Directories.sync(files.resolve(".."));
    try {
      try (Database target = FoundDatabase.create(rebuilt, options)) {
        new StateRebuild(target).copy(files, prefixes);
      }
      Directories.sync(rebuilt);
      Directories.sync(files.resolve(".."));
      requireCopied(rebuilt, prefixes);
    } catch (IOException | JournalException.Damaged failed) {
      Directories.deleteAll(rebuilt);
      throw failed;
    } catch (RuntimeException failed) {
      Directories.deleteAll(rebuilt);
      throw new IOException(rebuilt + " cannot be written: " + failed, failed);
    }
    Files.move(files, aside);
    Directories.sync(aside.resolve(".."));
    finish(files);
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

  private void copy(Path files, List<byte[]> prefixes) throws IOException {
    if (!prefixes.isEmpty()) {
      StateFiles source = new StateFiles(files);
      for (byte[] prefix : prefixes) {
        source.read(prefix, this::put);
      }
      write();
      target.makeTable();
      write(); // makeTable reports no failure, but a write after a failed flush does
    }
  }

  private static void requireCopied(Path rebuilt, List<byte[]> prefixes) throws IOException {
    StateFiles copied = new StateFiles(rebuilt);
    for (byte[] prefix : prefixes) {
      copied.read(prefix, (key, value) -> {});
    }
  }

  private void put(byte[] key, byte[] value) {
    batch.put(key, value);
    batchBytes += key.length + value.length;
    if (batchBytes >= BATCH_BYTES) {
      write();
    }
  }

  private void write() {
    target.write(List.of(batch));
    batch = new Puts();
    batchBytes = 0;
  }
}
