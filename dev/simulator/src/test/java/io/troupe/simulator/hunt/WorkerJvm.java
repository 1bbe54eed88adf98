package io.troupe.simulator.hunt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.simulator.actors.RunDirectories;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed at a time in another JVM, so that a run that hangs or exhausts the heap costs only
 * that JVM. The JVM is replaced after each failure. Not thread-safe.
 */
final class WorkerJvm implements AutoCloseable {
  private static final int KEPT_LINES = 5_000;
  private static final long EXIT_SECONDS = 30;

  /** What earlier runs have left in the heap must not fail a later run. */
  private static final Duration MAX_AGE = Duration.ofMinutes(30);

  private final List<String> command = new ArrayList<>();
  private @Nullable Process process;
  private long startedNanos;

  /** Takes the options of the JVM that override the usual ones. */
  WorkerJvm(Class<?> program, String... options) {
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-ea",
            "-Xmx2g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1", // the optimising compiler would take nearly half of the CPU
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:MetaspaceSize=256m",
            "-XX:ReservedCodeCacheSize=256m"));
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
  }

  Outcome run(String label, long seed, Duration limit) throws IOException {
    Process worker = started();
    worker.outputWriter(UTF_8).append(label + " " + seed + "\n").flush();
    CompletableFuture<Outcome> answer =
        CompletableFuture.supplyAsync(() -> read(worker), task -> new Thread(task).start());
    if (!endsWithin(answer, limit.toSeconds())) {
      close();
      return new Outcome.Failed(
          "no end within " + limit.toSeconds() + " s",
          answer.join() instanceof Outcome.Failed failed ? failed.output() : "");
    }
    if (answer.join() instanceof Outcome.Failed) {
      close();
    }
    return answer.join();
  }

  private Process started() throws IOException {
    if (process == null
        || !process.isAlive()
        || System.nanoTime() - startedNanos > MAX_AGE.toNanos()) {
      close();
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
      startedNanos = System.nanoTime();
    }
    return process;
  }

  private static Outcome read(Process worker) {
    Deque<String> output = new ArrayDeque<>();
    BufferedReader lines = worker.inputReader();
    try {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(Worker.PASSED)) {
          return Outcome.Passed.parse(line.substring(Worker.PASSED.length()));
        } else if (line.startsWith(Worker.FAILED)) {
          return new Outcome.Failed(
              line.substring(Worker.FAILED.length()), String.join("\n", output));
        } else if (output.size() == KEPT_LINES) {
          output.removeFirst();
        }
        output.add(line);
      }
    } catch (IOException killed) {
      output.add(killed.toString());
    }
    return new Outcome.Failed(
        "the JVM has ended" + (output.isEmpty() ? "" : ": " + output.getLast()),
        String.join("\n", output));
  }

  private static boolean endsWithin(Future<?> future, long seconds) {
    try {
      future.get(seconds, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException late) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    if (process != null) {
      process.getOutputStream().close();
      if (!endsWithin(process.onExit(), EXIT_SECONDS)) {
        process.destroyForcibly().onExit().join();
      }
      RunDirectories.deleteOf(process.pid());
      process = null;
    }
  }
}
