package io.troupe.persistence;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.annotation.InternalApi;

/** Names files without overwriting any. */
@InternalApi
public final class FreeNames {
  private FreeNames() {}

  /**
   * Gives a file a name, unless that is taken; it may keep its old one, too. A link fails
   * atomically if the name is taken. Where there are no links, a move checks that first.
   *
   * @return false if the name is taken
   */
  public static boolean give(Path file, Path name) throws IOException {
    try {
      try {
        Files.createLink(name, file);
      } catch (UnsupportedOperationException | FileSystemException e) {
        Files.move(file, name);
      }
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    }
  }
}
