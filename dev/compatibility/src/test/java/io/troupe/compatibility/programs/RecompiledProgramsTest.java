package io.troupe.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles all programs against this build, and runs the one that needs no ActorSystem. */
@Tag("ci")
class RecompiledProgramsTest {
  private static final String QUICK = "Values";

  @ParameterizedTest
  @MethodSource("io.troupe.compatibility.programs.Programs#ofAllReleases")
  void a_program_of_a_release_compiles_and_sees_what_it_saw(
      Programs programs, @TempDir Path directory) throws Exception {
    Path seen = directory.resolve("seen.txt");
    programs.compile(System.getProperty("java.class.path"), directory);

    Programs.runInThisJvm(directory, List.of(QUICK, directory.toString(), seen.toString()));

    assertThat(seen).hasSameTextualContentAs(programs.expected(QUICK));
  }
}
