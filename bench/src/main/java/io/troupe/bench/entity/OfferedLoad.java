package io.troupe.bench.entity;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.OpenLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The open loop of one {@link TallyNode}, in parts that follow each other without a gap. */
final class OfferedLoad {
  private final Supplier<CompletionStage<?>> request;
  private AtomicBoolean isOver = new AtomicBoolean();
  private CompletableFuture<String> part = CompletableFuture.completedFuture("0 0 0");

  OfferedLoad(Supplier<CompletionStage<?>> request) {
    this.request = request;
  }

  /**
   * Begins a part, and waits for the answers of the part before.
   *
   * @param perSecond 0 for no requests
   * @return that part's answered requests, its failed ones, and its longest wait in nanoseconds
   */
  synchronized String change(int perSecond) {
    CompletableFuture<String> before = part;
    AtomicBoolean ends = new AtomicBoolean(perSecond == 0);
    part =
        CompletableFuture.supplyAsync(
            () -> describe(OpenLoop.runUntil(ends::get, perSecond, request)),
            task -> new Thread(task, "offered-load").start());
    isOver.set(true);
    isOver = ends;
    return before.join();
  }

  private static String describe(Done done) {
    return done.operations() + " " + done.failures() + " " + done.latencies().getMaxValue();
  }
}
