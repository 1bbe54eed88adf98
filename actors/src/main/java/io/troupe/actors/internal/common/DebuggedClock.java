package io.troupe.actors.internal.common;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The one monotonic clock of all nodes in a JVM that has a debugger's agent. It stands still while
 * the whole JVM does, so that a breakpoint ends no lease and starts no election.
 *
 * <p>Leases need only that the clocks of the nodes go at one speed, which holds for nodes that
 * share this clock. Once any of them has met a node of another JVM, the clock counts every pause.
 * Thread-safe.
 */
public final class DebuggedClock {
  /** A longer time between two readings was a pause. Shorter than a step in a debugger. */
  private static final long PAUSE_NANOS = Duration.ofMillis(80).toNanos();

  private static final long BETWEEN_READINGS_MILLIS = 10;

  private static final @Nullable DebuggedClock OF_THIS_JVM =
      hasAgent() ? new DebuggedClock(System::nanoTime) : null;

  private final LongSupplier machine;

  /** The latest incarnation that has run in this JVM, for each data directory. */
  private final Map<UUID, Long> nodes = new HashMap<>();

  private boolean hasMetOthers;
  private long readNanos;
  private long skippedNanos;

  DebuggedClock(LongSupplier machine) {
    this.machine = machine;
    this.readNanos = machine.getAsLong();
  }

  /** Returns the clock; empty without an agent, as in production. */
  public static Optional<DebuggedClock> ofThisJvm() {
    return Optional.ofNullable(OF_THIS_JVM);
  }

  /** A runtime without the module java.management counts as one without an agent. */
  private static boolean hasAgent() {
    return ModuleLayer.boot().findModule("java.management").isPresent()
        && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(it -> it.startsWith("-agentlib:jdwp") || it.startsWith("-Xrunjdwp"));
  }

  public synchronized long nanoTime() {
    long now = machine.getAsLong();
    if (!hasMetOthers && now - readNanos > PAUSE_NANOS) {
      skippedNanos += now - readNanos - 1;
    }
    readNanos = now;
    return now - skippedNanos;
  }

  /** Notes a node that starts in this JVM. */
  public synchronized void started(UUID directory, long incarnation) {
    nodes.put(directory, incarnation);
  }

  /** Notes a node that a node of this JVM meets. Call it before they support each other. */
  public synchronized void met(UUID directory, long incarnation) {
    hasMetOthers |= !Long.valueOf(incarnation).equals(nodes.get(directory));
  }

  /**
   * Starts a thread that reads the clock, so that idleness is not taken for a pause.
   *
   * @return ends the thread
   */
  public Runnable keepReading(String threadName) {
    CountDownLatch end = new CountDownLatch(1);
    Thread reader = new Thread(() -> readUntil(end), threadName);
    reader.setDaemon(true);
    reader.start();
    return end::countDown;
  }

  private void readUntil(CountDownLatch end) {
    try {
      while (!end.await(BETWEEN_READINGS_MILLIS, TimeUnit.MILLISECONDS)) {
        nanoTime();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
