package io.troupe.bench.driver;

import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of callers, each with one request under way. The thread that gets an answer sends
 * the caller's next request, so the loop adds no hop between threads. Thread-safe.
 */
public final class ClosedLoop {
  private static final long MAX_LATENCY_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long MAX_DRAIN_SECONDS = 60;
  private static final Executor AFTER_A_MILLISECOND =
      CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);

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

  /**
   * Some seconds of a load.
   *
   * @param latencies of the requests that succeeded in that time, in nanoseconds
   * @param used by this process in that time
   */
  public record Measured(Histogram latencies, ResourceUse used) {
    public MeasuredRun figures(Map<String, String> settings) {
      return MeasuredRun.of(latencies.getTotalCount(), latencies, used, settings);
    }
  }

  private final BooleanSupplier condition;
  private final AtomicLongArray acknowledged;
  private final AtomicInteger calling;
  private final Queue<String> failures =
      new ConcurrentLinkedQueue<>(); // at most one of each caller
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile Histogram latencies = newHistogram();
  private volatile boolean isStopping;
  private final long startNanos = System.nanoTime();
  private final AtomicLong elapsedNanos = new AtomicLong();

  /** Makes a loop that goes on until {@link #stop}. Nobody calls yet. */
  public ClosedLoop(int callers) {
    this(callers, () -> true);
  }

  private ClosedLoop(int callers, BooleanSupplier condition) {
    this.condition = condition;
    this.acknowledged = new AtomicLongArray(callers);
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
    ClosedLoop loop = new ClosedLoop(callers, condition).ask(request);
    loop.ended.join();
    loop.failures.stream().limit(1).forEach(why -> System.err.println("a request failed: " + why));
    return new Done(
        loop.latencies.getTotalCount(),
        loop.failures.size(),
        loop.latencies.copy(),
        loop.elapsedNanos.get());
  }

  /** Starts all callers. A caller whose request fails sends no more. */
  public ClosedLoop ask(Request request) {
    return start(caller ->
        request.send(caller.index, caller.number).whenCompleteAsync(caller, Runnable::run));
  }

  /**
   * Starts all callers. {@code send} sends one request, and tells the caller how that has ended.
   */
  public ClosedLoop start(Consumer<Caller> send) {
    for (int index = 0; index < acknowledged.length(); index++) {
      new Caller(index, send).next();
    }
    return this;
  }

  /** Waits for some seconds, and then until the JVM has compiled the code of the load. */
  public ClosedLoop settle(double seconds) {
    Settling.underLoad(seconds);
    return this;
  }

  /** Measures the next seconds. The load goes on. */
  public Measured measure(double seconds) {
    ResourceUse before = ResourceUse.now();
    Histogram measured = newHistogram();
    latencies = measured;
    Waiting.pause((long) (seconds * 1e9));
    latencies = newHistogram();
    ResourceUse used = ResourceUse.now().minus(before);
    return new Measured(measured.copy(), used);
  }

  /** Returns the latencies since the last call, in nanoseconds. */
  public Histogram takeLatencies() {
    Histogram taken = latencies;
    latencies = newHistogram();
    return taken.copy();
  }

  /**
   * Ends the load, and waits for the requests that are under way.
   *
   * @throws IllegalStateException if one is not answered, or a caller has failed
   */
  public void stop() {
    isStopping = true;
    if (!ended.completeOnTimeout(false, MAX_DRAIN_SECONDS, TimeUnit.SECONDS).join()) {
      throw new IllegalStateException("some requests never completed after the load stopped");
    } else if (!failures.isEmpty()) {
      throw new IllegalStateException("requests failed, first " + failures.peek());
    }
  }

  /**
   * Returns whether a caller is to send another request; if not, it calls {@link #ended}. This and
   * the following methods are for callers with a thread or an actor of their own.
   */
  public boolean goesOn() {
    return !isStopping && condition.getAsBoolean();
  }

  /** Counts a request of a caller that has succeeded after so many nanoseconds. */
  public void acknowledged(int caller, long nanos) {
    acknowledged.incrementAndGet(caller);
    record(nanos);
  }

  /** Returns how many requests were {@link #acknowledged(int, long)} to each caller. */
  public long[] acknowledged() {
    return IntStream.range(0, acknowledged.length()).mapToLong(acknowledged::get).toArray();
  }

  /** Notes that a caller has nothing under way, and sends no more. */
  public void ended() {
    elapsedNanos.accumulateAndGet(System.nanoTime() - startNanos, Math::max);
    leave();
  }

  /** Notes that a request has failed, and that its caller sends no more. */
  public void failed(String why) {
    failures.add(why);
    leave();
  }

  public List<String> failures() {
    return List.copyOf(failures);
  }

  private void leave() {
    if (calling.decrementAndGet() == 0) {
      ended.complete(true);
    }
  }

  private void record(long nanos) {
    latencies.recordValue(Math.min(nanos, MAX_LATENCY_NANOS));
  }

  private static Histogram newHistogram() {
    return new ConcurrentHistogram(MAX_LATENCY_NANOS, 3);
  }

  /** One caller. For each request, one of its methods must be told the end, once. */
  public final class Caller implements BiConsumer<@Nullable Object, @Nullable Throwable> {
    private final int index;
    private final Consumer<Caller> send;
    private int number;
    private long sentNanos;

    private Caller(int index, Consumer<Caller> send) {
      this.index = index;
      this.send = send;
    }

    /** Records the latency, and sends the next request. */
    public void succeeded() {
      record(System.nanoTime() - sentNanos);
      number++;
      next();
    }

    /** Sends the next request on another thread: a system that refuses at once would recurse. */
    public void goOnLater() {
      AFTER_A_MILLISECOND.execute(this::next);
    }

    /** Goes on after a reply, and ends after a failure. */
    @Override
    public void accept(@Nullable Object reply, @Nullable Throwable failure) {
      if (failure == null) {
        succeeded();
      } else {
        failed(failure.toString());
      }
    }

    private void next() {
      if (!goesOn()) {
        ended();
        return;
      }
      sentNanos = System.nanoTime();
      try {
        send.accept(this);
      } catch (RuntimeException broken) {
        ended.completeExceptionally(broken);
      }
    }
  }
}
