package io.troupe.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class WrongOptionsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --parts | ,          | an empty list
          --out   | FILE/x.md  | is no file in a directory
          --dir   | FILE       | is not a directory
          --jfr   | FILE/x     | is not a directory
          """)
  void a_wrong_option_is_refused_before_anything_is_measured(
      String option, String value, String rule) throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    StringWriter errors = new StringWriter();

    int exitCode =
        Bench.commands()
            .setErr(new PrintWriter(errors, true))
            .execute("ratios", option, value.replace("FILE", file.toString()));

    assertThat(exitCode).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString().lines().findFirst().orElseThrow())
        .startsWith(option + ": ")
        .contains(rule);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ratios", "lone"})
  void an_unknown_commit_is_refused_before_anything_is_measured(String command) {
    String unknown = "0123456789abcdef";
    StringWriter errors = new StringWriter();

    int exitCode =
        Bench.commands()
            .setErr(new PrintWriter(errors, true))
            .execute(command, "--stores", unknown);

    assertThat(exitCode).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(errors.toString()).startsWith("--stores: " + unknown + " is no commit");
  }
}
