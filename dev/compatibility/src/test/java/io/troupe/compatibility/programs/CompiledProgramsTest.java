package io.troupe.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Build;
import io.troupe.compatibility.data.NeedsBuiltReleases;
import io.troupe.compatibility.data.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles programs against the jars of their release, and runs the class files on this build. */
@NeedsBuiltReleases
class CompiledProgramsTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  static List<Release> releases() {
    return Release.TRIES_REST
        ? Release.ALL.stream().filter(it -> !it.equals(Release.LATEST)).toList()
        : Release.ALL;
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Tag("sampled")
  void a_program_compiled_against_a_release_sees_the_same_on_this_build(Release release)
      throws Exception {
    Programs programs = new Programs(release.commit());
    Build released = Build.of(release);
    programs.compile(released.joinedClassPath(), directory);
    assertThat(programs.names()).isNotEmpty();

    // Neither a release nor its programs change, so the latest one serves as a sample.
    if (release.equals(Release.LATEST) || Release.TRIES_REST) {
      Path seen = run(programs, released, "released");
      keepWhatIsNew(programs, seen);
      assertAsKept(programs, seen);
    }
    if (!Release.TRIES_REST) {
      assertAsKept(programs, run(programs, Build.today(), "today"));
    }
  }

  private static void keepWhatIsNew(Programs programs, Path seen) throws Exception {
    for (String name : programs.names()) {
      if (!Files.exists(programs.expected(name))) {
        Files.copy(seen.resolve(name + ".txt"), programs.expected(name));
      }
    }
  }

  private static void assertAsKept(Programs programs, Path seen) throws Exception {
    for (String name : programs.names()) {
      assertThat(seen.resolve(name + ".txt")).hasSameTextualContentAs(programs.expected(name));
    }
  }

  /** Runs the programs in one JVM, and returns the directory with what each of them saw. */
  private Path run(Programs programs, Build troupe, String label) throws Exception {
    Path own = Files.createDirectory(directory.resolve(label));
    List<Object> arguments = new ArrayList<>(List.of("Program"));
    for (String name : programs.names()) {
      arguments.addAll(List.of(name, own.resolve(name), own.resolve(name + ".txt")));
    }
    troupe.withClasses(directory).run(own.resolve("log"), arguments);
    return own;
  }
}
