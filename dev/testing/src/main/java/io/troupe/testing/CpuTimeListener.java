package io.troupe.testing;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records which tests ran, and their CPU time, in the file that {@code TROUPE_TEST_TIMES} names. A
 * line has the seconds of CPU, the elapsed seconds, the class, the method and JUnit's id, separated
 * by tabs. A class has a line of its own for its setup, with {@code -} as its method.
 *
 * <p>A test pays for its own thread. The tests that run at one time share equally what the other
 * threads and the child processes use meanwhile, so the figure of a test with real nodes is an
 * estimate.
 */
public final class CpuTimeListener implements TestExecutionListener {
  private final @Nullable String file = System.getenv("TROUPE_TEST_TIMES");
  private final Map<String, Running> running = new HashMap<>();
  private long chargedNanos;

  /** A class, method or test that has begun. */
  private static final class Running {
    final long threadId = Thread.currentThread().threadId();
    final long startNanos = System.nanoTime();
    final String name;
    long threadNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(threadId);
    long cpuNanos;
    int children;

    Running(String name) {
      this.name = name;
    }

    long threadNanosSinceLastCall() {
      long before = threadNanos;
      threadNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(threadId);
      return threadNanos - before;
    }
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    if (file == null || test.getParentId().isEmpty()) {
      return;
    }
    charge();
    Running parent = running.get(test.getParentId().get());
    if (parent != null) {
      parent.children++;
    }
    running.put(test.getUniqueId(), new Running(nameOf(test, parent)));
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Running ended = running.get(test.getUniqueId());
    if (file == null || ended == null) {
      return;
    }
    charge();
    running.remove(test.getUniqueId());
    test.getParentId().map(running::get).ifPresent(parent -> parent.children--);
    String line =
        String.format(
            Locale.ROOT,
            "%.3f\t%.3f\t%s\t%s\n",
            ended.cpuNanos / 1e9,
            (System.nanoTime() - ended.startNanos) / 1e9,
            ended.name,
            test.isTest() ? test.getUniqueId() : "-");
    try {
      Files.writeString(Path.of(file), line, CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String nameOf(TestIdentifier test, @Nullable Running parent) {
    Object source = test.getSource().orElse(null);
    if (source instanceof MethodSource method) {
      return method.getClassName() + "\t" + method.getMethodName();
    }
    if (source instanceof ClassSource type) {
      return type.getClassName() + "\t-";
    }
    return parent == null ? "-\t-" : parent.name;
  }

  /** Divides the CPU time that has passed among the innermost of the running tests. */
  private void charge() {
    for (Running test : running.values()) {
      long own = test.threadNanosSinceLastCall();
      if (test.children == 0) {
        test.cpuNanos += own;
        chargedNanos += own;
      }
    }
    long shared = Math.max(0, ProcessCpuTime.nanosWithChildren() - chargedNanos);
    chargedNanos += shared;
    List<Running> innermost = running.values().stream().filter(test -> test.children == 0).toList();
    innermost.forEach(test -> test.cpuNanos += shared / innermost.size());
  }
}
