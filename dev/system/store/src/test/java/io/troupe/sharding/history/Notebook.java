package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.history.Message.Answer;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * What the clients of one JVM did and saw, in a file that outlives the JVM. An invocation is
 * written before the operation begins, an outcome after it has ended. Thread-safe.
 */
final class Notebook {
  static final String SUFFIX = ".notes";

  private final FileOutputStream file;

  /**
   * Opens a new one.
   *
   * @param life the node's name, a dot, and what no other start of the node has
   */
  Notebook(Path directory, String life) throws IOException {
    this.file = new FileOutputStream(directory.resolve(life + SUFFIX).toFile());
  }

  /**
   * @param words of a {@link io.troupe.testkit.linearizability.HistoryFormat}
   */
  void invoke(long process, String words) {
    write("- 0 - " + process + " invoke " + words);
  }

  void returned(long process, String words, Answer answer) {
    write(
        String.join(
            " ",
            answer.node(),
            String.valueOf(answer.held().version()),
            answer.held().value().orElse("-"),
            String.valueOf(process),
            "return",
            words));
  }

  /** One call of the system for each line: what was written is there after a {@code kill -9}. */
  private synchronized void write(String line) {
    try {
      file.write((System.nanoTime() + " " + line + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
