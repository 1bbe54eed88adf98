package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

/**
 * The directories of runs. They are in memory if the machine allows it: nothing is lost there in a
 * simulated crash. All names are equally long, because messages contain them.
 */
public final class RunDirectories {
  private static final Path MEMORY = Path.of("/dev/shm");

  private RunDirectories() {}

  static Path create() {
    try {
      return Files.createDirectory(
          parent().resolve(prefix(ProcessHandle.current().pid()) + UUID.randomUUID()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void delete(Path directory) {
    try {
      Directories.deleteAll(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes what a process has left that ended in the middle of a run. */
  public static void deleteOf(long pid) throws IOException {
    try (DirectoryStream<Path> left = Files.newDirectoryStream(parent(), prefix(pid) + "*")) {
      for (Path directory : left) {
        Directories.deleteAll(directory);
      }
    }
  }

  /** Returns the setting by which a node takes a directory in this one for a laptop's. */
  static Config asTemporary(Path directory) {
    return ConfigFactory.parseMap(Map.of("java.io.tmpdir", directory.toString()));
  }

  private static Path parent() {
    return Files.isDirectory(MEMORY) ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
  }

  private static String prefix(long pid) {
    return "troupe-run-%08x-".formatted(pid);
  }
}
