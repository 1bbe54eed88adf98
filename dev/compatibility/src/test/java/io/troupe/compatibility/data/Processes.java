package io.troupe.compatibility.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a command to its end. */
final class Processes {
  private static final int SHOWN_CHARACTERS = 8_000;

  private Processes() {}

  /**
   * Appends the command's output to the log.
   *
   * @throws AssertionError with the end of the log, if the command fails or takes 20 minutes
   */
  static void run(Path log, List<String> command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    try {
      if (!process.waitFor(20, TimeUnit.MINUTES) || process.exitValue() != 0) {
        String output = new String(Files.readAllBytes(log), UTF_8);
        throw new AssertionError(
            "%s has failed; the end of %s:%n%s"
                .formatted(
                    command.get(0),
                    log,
                    output.substring(Math.max(0, output.length() - SHOWN_CHARACTERS))));
      }
    } finally {
      process.destroyForcibly();
    }
  }
}
