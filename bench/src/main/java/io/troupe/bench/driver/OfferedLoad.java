package io.troupe.bench.driver;

import io.troupe.bench.driver.ClosedLoop.Done;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** The {@link OpenLoop} of one node on a thread of its own, in parts that follow without a gap. */
public final class OfferedLoad {
  private final long seed;
  private final Supplier<CompletionStage<?>> request;
  private AtomicBoolean isOver = new AtomicBoolean();
  private CompletableFuture<Done> part =
      CompletableFuture.completedFuture(new Done(0, 0, new Histogram(3), 0));

  /** Takes a seed for the times of the requests, which differs from those of the other nodes. */
  public OfferedLoad(long seed, Supplier<CompletionStage<?>> request) {
    this.seed = seed;
    this.request = request;
  }

  /**
   * Begins a part, and returns the part before when all its requests have ended.
   *
   * @param perSecond 0 for no requests
   */
  public synchronized Done change(double perSecond) {
    CompletableFuture<Done> before = part;
    AtomicBoolean ends = new AtomicBoolean(perSecond == 0);
    part =
        CompletableFuture.supplyAsync(
            () -> OpenLoop.runUntil(ends::get, perSecond, seed, request),
            task -> new Thread(task, "offered-load").start());
    isOver.set(true);
    isOver = ends;
    return before.join();
  }
}
