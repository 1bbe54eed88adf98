package io.troupe.sharding.internal.shard.machine.blocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.jpountz.lz4.LZ4Factory;

/** Loads LZ4: as a native library where that is possible, and otherwise in Java. */
final class Lz4Library {
  /** Begins the name of the copy that the library unpacks into {@code java.io.tmpdir}. */
  private static final String COPY = "/liblz4-java-";

  private Lz4Library() {}

  /** On Linux the copy is deleted at once, so that a killed process leaves none behind. */
  static LZ4Factory load() {
    LZ4Factory lz4 = LZ4Factory.fastestInstance();
    try {
      Files.readAllLines(Path.of("/proc/self/maps"), ISO_8859_1).stream()
          .filter(line -> line.contains(COPY))
          .forEach(line -> new File(line.substring(line.indexOf('/'))).delete());
    } catch (IOException otherSystem) {
      // The library deletes its copy when this JVM exits, or else at a later start.
    }
    return lz4;
  }
}
