package io.troupe.compatibility.data;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** The classes of a release or of this checkout, with those of these tests, for other JVMs. */
public record Build(List<Path> classPath, List<String> options) {
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx1g",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:MetaspaceSize=256m",
          "-XX:ReservedCodeCacheSize=256m",
          "-Dpekko.logger-startup-timeout=60s",
          "--add-opens=java.base/java.nio=ALL-UNNAMED");

  /** The class data archives that this JVM has found or written. Guards their writing. */
  private static final Set<Path> ARCHIVES = new HashSet<>();

  private static final Map<Release, List<Path>> JARS = new ConcurrentHashMap<>();

  /** Builds the release from the git history, unless the cache of the builder has it. */
  public static Build of(Release release) throws Exception {
    List<Path> jars = jarsOf(release);
    Build build =
        new Build(jars, OPTIONS)
            .withClasses(placeOf(Assertions.class))
            .withClasses(placeOf(Build.class));
    // The other releases start too seldom. The first jar is in the directory of this very build.
    return release.equals(Release.LATEST)
        ? build.withArchive(jars.get(0).resolveSibling(ClassArchive.fileName()), true)
        : build;
  }

  /** Returns this checkout with a {@link ClassArchive}, which pays only for many starts. */
  public static Build today() throws Exception {
    return todayWithoutArchive()
        .withArchive(placeOf(Build.class).resolveSibling(ClassArchive.fileName()), false);
  }

  /** Has the jars before the directories, as only those can be archived. */
  static Build todayWithoutArchive() {
    List<Path> entries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(Path::of)
            .sorted(Comparator.comparing(Files::isDirectory))
            .toList();
    return new Build(entries, OPTIONS);
  }

  /** An archive of an earlier run is of use only if the jars never change. */
  private Build withArchive(Path archive, boolean outlastsRun) throws Exception {
    synchronized (ARCHIVES) {
      if (!ARCHIVES.contains(archive) && !(outlastsRun && Files.exists(archive))) {
        ClassArchive.write(this, archive);
      }
      ARCHIVES.add(archive);
    }
    return withOptions("-XX:SharedArchiveFile=" + archive);
  }

  /** Runs the builder only once for each release in this JVM. */
  private static List<Path> jarsOf(Release release) throws IOException, InterruptedException {
    if (!JARS.containsKey(release)) {
      JARS.put(release, Files.readAllLines(listOfJars(release)).stream().map(Path::of).toList());
    }
    return JARS.get(release);
  }

  private static Path listOfJars(Release release) throws IOException, InterruptedException {
    Path output = Files.createTempFile("build-releases", ".log");
    try {
      Processes.run(output, List.of("bash", "build-releases", release.commit()));
      List<String> lines = Files.readAllLines(output);
      return Path.of(lines.get(lines.size() - 1));
    } finally {
      Files.delete(output);
    }
  }

  /** Returns the jar or the directory that has a class. */
  public static Path placeOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  public Build withClasses(Path place) {
    return new Build(Stream.concat(classPath.stream(), Stream.of(place)).toList(), options);
  }

  Build withOptions(String... more) {
    return new Build(classPath, Stream.concat(options.stream(), Stream.of(more)).toList());
  }

  /** Returns the class path as the tools of the JDK take it. */
  public String joinedClassPath() {
    return String.join(File.pathSeparator, classPath.stream().map(Path::toString).toList());
  }

  /** Runs a JVM to its end. The arguments begin with the name of its main class. */
  public void run(Path log, List<?> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(options);
    command.addAll(List.of("-cp", joinedClassPath()));
    arguments.forEach(argument -> command.add(argument.toString()));
    Processes.run(log, command);
  }
}
