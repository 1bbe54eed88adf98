package io.troupe.persistence;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * Makes the entries of directories durable. An fsync of a file covers its bytes only. Its name is
 * an entry of the directory, which needs an fsync of its own.
 */
@InternalApi
public final class Directories {
  private static final boolean WINDOWS = System.getProperty("os.name", "").startsWith("Windows");

  private Directories() {}

  /**
   * Creates the directory and its missing parents. All of them are durable when this returns.
   *
   * @throws DataDirectoryException below a {@link DirectoryAnchor} that does not hold
   */
  public static void create(Path directory) throws IOException {
    DirectoryAnchor.require(directory);
    create(directory, FileAccess::inheritedBy);
  }

  /** Does the same, with a given access in the place of the inherited one. */
  public static void create(Path directory, FileAccess access) throws IOException {
    DirectoryAnchor.require(directory);
    create(directory, missing -> access);
  }

  private static void create(Path directory, Function<Path, FileAccess> access) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null) {
      create(parent, access);
    }
    access.apply(directory).createDirectory(directory);
    if (parent != null) {
      sync(parent);
    }
  }

  /** Makes creations, renames and deletions in this directory durable. */
  public static void sync(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    } catch (AccessDeniedException e) {
      // Windows opens no directory as a file; NTFS journals the entries by itself.
      if (!WINDOWS) {
        throw e;
      }
    }
  }

  /** Deletes a directory with all that is in it, if it exists. The deletion is not synced. */
  public static void deleteAll(Path directory) throws IOException {
    if (Files.exists(directory)) {
      List<Path> all;
      try (Stream<Path> files = Files.walk(directory)) {
        all = files.sorted(Comparator.reverseOrder()).toList();
      }
      for (Path each : all) {
        Files.deleteIfExists(each);
      }
    }
  }
}
