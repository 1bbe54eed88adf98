package io.troupe.testing;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Makes the temporary directories of tests in memory, which saves the time of their syncs. They are
 * on disk unless the system property {@code tests.inMemory} is true, and the system has a file
 * system in memory that is large enough. The {@code junit-platform.properties} of this jar names
 * this class, so JUnit never has the name without the class.
 */
public final class DirectoriesInMemory implements TempDirFactory {
  private static final Path MEMORY = Path.of("/dev/shm");
  private static final boolean RUNS_NODES =
      DirectoriesInMemory.class.getResource("/io/troupe/actors/Troupe.class") != null;
  private static final long ENOUGH_BYTES = 4L << 30;

  @Override
  public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
      throws IOException {
    return create();
  }

  /** Makes such a directory without JUnit. The caller deletes it. */
  public static Path create() throws IOException {
    return Boolean.getBoolean("tests.inMemory") && hasRoomInMemory()
        ? Files.createTempDirectory(RUNS_NODES ? linkToMemory() : MEMORY, "junit-")
        : Files.createTempDirectory("junit-");
  }

  /** A node whose directory is not below {@code java.io.tmpdir} would be a server. */
  private static Path linkToMemory() throws IOException {
    Path link =
        Path.of(
            System.getProperty("java.io.tmpdir"),
            "troupe-memory-" + System.getProperty("user.name"));
    try {
      return Files.createSymbolicLink(link, MEMORY);
    } catch (FileAlreadyExistsException _) {
      return link;
    }
  }

  private static boolean hasRoomInMemory() throws IOException {
    return Files.isWritable(MEMORY) && Files.getFileStore(MEMORY).getUsableSpace() > ENOUGH_BYTES;
  }
}
