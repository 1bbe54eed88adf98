package io.troupe.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Preconditions;
import com.google.common.util.concurrent.internal.InternalFutureFailureAccess;
import io.troupe.compatibility.data.Build;
import io.troupe.compatibility.data.NeedsBuiltReleases;
import io.troupe.compatibility.data.Release;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.iq80.leveldb.impl.Iq80DBFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles the programs against the jars of the latest release, and runs them on this build. */
@NeedsBuiltReleases
class ProgramsTest {
  private static final Path SOURCES = Path.of("src/test/programs");

  @TempDir static Path classes;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @BeforeAll
  static void compile_against_the_release() throws Exception {
    compile(Build.of(Release.LATEST).joinedClassPath(), classes);
  }

  /** A program has a file with what it sees. A new program begins with an empty one. */
  static List<String> programs() throws IOException {
    return filesEndingWith(".txt").stream()
        .map(file -> file.getFileName().toString().replace(".txt", ""))
        .toList();
  }

  @Test
  void the_programs_compile_against_this_build() throws IOException {
    compile(System.getProperty("java.class.path"), directory);
  }

  @ParameterizedTest
  @MethodSource("programs")
  void a_program_sees_on_this_build_what_is_kept(String program) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      thread.setContextClassLoader(loader); // Pekko finds the programs' classes by it
      loader
          .loadClass("Program")
          .getMethod("main", String[].class)
          .invoke(null, (Object) new String[] {program, "" + data(), "" + seen()});
    } finally {
      thread.setContextClassLoader(before);
    }

    assertThat(seen()).hasSameTextualContentAs(SOURCES.resolve(program + ".txt"));
  }

  @ParameterizedTest
  @MethodSource("programs")
  @Tag("soak")
  void a_program_sees_on_the_release_what_is_kept(String program) throws Exception {
    // One program moves from Pekko's own LevelDB plugin, which needs these libraries.
    Build.of(Release.LATEST)
        .withClasses(Build.placeOf(Iq80DBFactory.class))
        .withClasses(Build.placeOf(Preconditions.class))
        .withClasses(Build.placeOf(InternalFutureFailureAccess.class))
        .withClasses(classes)
        .run(directory.resolve("log"), List.of("Program", program, data(), seen()));

    assertThat(seen()).hasSameTextualContentAs(SOURCES.resolve(program + ".txt"));
  }

  private Path data() {
    return directory.resolve("data");
  }

  private Path seen() {
    return directory.resolve("seen.txt");
  }

  /** A program that follows the manual uses nothing that is deprecated. */
  private static void compile(String classPath, Path target) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none",
                "-Xlint:deprecation",
                "-Werror",
                "-cp",
                classPath,
                "-d",
                "" + target));
    filesEndingWith(".java").forEach(file -> arguments.add(file.toString()));
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));
    assertThat(exitCode).as(messages.toString(Charset.defaultCharset())).isZero();
  }

  private static List<Path> filesEndingWith(String suffix) throws IOException {
    try (Stream<Path> files = Files.list(SOURCES)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }
}
