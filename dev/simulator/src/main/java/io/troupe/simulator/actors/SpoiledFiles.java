package io.troupe.simulator.actors;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The snapshot files of one node, which can be damaged and mended. */
final class SpoiledFiles {
  private final Path directory;
  private final Map<Path, byte[]> good = new HashMap<>();
  private boolean wereSpoiled;

  /**
   * @param directory with all snapshots of the node, below it; need not exist
   */
  SpoiledFiles(Path directory) {
    this.directory = directory;
  }

  /** Flips a bit in the middle of each file that is there now. */
  void spoil() {
    try {
      for (Path file : files()) {
        byte[] bytes = Files.readAllBytes(file);
        if (bytes.length > 0 && good.putIfAbsent(file, bytes.clone()) == null) {
          bytes[bytes.length / 2] ^= 1;
          Files.write(file, bytes);
          wereSpoiled = true;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives the files back what they held. Those that were deleted meanwhile stay deleted. */
  void mend() {
    try {
      for (Map.Entry<Path, byte[]> file : good.entrySet()) {
        if (Files.exists(file.getKey())) {
          Files.write(file.getKey(), file.getValue());
        }
      }
      good.clear();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** All files are gone. */
  void forget() {
    good.clear();
  }

  /** Returns whether a replica may have met a damaged file. */
  boolean wereSpoiled() {
    return wereSpoiled;
  }

  List<Path> files() {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> file.toString().endsWith(".snapshot")).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
