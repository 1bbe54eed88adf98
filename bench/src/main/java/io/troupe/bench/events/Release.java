package io.troupe.bench.events;

import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.RunFailed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An earlier commit as a contestant. It is built from the git history when it is first needed. */
final class Release {
  static final Path CHECKOUT = Path.of(System.getProperty("bench.checkout", "."));
  private static final Path BUILDS =
      Path.of(System.getProperty("bench.releases", CHECKOUT + "/bench/target/releases"));
  private static final String LIBRARIES = "target/bench.classpath";

  private Release() {}

  /** Returns a class path on which today's benchmarks run against the release. */
  static String classPath(String commit) throws RunFailed, IOException {
    Path tree = BUILDS.toAbsolutePath().resolve(commit);
    Path libraries = tree.resolve("sharding").resolve(LIBRARIES);
    if (!Files.exists(libraries)) {
      build(commit);
    }
    List<Path> entries = new ArrayList<>();
    entries.add(tree.resolve("sharding/target/classes"));
    entries.add(tree.resolve("testkit/target/classes"));
    split(Files.readString(libraries).strip()).forEach(entries::add);
    List<Path> names = entries.stream().map(Path::getFileName).toList();
    split(ForkedJvm.CLASS_PATH)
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

  /** Returns a directory with the sources of the release. */
  static Path sources(String commit) throws RunFailed, IOException {
    Path tree = BUILDS.toAbsolutePath().resolve(commit);
    Path log = tree.resolveSibling(commit + ".log");
    String tar = tree.resolveSibling(commit + ".tar").toString();
    Files.createDirectories(tree);
    // The files get the time of the commit, so a build of them stays up to date.
    run(CHECKOUT, log, "git", "archive", "--output", tar, commit);
    run(tree, log, "tar", "xf", tar);
    return tree;
  }

  private static void build(String commit) throws RunFailed, IOException {
    Path tree = sources(commit);
    Path log = tree.resolveSibling(commit + ".log");
    System.err.println("building commit " + commit + " once, in " + tree + " ...");
    // The modules find each other's test classes and shaded libraries only as jars.
    run(
        tree,
        log,
        "mvn",
        "-B",
        "-ntp",
        "--projects=testkit,sharding",
        "--also-make",
        "-DskipTests",
        "-DincludeScope=runtime",
        "-Dmdep.outputFile=" + LIBRARIES,
        "package",
        "dependency:build-classpath");
  }

  private static void run(Path directory, Path log, String... command)
      throws RunFailed, IOException {
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (process.onExit().join().exitValue() != 0) {
      throw new RunFailed(
          "%s failed; see %s. A shallow clone needs git fetch --unshallow."
              .formatted(command[0], log));
    }
  }
}
