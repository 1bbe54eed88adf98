package io.troupe.bench.events;

import io.troupe.bench.Workload;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * A closed loop: each caller has one request under way, and the thread that gets its reply sends
 * the next. A caller whose request fails sends no more.
 */
final class Callers {
  private static final long MAX_LATENCY_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** Sends one request of a caller; both are counted from 0. */
  interface Request {
    CompletionStage<?> send(int caller, int number);
  }

  private final Request request;
  private final BooleanSupplier goesOn;
  private final AtomicInteger calling;
  private final AtomicInteger failures = new AtomicInteger();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Histogram latencies = new ConcurrentHistogram(MAX_LATENCY_NANOS, 3);
  private final long startNanos = System.nanoTime();
  private final AtomicLong elapsedNanos = new AtomicLong();

  private Callers(int count, BooleanSupplier goesOn, Request request) {
    this.calling = new AtomicInteger(count);
    this.goesOn = goesOn;
    this.request = request;
  }

  /** Sends requests for some seconds, and returns when all are answered. */
  static Workload.Done run(int count, double seconds, Request request) {
    long endNanos = System.nanoTime() + (long) (seconds * 1e9);
    return run(count, () -> System.nanoTime() - endNanos < 0, request);
  }

  /** Sends requests while the condition holds. The time runs until the last reply. */
  static Workload.Done run(int count, BooleanSupplier goesOn, Request request) {
    Callers callers = new Callers(count, goesOn, request);
    for (int caller = 0; caller < count; caller++) {
      callers.next(caller, 0);
    }
    callers.ended.join();
    return new Workload.Done(
        callers.latencies.copy(), callers.elapsedNanos.get(), callers.failures.get());
  }

  private void next(int caller, int number) {
    if (!goesOn.getAsBoolean()) {
      elapsedNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
      end();
      return;
    }
    long sentNanos = System.nanoTime();
    try {
      request
          .send(caller, number)
          .whenCompleteAsync(
              (reply, failure) -> {
                if (failure != null) {
                  failed(failure);
                } else {
                  latencies.recordValue(Math.min(System.nanoTime() - sentNanos, MAX_LATENCY_NANOS));
                  next(caller, number + 1);
                }
              },
              Runnable::run);
    } catch (RuntimeException broken) {
      ended.completeExceptionally(broken);
    }
  }

  private void failed(Throwable failure) {
    if (failures.getAndIncrement() == 0) {
      System.err.println("a request failed: " + failure);
    }
    end();
  }

  private void end() {
    if (calling.decrementAndGet() == 0) {
      ended.complete(true);
    }
  }
}
