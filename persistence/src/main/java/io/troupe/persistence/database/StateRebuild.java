package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Replaces the files of a closed state database by new ones that have a part of its entries.
 *
 * <p>The new files are complete and durable before the old ones are renamed. So a crash leaves the
 * old files in their place, or else the new ones under {@link #NEW_FILES}, for {@link #finish}.
 */
final class StateRebuild {
  private static final String NEW_FILES = "rebuilt";

  private StateRebuild() {}

  /** See {@link StateDatabase#rebuild}. */
  static void run(Path files, Path aside, List<byte[]> prefixes, StateOptions options)
      throws IOException {
    Path rebuilt = files.resolveSibling(NEW_FILES);
    // Without this directory, unfinished files would count as finished.
    FileAccess.inheritedBy(files).createDirectory(files);
    Directories.sync(files.resolve(".."));
    try {
      StateEngines.create(rebuilt, options, target -> read(files, prefixes, target));
      Directories.sync(files.resolve(".."));
      read(rebuilt, prefixes, (key, value) -> {});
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

  private static void read(Path files, List<byte[]> prefixes, BiConsumer<byte[], byte[]> consumer)
      throws IOException {
    for (byte[] prefix : prefixes) {
      StateEngines.of(files).read(files, prefix, consumer);
    }
  }
}
