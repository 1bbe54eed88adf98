package io.troupe.persistence.commit;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * A directory that gets its name only when it is complete. Until then it is called {@code
 * NAME.SUFFIX}. What an interrupted attempt has left there is replaced by the next attempt.
 */
public record NewDirectory(Path making, Path target) {

  /**
   * Begins to make a directory.
   *
   * @throws DataDirectoryException if there is something in the target
   */
  public static NewDirectory at(Path target, String suffix) throws IOException {
    requireFree(target);
    Path making = beside(target, suffix);
    clear(making);
    return new NewDirectory(making, target);
  }

  /**
   * Deletes what an interrupted attempt has left, and nothing else. Whoever makes a directory holds
   * its lock, as a {@link DataDirectory} that is marked as a journal's.
   *
   * @throws DataDirectoryException if the attempt still goes on, or the directory is something else
   */
  public static void clear(Path making) throws IOException {
    if (!Files.exists(making)) {
      return;
    }
    try (DataDirectory left = DataDirectory.open(making, StoreDirectory.OWNER)) {
      Directories.deleteAll(left.path());
    } catch (DataDirectoryException e) {
      throw new DataDirectoryException(
          making + " is needed as a temporary directory, but cannot be used: " + e.getMessage(), e);
    }
  }

  /** Gives the directory its name. This is durable when this returns. */
  public void finish() throws IOException {
    Files.deleteIfExists(target);
    Files.move(making, target, StandardCopyOption.ATOMIC_MOVE);
    Directories.sync(making.resolveSibling("."));
  }

  /** Returns the name that the directory has until it is complete. */
  public static Path beside(Path directory, String suffix) {
    Path path = directory.toAbsolutePath().normalize();
    return path.resolveSibling(path.getFileName() + suffix);
  }

  /**
   * Refuses a directory that has something in it.
   *
   * @throws DataDirectoryException if there is something in the directory
   */
  public static void requireFree(Path directory) throws IOException {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new DataDirectoryException(
          directory + " is a file; name a directory that does not exist");
    }
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        if (files.findAny().isPresent()) {
          throw new DataDirectoryException(
              "directory "
                  + directory
                  + " is not empty: a new journal never overwrites existing files; name a"
                  + " directory that does not exist");
        }
      }
    }
  }
}
