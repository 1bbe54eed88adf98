package io.troupe.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;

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

/** The programs that were written against one release. */
record Programs(String release) {
  private static final Path SOURCES = Path.of("src/test/programs");
  private static final String COMMON = "common";

  static List<Programs> ofAllReleases() throws IOException {
    return filesIn(SOURCES, "").stream()
        .filter(name -> !name.equals(COMMON))
        .map(Programs::new)
        .toList();
  }

  List<String> names() throws IOException {
    return filesIn(SOURCES.resolve(release), ".java").stream()
        .map(file -> file.replace(".java", ""))
        .toList();
  }

  /** Returns the file with what a program saw on its release. */
  Path expected(String name) {
    return SOURCES.resolve(release).resolve(name + ".txt");
  }

  void compile(String classPath, Path target) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", target.toString()));
    for (Path directory : List.of(SOURCES.resolve(COMMON), SOURCES.resolve(release))) {
      filesIn(directory, ".java")
          .forEach(file -> arguments.add(directory.resolve(file).toString()));
    }
    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));
    assertThat(exitCode).as(messages.toString(Charset.defaultCharset())).isZero();
  }

  /** Runs compiled programs on this build. Takes the arguments of {@code Program.main}. */
  static void runInThisJvm(Path classes, List<String> arguments) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, Programs.class.getClassLoader())) {
      thread.setContextClassLoader(loader); // Pekko finds the programs' classes by it
      loader
          .loadClass("Program")
          .getMethod("main", String[].class)
          .invoke(null, (Object) arguments.toArray(String[]::new));
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private static List<String> filesIn(Path directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(suffix))
          .sorted()
          .toList();
    }
  }
}
