package io.troupe.sharding.history;

import io.troupe.testkit.multijvm.JvmProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The part of a busy CPU that a JVM gets: Linux's "nice" numbers. */
enum Priority {
  /** What the others leave. */
  LAST(19),

  /** The usual part. Only root may give it back. */
  USUAL(0);

  private final int nice;

  Priority(int nice) {
    this.nice = nice;
  }

  /** Each thread has its own number, and threads inherit it from the one that starts them. */
  void giveTo(JvmProcess jvm) {
    try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(jvm.pid()), "task"))) {
      List<String> command = new ArrayList<>(List.of("renice", "-n", String.valueOf(nice), "-p"));
      threads.map(thread -> thread.getFileName().toString()).forEach(command::add);
      new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .onExit()
          .join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
