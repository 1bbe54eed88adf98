package io.troupe.testkit.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JVM that can be started, paused, stopped and killed, again and again. It ends when this JVM
 * does, in whatever way. Not thread-safe, but {@link #destroy} may be called by any thread.
 */
public final class JvmProcess {
  private static final int LOG_TAIL_LINES = 15;

  private final JvmSpec spec;
  private volatile @Nullable Process process;
  private @Nullable Pause pause;

  JvmProcess(JvmSpec spec) {
    this.spec = spec;
  }

  public String name() {
    return spec.name();
  }

  public JvmSpec spec() {
    return spec;
  }

  /** Returns whether it runs, or is paused. */
  public boolean isAlive() {
    @Nullable Process started = process;
    return started != null && started.isAlive();
  }

  /** Returns the id of the newest process. */
  public long pid() {
    return newest().pid();
  }

  private Process newest() {
    @Nullable Process started = process;
    if (started == null) {
      throw new IllegalStateException(name() + " was never started");
    }
    return started;
  }

  /** Starts it, and does not wait until it is up. It must not run. */
  public void start() {
    if (isAlive()) {
      throw new IllegalStateException(name() + " runs already");
    }
    forgetPause();
    ProcessBuilder builder =
        new ProcessBuilder(spec.command())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(spec.log().toFile()));
    builder.environment().putAll(spec.environment());
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new TrialFailure(name() + ": cannot start a JVM", e);
    }
  }

  /**
   * Kills it with {@code kill -9}, paused or not, and waits until the process is gone.
   *
   * @throws TrialFailure if it had ended by itself
   */
  public void kill() {
    requireAlive();
    destroy();
    forgetPause();
  }

  /** Kills it as {@link #kill} does, but it may have ended already. */
  public void destroy() {
    @Nullable Process started = process;
    if (started != null) {
      started.destroyForcibly().onExit().join();
    }
  }

  /**
   * Asks it to stop, with SIGTERM, and waits until it has. A paused process is resumed first.
   *
   * @return its exit code; a JVM that ends well on SIGTERM returns 143
   * @throws TrialFailure if it had ended by itself, or does not within {@code timeout}
   */
  public int stop(Duration timeout) {
    requireAlive();
    resume();
    Process running = newest();
    // Not destroy(), which closes the child's standard input first: it would halt.
    running.toHandle().destroy();
    try {
      if (!running.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new TrialFailure(
            name() + " did not stop within " + timeout + "; the end of its log:\n" + logTail());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrialFailure("interrupted");
    }
    return running.exitValue();
  }

  /**
   * Pauses it with SIGSTOP, like a long garbage collection: connections stay open and the operating
   * system accepts data, but nothing is answered. Returns when it is paused. Does nothing if it
   * already is.
   *
   * @throws TrialFailure if it had ended by itself
   */
  public void pause() {
    requireAlive();
    if (pause == null) {
      pause = Pause.begin(pid());
    }
  }

  public boolean isPaused() {
    return isAlive() && pause != null;
  }

  /** Resumes it with SIGCONT; does nothing if it is not paused. */
  public void resume() {
    if (pause != null && isAlive()) {
      pause.end();
      pause = null;
    }
    forgetPause();
  }

  private void forgetPause() {
    if (pause != null) {
      pause.forget();
      pause = null;
    }
  }

  /**
   * Checks that it runs.
   *
   * @throws TrialFailure if it has ended by itself, with the end of its log
   */
  public void requireAlive() {
    if (!isAlive()) {
      throw new TrialFailure(name() + " has stopped by itself; the end of its log:\n" + logTail());
    }
  }

  /**
   * Returns the last {@value #LOG_TAIL_LINES} lines of what it has printed, of all starts, without
   * the frames of stack traces.
   */
  public String logTail() {
    try (Stream<String> all = Files.lines(spec.log())) {
      List<String> lines = all.filter(line -> !line.startsWith("\tat ")).toList();
      int from = Math.max(0, lines.size() - LOG_TAIL_LINES);
      return String.join("\n", lines.subList(from, lines.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
