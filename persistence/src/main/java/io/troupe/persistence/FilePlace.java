package io.troupe.persistence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * A path, and the file that it led to. Writes to an open file succeed although the file has lost
 * its name, and no later start finds them. Keep the file open: a file system may give the key of a
 * deleted file to a new file.
 *
 * @param key null if the file system has no keys; then only a missing file is noticed
 */
@InternalApi
public record FilePlace(Path path, @Nullable Object key) {

  /** Notes the file that a path leads to now. Does not open the file. */
  public static FilePlace of(Path path) throws IOException {
    return new FilePlace(path, keyOf(path));
  }

  private static @Nullable Object keyOf(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /** Returns what has become of the file; empty if the path still leads to it. */
  public Optional<String> whyLost() {
    try {
      return Objects.equals(keyOf(path), key)
          ? Optional.empty()
          : Optional.of(path + " was replaced");
    } catch (NoSuchFileException missing) {
      return Optional.of(path + " was deleted or moved");
    } catch (IOException failed) {
      return Optional.of(path + " cannot be reached (" + failed + ")");
    }
  }
}
