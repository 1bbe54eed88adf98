package io.troupe.rig;

import io.troupe.testing.DirectoriesInMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** The directories of clusters that no {@code TempDir} of a test holds. */
final class TemporaryDirectories {

  private TemporaryDirectories() {}

  static Path create() {
    try {
      return DirectoriesInMemory.create();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (NoSuchFileException deletedBefore) {
      // A cluster may be closed twice.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
