package io.troupe.compatibility.data;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.troupe.compatibility.data.Scenario.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file with the parsed and verified classes of a node, which halves the CPU of a JVM's start. It
 * costs as much as it saves in five starts. A JVM ignores an archive that does not fit its jars.
 */
final class ClassArchive {
  private ClassArchive() {}

  /** Returns the name of an archive for this JDK. */
  static String fileName() {
    String jdk = System.getProperty("java.vendor") + "-" + System.getProperty("java.vm.version");
    return "classes-" + jdk.replaceAll("[^A-Za-z0-9.]+", "-") + ".jsa";
  }

  /**
   * Archives the classes that a node loads from the jars at the front of the build's class path.
   * The file appears whole or not at all.
   */
  static void write(Build build, Path archive) throws IOException, InterruptedException {
    Path scratch = Files.createTempDirectory(archive.getParent(), "archiving");
    Path log = scratch.resolve("log");
    Path names = scratch.resolve("classes.txt");
    Path written = scratch.resolve("classes.jsa");
    build
        .withOptions("-XX:DumpLoadedClassList=" + names)
        .run(log, Scenario.command("write", scratch, Engine.NATIVE, 0, List.of(Scenario.EFFECTS)));
    new Build(build.classPath().stream().takeWhile(Files::isRegularFile).toList(), build.options())
        .withOptions(
            "-Xshare:dump", "-XX:SharedClassListFile=" + names, "-XX:SharedArchiveFile=" + written)
        .run(log, List.of());
    Files.move(written, archive, ATOMIC_MOVE);
    try (Stream<Path> files = Files.walk(scratch)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
