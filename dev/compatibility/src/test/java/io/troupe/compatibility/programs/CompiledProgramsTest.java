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
import org.junit.jupiter.params.provider.FieldSource;

/** Compiles programs against the jars of their release, and runs the class files on this build. */
@NeedsBuiltReleases
class CompiledProgramsTest {
  private static final String RELEASES = "io.troupe.compatibility.data.Release#ALL";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @ParameterizedTest
  @FieldSource(RELEASES)
  void a_program_compiled_against_a_release_sees_the_same_on_this_build(Release release)
      throws Exception {
    Programs programs = compile(release);
    Path seen = Files.createDirectory(directory.resolve("today"));

    Programs.runInThisJvm(directory, arguments(programs, seen));

    assertAsKept(programs, seen);
  }

  /** Keeps what a program sees, if that is not kept yet. */
  @ParameterizedTest
  @FieldSource(RELEASES)
  @Tag("soak")
  void a_program_sees_on_its_release_what_is_kept(Release release) throws Exception {
    Programs programs = compile(release);
    Path seen = Files.createDirectory(directory.resolve("released"));
    List<String> command = new ArrayList<>(List.of("Program"));
    command.addAll(arguments(programs, seen));

    Build.of(release).withClasses(directory).run(seen.resolve("log"), command);

    keepWhatIsNew(programs, seen);
    assertAsKept(programs, seen);
  }

  private Programs compile(Release release) throws Exception {
    Programs programs = new Programs(release.commit());
    programs.compile(Build.of(release).joinedClassPath(), directory);
    assertThat(programs.names()).isNotEmpty();
    return programs;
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

  /** Returns the arguments that have the programs write what they see into a directory. */
  private static List<String> arguments(Programs programs, Path seen) throws Exception {
    List<String> arguments = new ArrayList<>();
    for (String name : programs.names()) {
      arguments.addAll(List.of(name, "" + seen.resolve(name), "" + seen.resolve(name + ".txt")));
    }
    return arguments;
  }
}
