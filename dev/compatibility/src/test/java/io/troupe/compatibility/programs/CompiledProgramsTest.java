package io.troupe.compatibility.programs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Release;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compiles programs against the jars of their release, and runs the class files on this build. Runs
 * in the profile {@code releases}.
 */
@EnabledIfSystemProperty(named = Release.BUILDS, matches = ".+")
class CompiledProgramsTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  static List<Release> releases() {
    return Release.ALL;
  }

  /** Also keeps what a new program sees on its release, for {@link RecompiledProgramsTest}. */
  @ParameterizedTest
  @MethodSource("releases")
  void a_program_compiled_against_a_release_sees_the_same_on_this_build(Release release)
      throws Exception {
    Programs programs = new Programs(release.commit());
    List<Path> released = release.classPath();
    programs.compile(
        released.stream().map(Path::toString).collect(joining(File.pathSeparator)), directory);

    assertThat(programs.names()).isNotEmpty();
    for (String name : programs.names()) {
      Path before = run(name, released, "released");
      if (!Files.exists(programs.expected(name))) {
        Files.copy(before, programs.expected(name));
      }
      assertThat(before).hasSameTextualContentAs(programs.expected(name));

      assertThat(run(name, Release.todaysClassPath(), "today")).hasSameTextualContentAs(before);
    }
  }

  /** Returns the file with what the program saw. */
  private Path run(String name, List<Path> troupe, String label) throws Exception {
    Path own = Files.createDirectory(directory.resolve(name + "-" + label));
    List<Path> classPath = new ArrayList<>(troupe);
    classPath.add(directory);
    Release.runJava(
        classPath,
        own.resolve("log"),
        "Program",
        name,
        own.resolve("data"),
        own.resolve("seen.txt"));
    return own.resolve("seen.txt");
  }
}
