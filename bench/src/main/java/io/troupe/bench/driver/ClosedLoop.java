package io.troupe.bench.driver;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of callers, each with one request under way. The thread that gets an answer sends
 * the caller's next request, so the loop adds no hop between threads. A caller whose request fails
 * sends no more.
 */
public final class ClosedLoop {
  private static final long MAX_LATENCY_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** Sends one request of a caller; both are counted from 0. */
  public interface Request {
    CompletionStage<?> send(int caller, int number);
  }

  /**
   * The requests of a whole load.
   *
   * @param operations the number of requests that succeeded
   * @param failures the number of the other requests
   * @param latencies in nanoseconds
   * @param nanos the time that the load took
   */
  public record Done(long operations, long failures, Histogram latencies, long nanos) {}

  private final BooleanSupplier condition;
  private final Request request;
  private final AtomicInteger calling;
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Histogram latencies = new ConcurrentHistogram(MAX_LATENCY_NANOS, 3);
  private final long startNanos = System.nanoTime();
  private final AtomicLong elapsedNanos = new AtomicLong();

  private ClosedLoop(int callers, BooleanSupplier condition, Request request) {
    this.condition = condition;
    this.request = request;
    this.calling = new AtomicInteger(callers);
    if (callers == 0) {
      ended.complete(true);
    }
  }

  /** Sends requests for some seconds, and returns when all are answered. */
  public static Done run(int callers, double seconds, Request request) {
    long endNanos = System.nanoTime() + (long) (seconds * 1e9);
    return run(callers, () -> System.nanoTime() - endNanos < 0, request);
  }

  /** Sends requests while the condition holds. The time runs until the last reply. */
  public static Done run(int callers, BooleanSupplier condition, Request request) {
    ClosedLoop loop = new ClosedLoop(callers, condition, request);
    for (int index = 0; index < callers; index++) {
      loop.new Caller(index).next();
    }
    loop.ended.join();
    loop.failures.stream().limit(1).forEach(why -> System.err.println("a request failed: " + why));
    return new Done(
        loop.latencies.getTotalCount(),
        loop.failures.size(),
        loop.latencies.copy(),
        loop.elapsedNanos.get());
  }

  private void leave() {
    if (calling.decrementAndGet() == 0) {
      ended.complete(true);
    }
  }

  private final class Caller implements BiConsumer<@Nullable Object, @Nullable Throwable> {
    private final int index;
    private int number;
    private long sentNanos;

    private Caller(int index) {
      this.index = index;
    }

    /** Goes on after a reply, and ends after a failure. */
    @Override
    public void accept(@Nullable Object reply, @Nullable Throwable failure) {
      if (failure == null) {
        latencies.recordValue(Math.min(System.nanoTime() - sentNanos, MAX_LATENCY_NANOS));
        number++;
        next();
      } else {
        failures.add(failure.toString());
        leave();
      }
    }

    private void next() {
      if (!condition.getAsBoolean()) {
        elapsedNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
        leave();
        return;
      }
      sentNanos = System.nanoTime();
      try {
        request.send(index, number).whenCompleteAsync(this, Runnable::run);
      } catch (RuntimeException broken) {
        ended.completeExceptionally(broken);
      }
    }
  }
}
