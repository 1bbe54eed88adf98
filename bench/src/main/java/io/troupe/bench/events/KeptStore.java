package io.troupe.bench.events;

import io.troupe.bench.driver.ClusterSpec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The files of a filled store whose nodes have stopped. Each run gets a copy. The nodes remember
 * each other's ports, so those are kept too.
 */
record KeptStore(Path directory) {
  /** Is written last, so a store without this file is not whole. */
  private Path ports() {
    return directory.resolve("ports");
  }

  boolean exists() {
    return Files.exists(ports());
  }

  void keep(ClusterSpec stopped) throws IOException {
    Files.createDirectories(directory.resolveSibling(""));
    copy(stopped.directory(), directory);
    Files.write(ports(), stopped.ports().stream().map(String::valueOf).toList());
  }

  /** Copies the store to a new directory. */
  ClusterSpec copyTo(Path target) throws IOException {
    copy(directory, target);
    return new ClusterSpec(
        target, Files.readAllLines(ports()).stream().map(Integer::valueOf).toList());
  }

  /** Syncs each file, or the kernel would write it during a measurement. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path file : all.toList()) {
        try (FileChannel copy =
            FileChannel.open(Files.copy(file, to.resolve(from.relativize(file))))) {
          copy.force(false);
        }
      }
    }
  }
}
