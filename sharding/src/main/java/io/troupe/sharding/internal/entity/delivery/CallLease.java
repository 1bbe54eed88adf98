package io.troupe.sharding.internal.entity.delivery;

import io.troupe.actors.LeaderConfirmation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets the attempts of a shard's calls begin only while this node is certain to be its only leader
 * (I86). Sends, timers and workers need no such check, as their entities take no message without
 * the lease. Thread-safe.
 */
final class CallLease {
  /** If leases are off, a majority's confirmation counts for so long after it was asked for. */
  private static final long CONFIRMED_NANOS = Duration.ofMillis(500).toNanos();

  private final boolean hasLeases;
  private final LongSupplier clock;
  private final Supplier<CompletionStage<LeaderConfirmation>> claim;
  private final Executor executor;
  private volatile long untilNanos = Long.MIN_VALUE;

  /** Each has a turn, which bounds them. */
  private List<Runnable> waiting = new ArrayList<>();

  private long drops;
  private volatile boolean isDenied;

  CallLease(
      boolean hasLeases,
      LongSupplier clock,
      Supplier<CompletionStage<LeaderConfirmation>> claim,
      Executor executor) {
    this.hasLeases = hasLeases;
    this.clock = clock;
    this.claim = claim;
    this.executor = executor;
  }

  boolean isHeld() {
    return clock.getAsLong() < untilNanos;
  }

  /** Returns whether the last answer of the replica has brought no lease. */
  boolean isDenied() {
    return isDenied;
  }

  /**
   * Runs a task at once if the lease is held, and else after the replica's answer, whatever that
   * is. The task does not pass the leader's actor, in whose mailbox a lease may run out.
   */
  void renewBefore(Runnable task) {
    if (isHeld()) {
      task.run();
      return;
    }
    long dropsBefore;
    synchronized (this) {
      waiting.add(task);
      if (waiting.size() > 1) {
        return;
      }
      dropsBefore = drops;
    }
    long askedNanos = clock.getAsLong();
    claim
        .get()
        .exceptionally(failure -> LeaderConfirmation.NO)
        .thenAcceptAsync(
            answer -> take(answer, askedNanos, dropsBefore).forEach(Runnable::run), executor);
  }

  private synchronized List<Runnable> take(
      LeaderConfirmation answer, long askedNanos, long dropsBefore) {
    if (answer.leads() && drops == dropsBefore) {
      untilNanos = hasLeases ? answer.aloneUntilNanos() : askedNanos + CONFIRMED_NANOS;
    }
    isDenied = !isHeld();
    List<Runnable> tasks = waiting;
    waiting = new ArrayList<>();
    return tasks;
  }

  /** A hand-over ends the lease early, and also the one that is being asked for. */
  synchronized void drop() {
    drops++;
    untilNanos = Long.MIN_VALUE;
  }
}
