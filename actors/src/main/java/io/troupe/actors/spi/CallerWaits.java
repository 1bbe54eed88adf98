package io.troupe.actors.spi;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Measures how long the work of callers waits on a node, and tells the {@link Pace} how far to slow
 * down.
 *
 * <p>A call sends a probe: an empty task that passes the executors on which calls run. The probe's
 * wait, times {@value #WEIGHT}, becomes a debt, which passing time pays off. The more debt, the
 * less background work. So the work settles at the speed at which the probes together wait for one
 * part in {@value #WEIGHT} of the time: few callers may wait for some milliseconds each, and many
 * hardly at all. Thread-safe.
 */
final class CallerWaits {
  private static final int WEIGHT = 16;

  /** So much debt halves the work. */
  private static final long HALVING_NANOS = Duration.ofMillis(200).toNanos();

  /** The work has its full speed again at most so long after the last wait. */
  private static final long MAX_DEBT_NANOS = Duration.ofSeconds(2).toNanos();

  /** One call in this time stands for all. */
  private static final long SAMPLE_NANOS = Duration.ofMillis(5).toNanos();

  /** A node has callers, or background work, for so long after the last of them. */
  private static final long RECENT_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * Without background work, a call sends no probe, and counts as this wait. So work that begins
   * beside many callers begins slowly.
   */
  private static final long ASSUMED_WAIT_NANOS = Duration.ofMillis(2).toNanos();

  private final LongSupplier clock;
  private final List<Executor> executors;

  private volatile long sampledNanos;
  private long workedNanos;
  private long slowStepNanos;
  private long paidOffNanos;
  private boolean isProbing;
  private long probeBeganNanos;

  CallerWaits(LongSupplier clock, List<Executor> executors) {
    this.clock = clock;
    this.executors = List.copyOf(executors);
    long past = clock.getAsLong() - RECENT_NANOS;
    this.sampledNanos = past;
    this.workedNanos = past;
    this.slowStepNanos = past;
    this.paidOffNanos = past;
  }

  void noteCall() {
    long now = clock.getAsLong();
    if (now - sampledNanos >= SAMPLE_NANOS && beginsProbe(now)) {
      probe(0);
    }
  }

  private synchronized boolean beginsProbe(long now) {
    sampledNanos = now;
    if (isProbing) {
      return false;
    } else if (now - workedNanos >= RECENT_NANOS) {
      owe(WEIGHT * ASSUMED_WAIT_NANOS, now);
      return false;
    }
    isProbing = true;
    probeBeganNanos = now;
    return true;
  }

  private void probe(int passed) {
    if (passed < executors.size()) {
      executors.get(passed).execute(() -> probe(passed + 1));
    } else {
      endProbe();
    }
  }

  private synchronized void endProbe() {
    long now = clock.getAsLong();
    isProbing = false;
    owe(WEIGHT * (now - probeBeganNanos), now);
  }

  boolean hasCallers(long now) {
    return now - sampledNanos < RECENT_NANOS;
  }

  synchronized void noteWork(long now) {
    workedNanos = now;
  }

  /**
   * Notes a step that has lost its turn. It may wait for a disk or a link, which no probe passes,
   * and which callers need too. Steps that were slow together count once.
   */
  synchronized void noteSlowStep(long beganNanos, long now) {
    if (hasCallers(now) && beganNanos - slowStepNanos >= 0) {
      slowStepNanos = now;
      owe(HALVING_NANOS, now);
    }
  }

  /** Returns how often the full speed is to be halved. A probe counts while it still waits. */
  synchronized int halvings(long now) {
    return (int) (debtWith(isProbing ? WEIGHT * (now - probeBeganNanos) : 0, now) / HALVING_NANOS);
  }

  private void owe(long nanos, long now) {
    paidOffNanos = now + debtWith(nanos, now);
  }

  private long debtWith(long nanos, long now) {
    return Math.min(Math.max(0, paidOffNanos - now) + Math.max(0, nanos), MAX_DEBT_NANOS);
  }
}
