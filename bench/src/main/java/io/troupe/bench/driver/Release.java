package io.troupe.bench.driver;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Another build as a contestant: an earlier commit, which is built from the git history when it is
 * first needed, or a directory with classes that replace those of the present build.
 */
public final class Release {
  /** The name of the present build, beside the hashes of commits. */
  public static final String PRESENT = "troupe";

  public static final Path CHECKOUT = Path.of(System.getProperty("bench.checkout", "."));
  private static final Path BUILDS =
      Path.of(System.getProperty("bench.releases", CHECKOUT + "/bench/target/releases"));
  private static final String LIBRARIES = "target/bench.classpath";

  /** A module that early releases lack. */
  private static final String PROJECTION = "integrations/projection";

  private Release() {}

  /** Returns the hash of the checkout's commit, with "-dirty" if a file has changed since. */
  static String presentCommit() {
    try {
      Process git =
          new ProcessBuilder("git", "describe", "--always", "--dirty", "--exclude=*")
              .directory(CHECKOUT.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (BufferedReader output = git.inputReader(StandardCharsets.UTF_8)) {
        return Objects.requireNonNullElse(output.readLine(), "unknown");
      }
    } catch (IOException _) {
      return "unknown"; // git is not installed
    }
  }

  public static boolean isCommit(String name) {
    return name.matches("[0-9a-f]{7,40}");
  }

  /** Returns whether a commit is built already, or can be built from the checkout's history. */
  static boolean isAvailable(String commit) {
    if (isBuilt(commit)) {
      return true;
    }
    try {
      Process git =
          new ProcessBuilder("git", "cat-file", "-e", commit + "^{commit}")
              .directory(CHECKOUT.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return git.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      throw new UncheckedIOException("building commit " + commit + " needs git; install git", e);
    }
  }

  private static boolean isBuilt(String commit) {
    Path tree = BUILDS.resolve(commit);
    Path projection = tree.resolve(PROJECTION);
    return Files.exists(tree.resolve("sharding").resolve(LIBRARIES))
        && (!Files.exists(projection) || Files.exists(projection.resolve(LIBRARIES)));
  }

  /** Returns whether a name is the hash of a commit, or a directory's path with a slash. */
  public static boolean isOtherBuild(String name) {
    return isCommit(name) || isDirectory(name);
  }

  private static boolean isDirectory(String name) {
    return name.contains(File.separator) && Files.isDirectory(Path.of(name));
  }

  /** Returns the name for reports and files: of a directory, its last part. */
  public static String title(String name) {
    return String.valueOf(Path.of(name).getFileName());
  }

  /**
   * Returns a class path on which the benchmarks run against another build, or else against the
   * present one. None has the module that records metrics.
   */
  public static String classPath(String name) throws RunFailed, IOException {
    if (isCommit(name)) {
      return classPathOfCommit(name);
    } else if (isDirectory(name)) {
      return Path.of(name).toAbsolutePath() + File.pathSeparator + classPath(PRESENT);
    }
    return split(ForkedJvm.CLASS_PATH)
        .filter(entry -> !entry.toString().contains("troupe-management"))
        .filter(entry -> !Files.isDirectory(entry.resolve("io/troupe/management")))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String classPathOfCommit(String commit) throws RunFailed, IOException {
    Path tree = BUILDS.toAbsolutePath().resolve(commit);
    Path libraries = tree.resolve("sharding").resolve(LIBRARIES);
    Path projection = tree.resolve(PROJECTION);
    if (!isBuilt(commit)) {
      build(commit);
    }
    List<Path> entries = new ArrayList<>();
    entries.add(tree.resolve("sharding/target/classes"));
    entries.add(tree.resolve("testkit/target/classes"));
    entries.add(projection.resolve("target/classes"));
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

  private static void build(String commit) throws RunFailed, IOException {
    Path tree = BUILDS.toAbsolutePath().resolve(commit);
    Path log = tree.resolveSibling(commit + ".log");
    String tar = tree.resolveSibling(commit + ".tar").toString();
    Files.createDirectories(tree);
    // The files get the time of the commit, so a build of them stays up to date.
    run(CHECKOUT, log, "git", "archive", "--output", tar, commit);
    run(tree, log, "tar", "xf", tar);

    System.err.println("building commit " + commit + " once, in " + tree + " ...");
    // The modules find each other's test classes and shaded libraries only as jars.
    run(
        tree,
        log,
        "mvn",
        "-B",
        "-ntp",
        "--projects=testkit,sharding"
            + (Files.exists(tree.resolve(PROJECTION)) ? "," + PROJECTION : ""),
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
      throw new RunFailed("%s failed; see %s".formatted(command[0], log));
    }
  }
}
