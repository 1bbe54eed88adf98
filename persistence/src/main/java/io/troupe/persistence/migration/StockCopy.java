package io.troupe.persistence.migration;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies a LevelDB that must stay as it is, since opening it would write to it. The lock of that
 * LevelDB is held meanwhile, so that no other process opens it. Native LevelDB does not notice a
 * lock of the same process.
 */
final class StockCopy {
  private static final String LOCK = "LOCK";

  private StockCopy() {}

  /** Returns how many bytes there are to copy. */
  static long bytes(Path from) throws IOException {
    long bytes = 0;
    for (Path file : files(from)) {
      bytes += Files.size(file);
    }
    return bytes;
  }

  /**
   * Makes the copy.
   *
   * @throws DataDirectoryException if the LevelDB is in use, or the disk is too small
   */
  static void make(Path from, Path to) throws IOException {
    Directories.create(to);
    requireSpace(from, to);
    Path lock = from.resolve(LOCK);
    if (!Files.exists(lock)) {
      copy(from, to);
      return;
    }
    try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.READ);
        FileLock held = channel.tryLock(0, Long.MAX_VALUE, true)) {
      if (held == null) {
        throw inUse(from);
      }
      copy(from, to);
    } catch (OverlappingFileLockException e) {
      throw inUse(from);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    for (Path file : files(from)) {
      Files.copy(file, to.resolve(file.getFileName().toString()));
    }
  }

  private static List<Path> files(Path from) throws IOException {
    try (Stream<Path> files = Files.list(from)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !file.getFileName().toString().matches("LOCK|LOG|LOG\\.old"))
          .toList();
    }
  }

  /**
   * Refuses a new directory that lies in the old one, and so would change it.
   *
   * @throws DataDirectoryException if it does
   */
  static void requireOutside(Path from, Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().normalize().getParent();
    while (parent != null && !Files.exists(parent)) {
      parent = parent.getParent();
    }
    if (parent != null && parent.toRealPath().startsWith(from.toRealPath())) {
      throw new DataDirectoryException(
          directory
              + " is inside "
              + from
              + ", which must stay unchanged; name a directory outside it");
    }
  }

  private static void requireSpace(Path from, Path to) throws IOException {
    long needed = 2 * bytes(from);
    long free = Files.getFileStore(to).getUsableSpace();
    if (free < needed) {
      throw new DataDirectoryException(
          String.format(
              "a copy of %s, and the new journal, take at least %,d MiB; there are %,d MiB free in"
                  + " %s: make room, or name a directory on a larger disk",
              from, needed >> 20, free >> 20, to));
    }
  }

  private static DataDirectoryException inUse(Path from) {
    return new DataDirectoryException(
        from + " is in use by a process; stop it, or its later writes would not be migrated");
  }
}
