package io.troupe.sharding.internal.shard.client;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what this node waits for from its shards, writes and confirmations of leaders, to tell
 * whether the store is ever idle. Thread-safe.
 */
public final class Activity {
  private final AtomicInteger underWay = new AtomicInteger();
  private final AtomicLong idleMoments = new AtomicLong();

  /** Counts a request until it has ended, and returns it. */
  public <T> CompletionStage<T> count(CompletionStage<T> request) {
    begin();
    request.whenComplete((result, failure) -> end());
    return request;
  }

  /** Counts a request until {@link #end} is called for it. */
  public void begin() {
    if (underWay.getAndIncrement() == 0) {
      idleMoments.incrementAndGet();
    }
  }

  public void end() {
    underWay.decrementAndGet();
  }

  /** Returns a number that stays the same for as long as the store is busy without a break. */
  public long busyPeriod() {
    return underWay.get() == 0 ? idleMoments.incrementAndGet() : idleMoments.get();
  }
}
