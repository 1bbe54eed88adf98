package io.troupe.sharding.internal.backup.cut;

import io.troupe.sharding.internal.base.Steps;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Limits the bytes that are read in a second. Thread-safe. */
final class Throttle {
  /** A reader catches up on so much time, as pauses are longer than it asks for. */
  private static final long BURST_NANOS = Duration.ofMillis(50).toNanos();

  private final long bytesPerSecond;
  private final Steps steps;

  /** The time at which all that was read is paid for. */
  private long dueNanos;

  /**
   * @param bytesPerSecond 0 for no limit
   */
  Throttle(long bytesPerSecond, Steps steps) {
    this.bytesPerSecond = bytesPerSecond;
    this.steps = steps;
    this.dueNanos = steps.nowNanos() - BURST_NANOS;
  }

  /** Counts bytes that were read. */
  synchronized void add(int bytes) {
    if (bytesPerSecond > 0) {
      long earliest = steps.nowNanos() - BURST_NANOS;
      long from = dueNanos - earliest > 0 ? dueNanos : earliest;
      dueNanos = from + Duration.ofSeconds(bytes).toNanos() / bytesPerSecond;
    }
  }

  /** Completes when more may be read. */
  synchronized CompletionStage<Boolean> awaitTurn() {
    long waitNanos = dueNanos - steps.nowNanos();
    return waitNanos > 0
        ? steps.pause(Duration.ofNanos(waitNanos))
        : CompletableFuture.completedStage(true);
  }
}
