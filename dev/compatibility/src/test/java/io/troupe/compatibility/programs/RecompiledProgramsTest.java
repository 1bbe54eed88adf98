package io.troupe.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles all programs against this build, and runs the one that needs no ActorSystem. */
class RecompiledProgramsTest {
  private static final String QUICK = "Values";

  @ParameterizedTest
  @MethodSource("io.troupe.compatibility.programs.Programs#ofAllReleases")
  void a_program_of_a_release_compiles_and_sees_what_it_saw(
      Programs programs, @TempDir Path directory) throws Exception {
    Path seen = directory.resolve("seen.txt");
    programs.compile(System.getProperty("java.class.path"), directory);

    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
      String[] arguments = {QUICK, directory.toString(), seen.toString()};
      loader
          .loadClass("Program")
          .getMethod("main", String[].class)
          .invoke(null, (Object) arguments);
    }

    assertThat(seen).hasSameTextualContentAs(programs.expected(QUICK));
  }
}
