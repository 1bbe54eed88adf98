package io.troupe.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The last release as a contestant. It is built from the git history when it is first needed. */
final class Release {
  static final String COMMIT = "58752d80";

  private static final Path CHECKOUT = Path.of(System.getProperty("bench.checkout", "."));
  private static final Path BUILDS =
      Path.of(System.getProperty("bench.releases", CHECKOUT + "/bench/target/releases"));
  private static final String LIBRARIES = "target/bench.classpath";

  private Release() {}

  /** Returns a class path on which today's benchmarks run against the release. */
  static String classPath() throws ForkedJvm.RunFailed, IOException, InterruptedException {
    Path tree = BUILDS.toAbsolutePath().resolve(COMMIT);
    Path libraries = tree.resolve("sharding").resolve(LIBRARIES);
    if (!Files.exists(libraries)) {
      build(tree);
    }
    List<Path> entries = new ArrayList<>();
    entries.add(tree.resolve("sharding/target/classes"));
    entries.add(tree.resolve("testkit/target/classes"));
    split(Files.readString(libraries).strip()).forEach(entries::add);
    List<Path> names = entries.stream().map(Path::getFileName).toList();
    split(System.getProperty("java.class.path"))
        .filter(entry -> isOfBenchmarks(entry) || (isLibrary(entry) && !isIn(names, entry)))
        .forEach(entries::add);
    return String.join(File.pathSeparator, entries.stream().map(Path::toString).toList());
  }

  private static Stream<Path> split(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator, -1)).map(Path::of);
  }

  private static boolean isOfBenchmarks(Path entry) {
    return Files.isDirectory(entry.resolve("io/troupe/bench"));
  }

  private static boolean isLibrary(Path entry) {
    String name = String.valueOf(entry.getFileName());
    return name.endsWith(".jar") && !name.startsWith("troupe-");
  }

  private static boolean isIn(List<Path> names, Path entry) {
    return names.contains(entry.getFileName());
  }

  private static void build(Path tree)
      throws ForkedJvm.RunFailed, IOException, InterruptedException {
    Files.createDirectories(tree);
    Path log = tree.resolveSibling(COMMIT + ".log");
    String tar = tree.resolveSibling(COMMIT + ".tar").toString();
    System.err.println("building release " + COMMIT + " once, in " + tree + " ...");
    run(CHECKOUT, log, "git", "archive", "--output", tar, COMMIT);
    run(tree, log, "tar", "xf", tar);
    // The phase test-compile, without tests, lets the modules find each other's test classes.
    run(
        tree,
        log,
        "mvn",
        "-B",
        "-ntp",
        "--projects=testkit,sharding",
        "--also-make",
        "-Dmaven.test.skip",
        "-DincludeScope=runtime",
        "-Dmdep.outputFile=" + LIBRARIES,
        "test-compile",
        "dependency:build-classpath");
  }

  private static void run(Path directory, Path log, String... command)
      throws ForkedJvm.RunFailed, IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (process.waitFor() != 0) {
      throw new ForkedJvm.RunFailed(
          "release %s could not be built: %s failed; see %s. A shallow clone needs git fetch --unshallow."
              .formatted(COMMIT, command[0], log));
    }
  }
}
