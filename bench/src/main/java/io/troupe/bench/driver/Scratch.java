package io.troupe.bench.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.Directories;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Directories for the data of a benchmark, which are gone after it. */
final class Scratch {
  private Scratch() {}

  /**
   * Creates a directory. When this JVM ends, also by Ctrl-C, its child processes are ended and the
   * directory is deleted.
   */
  static Path below(Path parent) throws IOException {
    Path scratch = Files.createTempDirectory(parent.toAbsolutePath(), "troupe-bench-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(scratch), "clean-up"));
    return scratch;
  }

  private static void cleanUp(Path scratch) {
    PrintStream errors = System.err;
    // The benchmark's threads still run, and would report the end of each child as a failure.
    System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    ProcessHandle.current().children().forEach(ForkedJvm::end);
    try {
      Directories.deleteAll(scratch);
    } catch (IOException e) {
      errors.println("could not delete " + scratch + ": " + e);
    }
  }
}
