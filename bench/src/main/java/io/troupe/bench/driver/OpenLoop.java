package io.troupe.bench.driver;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Offers requests at a fixed mean rate, at random times, whether or not earlier ones are answered.
 *
 * <p>A latency counts from the time at which the request was due. So a pause of the system, or of
 * the sending thread, counts for every request that it has delayed.
 */
public final class OpenLoop {
  /** The latency that counts for a request that has failed, or was not sent. */
  public static final Duration FAILED = Duration.ofSeconds(20);

  /** A larger backlog of one node ends its load, as it would fill the heap. */
  static final int MAX_UNDER_WAY = 7_000;

  private final LongSupplier clock;
  private final LongConsumer pause;
  private final SplittableRandom random;
  private final Histogram latencies = new ConcurrentHistogram(FAILED.toNanos(), 3);
  private final AtomicInteger underWay = new AtomicInteger();
  private final LongAdder succeeded = new LongAdder();

  /** Takes a clock and a way to wait, both in nanoseconds. */
  OpenLoop(LongSupplier clock, LongConsumer pause, long seed) {
    this.random = new SplittableRandom(seed);
    this.clock = clock;
    this.pause = pause;
  }

  /**
   * Offers requests from this thread, and returns when all have ended. Each needs a timeout.
   *
   * @param seed decides the times: the same for all systems, and another for each of their nodes
   */
  public static Done run(
      double perSecond, double seconds, long seed, Supplier<CompletionStage<?>> request) {
    return new OpenLoop(System::nanoTime, Waiting::pause, seed).offer(perSecond, seconds, request);
  }

  /** Does the same until it is told to end. */
  static Done runUntil(
      BooleanSupplier isOver, double perSecond, long seed, Supplier<CompletionStage<?>> request) {
    return new OpenLoop(System::nanoTime, Waiting::pause, seed)
        .offer(perSecond, 0, sent -> !isOver.getAsBoolean(), request);
  }

  Done offer(double perSecond, double seconds, Supplier<CompletionStage<?>> request) {
    long all = Math.max(1, Math.round(perSecond * seconds));
    return offer(perSecond, all, sent -> sent < all, request);
  }

  /** Of the {@code planned} requests, those that are not sent count as failed. */
  private Done offer(
      double perSecond, long planned, LongPredicate goesOn, Supplier<CompletionStage<?>> request) {
    long sent = 0;
    long startNanos = clock.getAsLong();
    long dueNanos = startNanos;
    for (; goesOn.test(sent) && underWay.get() < MAX_UNDER_WAY; sent++) {
      dueNanos += Math.round(random.nextExponential() * 1e9 / perSecond);
      pause.accept(Math.max(0, dueNanos - clock.getAsLong()));
      send(request, dueNanos);
    }
    while (underWay.get() > 0) {
      pause.accept(Duration.ofMillis(1).toNanos());
    }
    long failures = Math.max(planned, sent) - succeeded.sum();
    if (failures > 0) {
      latencies.recordValueWithCount(FAILED.toNanos(), failures);
    }
    return new Done(succeeded.sum(), failures, latencies.copy(), clock.getAsLong() - startNanos);
  }

  private void send(Supplier<CompletionStage<?>> request, long dueNanos) {
    underWay.incrementAndGet();
    request
        .get()
        .whenCompleteAsync(
            (reply, failure) -> {
              if (failure == null) {
                latencies.recordValue(Math.min(clock.getAsLong() - dueNanos, FAILED.toNanos()));
                succeeded.increment();
              }
              underWay.decrementAndGet();
            },
            Runnable::run);
  }
}
