package io.troupe.sharding.history;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;

/** The asks of all JVMs that have failed, in one file to which each JVM appends. Thread-safe. */
final class FailedAsks {
  /**
   * Times are by the clock that all processes of a machine share.
   *
   * @param exception its simple name
   */
  record Failure(
      boolean hasKey, long askedNanos, long failedNanos, String exception, String text) {}

  private final Path file;

  FailedAsks(Path directory) {
    this.file = directory.resolve("failed-asks.txt");
  }

  void add(boolean hasKey, long askedNanos, Throwable thrown) {
    Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    String line =
        "%b %d %d %s %s"
            .formatted(
                hasKey,
                askedNanos,
                System.nanoTime(),
                cause.getClass().getSimpleName(),
                cause.getMessage());
    try {
      Files.writeString(file, line.replace('\n', ' ') + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<Failure> all() throws IOException {
    return Files.exists(file)
        ? Files.readAllLines(file).stream().map(FailedAsks::parse).toList()
        : List.of();
  }

  private static Failure parse(String line) {
    String[] words = line.split(" ", 5);
    return new Failure(
        Boolean.parseBoolean(words[0]),
        Long.parseLong(words[1]),
        Long.parseLong(words[2]),
        words[3],
        words[4]);
  }
}
