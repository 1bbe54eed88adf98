package io.troupe.sharding.internal.shard.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The damaged databases that were set aside in the shards' directory. One may have the last copy of
 * a shard, so they are kept until all replicas of this node have a state again.
 */
final class DamagedCopies {
  /** A disk that damages more before the node is whole again is not given another database. */
  static final int MAX = 3;

  private static final String PREFIX = "damaged-";

  private DamagedCopies() {}

  /** Returns those in a directory. */
  static List<Path> in(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().matches(PREFIX + "[0-9]+"))
          .sorted()
          .toList();
    }
  }

  /** Returns a name for one more. */
  static String nextName(Path directory) {
    int number = 1;
    while (Files.exists(directory.resolve(PREFIX + number))) {
      number++;
    }
    return PREFIX + number;
  }
}
