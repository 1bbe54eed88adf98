package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.assertj.core.api.Assertions;

/**
 * A released commit: the data that it stored, which is kept in the repository, and its jars, which
 * are built from the git history.
 *
 * @param level the highest compatibility level that it understands; 0 if it knows none
 */
public record Release(String commit, int level, List<Scenario> scenarios) {
  /** The system property that names the directory in which releases are built. */
  public static final String BUILDS = "releases.directory";

  static final Release FIRST =
      new Release("468f6c9", 0, List.of(Scenario.JOURNAL, Scenario.GROUPS));
  static final Release SECOND =
      new Release("58752d80", 1, List.of(Scenario.JOURNAL, Scenario.GROUPS, Scenario.ENTITIES));
  static final Release THIRD =
      new Release("2c5f7b03", 2, List.of(Scenario.JOURNAL, Scenario.GROUPS, Scenario.BACKUPS));
  static final Release LATEST =
      new Release(
          "b4105cb2",
          3,
          List.of(Scenario.JOURNAL, Scenario.GROUPS, Scenario.BACKUPS, Scenario.EFFECTS));
  public static final List<Release> ALL = List.of(FIRST, SECOND, THIRD, LATEST);

  private static final Path STORED = Path.of("src/test/resources/stored");

  /** The options of the JVMs that tests start. */
  static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx512m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "--add-opens=java.base/java.nio=ALL-UNNAMED");

  @Override
  public String toString() {
    return commit;
  }

  Path archive(Scenario scenario, Engine engine) {
    return STORED.resolve(commit).resolve(scenario.fileName(engine));
  }

  /** Returns the file with the release's {@link Encodings}. */
  Path encodings() {
    return STORED.resolve(commit).resolve("encodings.txt");
  }

  void unpack(Scenario scenario, Engine engine, Path target) throws IOException {
    unpack(archive(scenario, engine), target);
  }

  static void unpack(Path archive, Path target) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      copy(zip.getPath("/"), target);
    }
  }

  void pack(Scenario scenario, Engine engine, Path source) throws IOException {
    Files.createDirectories(STORED.resolve(commit));
    try (FileSystem zip =
        FileSystems.newFileSystem(archive(scenario, engine), Map.of("create", "true"))) {
      copy(source, zip.getPath("/"));
    }
  }

  /** Leaves out LevelDB's diary, which names the paths of the machine. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else if (!file.endsWith("LOG") && !file.endsWith("LOG.old")) {
          Files.copy(file, copy);
        }
      }
    }
  }

  /** Returns the release's jars and these tests' classes. Builds the release if it is not built. */
  public List<Path> classPath() throws Exception {
    Path app = launcherIn(build());
    List<Path> entries = new ArrayList<>();
    entries.add(placeOf(Release.class));
    entries.add(placeOf(Assertions.class));
    entries.add(app.resolve("classes"));
    for (String entry :
        Files.readString(app.resolve("troupe.classpath")).strip().split(File.pathSeparator, -1)) {
      entries.add(Path.of(entry));
    }
    if (entries.stream().noneMatch(jar -> jar.toString().contains("pekko-persistence-typed"))) {
      entries.add(
          placeOf(EventSourcedBehavior.class)); // the application of 468f6c9 does not use it
    }
    return entries;
  }

  public static List<Path> todaysClassPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .toList();
  }

  private static Path placeOf(Class<?> type) throws URISyntaxException {
    URI place = type.getProtectionDomain().getCodeSource().getLocation().toURI();
    return Path.of(place);
  }

  /** Returns the build directory in which the release writes the class path of its launcher. */
  private Path launcherIn(Path tree) {
    return tree.resolve(launcherModule()).resolve("target");
  }

  private String launcherModule() {
    return level < 2 ? "app" : level == 2 ? "demo" : "dev/demo";
  }

  private synchronized Path build() throws Exception {
    Path tree = Path.of(System.getProperty(BUILDS)).toAbsolutePath().resolve(commit);
    if (!Files.exists(launcherIn(tree).resolve("troupe.classpath"))) {
      Files.createDirectories(tree);
      Path log = tree.resolveSibling(commit + ".log");
      String tar = tree.resolveSibling(commit + ".tar").toString();
      System.out.println("Building release " + commit + ", which takes minutes; see " + log);
      run(Path.of("../.."), log, List.of("git", "archive", "--output", tar, commit));
      run(tree, log, List.of("tar", "xf", tar));
      // As the launcher of each release builds it: without its tests, which nothing here needs.
      run(
          tree,
          log,
          List.of(
              "mvn",
              "-B",
              "-ntp",
              "-Dmaven.test.skip=true",
              "-Dspotless.check.skip=true",
              "-pl",
              launcherModule(),
              "-am",
              "package"));
    }
    return tree;
  }

  /** Runs a program in a JVM of its own. */
  static void runJava(List<Path> classPath, Path log, Class<?> main, Object... arguments)
      throws Exception {
    runJava(classPath, log, main.getName(), arguments);
  }

  /** Runs a program whose class is not on the class path of the tests. */
  public static void runJava(List<Path> classPath, Path log, String main, Object... arguments)
      throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.add("-cp");
    command.add(String.join(File.pathSeparator, classPath.stream().map(Path::toString).toList()));
    command.add(main);
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    run(Path.of("."), log, command);
  }

  private static void run(Path directory, Path log, List<String> command) throws Exception {
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    try {
      assertThat(process.waitFor(20, TimeUnit.MINUTES) && process.exitValue() == 0)
          .withFailMessage("%s has failed; see %s", command.get(0), log)
          .isTrue();
    } finally {
      process.destroyForcibly();
    }
  }
}
