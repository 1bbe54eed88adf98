package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.OfferedLoad;
import io.troupe.sharding.AskInterruptedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The callers of one node. Most asks store an event; the others need a recovery. */
final class BusyCallers {
  private static final int RUNNING = 1_000;
  private static final int SLEEPING = 600;
  private static final int ASKS_FOR_A_RECOVERY = 10;
  private static final int WARM_UP_CALLERS = 4;

  private final BusyNode node;
  private final Accounts running;
  private final Accounts sleeping;
  private final Alarms remembered;
  private final OfferedLoad offered;
  private final int[] ownSleeping;
  private final AtomicInteger asked = new AtomicInteger();
  private volatile Work beside = Work.NONE;

  BusyCallers(Application own, BusyNode node, Alarms remembered) {
    this.node = node;
    this.running = new Accounts(own, Account.TYPE, "usual", RUNNING);
    this.sleeping = new Accounts(own, Account.TYPE, "sleeping", SLEEPING);
    this.remembered = remembered;
    this.ownSleeping = node.share(SLEEPING).toArray();
    this.offered = new OfferedLoad(node.number(), this::askNext);
  }

  void fill() {
    sleeping.fill(node.share(SLEEPING), Past.EVENTS_EACH);
  }

  Done warmUp(double seconds) {
    running.start(node.share(RUNNING));
    return ClosedLoop.run(WARM_UP_CALLERS, seconds, (caller, number) -> askNext());
  }

  /** Asks at a rate until the next call, and returns the load before. */
  Done offer(Work work, double perSecond) {
    beside = work;
    return offered.change(perSecond);
  }

  /** No store can answer the asks that the killed node had, so their callers repeat them. */
  private CompletionStage<?> askNext() {
    Supplier<CompletionStage<?>> request = nextRequest();
    if (beside != Work.KILL) {
      return request.get();
    }
    return request
        .get()
        .toCompletableFuture()
        .thenRun(() -> {})
        .exceptionallyCompose(failure ->
            failure.getCause() instanceof AskInterruptedException
                ? request.get().thenRun(() -> {})
                : CompletableFuture.failedFuture(failure));
  }

  private Supplier<CompletionStage<?>> nextRequest() {
    int number = asked.getAndIncrement();
    int kind = number % ASKS_FOR_A_RECOVERY;
    int random = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
    if (kind == 0) {
      // In turn: an ask would be lost if it met the entity while that stops.
      return () -> sleeping.wake(ownSleeping[number / ASKS_FOR_A_RECOVERY % ownSleeping.length]);
    } else if (kind == 1 && beside == Work.KILL) {
      return () -> remembered.note(random % node.entities());
    }
    return () -> running.post(random % RUNNING, 0);
  }
}
