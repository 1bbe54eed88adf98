package io.troupe.sharding.internal.node;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.pekko.RecoveryPermits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Keeps the entities that nobody has asked for out of Pekko's queue of recoveries, in which the
 * entities of callers would wait behind them. They start in small batches, each in a turn of the
 * {@link Pace}. Thread-safe.
 */
public final class BackgroundRecoveries {
  /** An entity that takes longer for a step of its start no longer keeps others from starting. */
  private static final Duration SLOW_START = Duration.ofSeconds(30);

  /** The receiver of a delivery may be running, and then needs no permit. */
  private static final Duration DELIVERY_PATIENCE = Duration.ofSeconds(5);

  private static final int MAX_BATCH = 32;

  /** A turn has up to twelve deliveries, and beside callers, turns may take half of the permits. */
  private static final int PERMITS_FOR_DELIVERY_TURN = 24;

  /** An entity that was started without a message. */
  public interface Start {
    /** Completes when the actor has asked for a permit, if it is persistent. */
    CompletionStage<?> whenCreated();

    /** Completes when the actor has no permit any more; at once if it has got none. */
    CompletionStage<?> whenRecovered();
  }

  private final Pace pace;
  private final RecoveryPermits permits;
  private final Steps steps;
  private final int batchSize;
  private final int deliveryTurns;

  /** One batch at most of each host. */
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  /**
   * The number of further remembered entities that may recover. A quarter of the permits stays for
   * callers.
   */
  private int room;

  BackgroundRecoveries(Pace pace, RecoveryPermits permits, Steps steps) {
    this.pace = pace;
    this.permits = permits;
    this.steps = steps;
    this.batchSize = Math.max(1, Math.min(MAX_BATCH, permits.count() / 4));
    this.deliveryTurns = Math.max(1, permits.count() / PERMITS_FOR_DELIVERY_TURN);
    this.room = Math.max(1, permits.count() / 4 * 3);
  }

  /** Gives a turn, as {@link Pace#turn} does, to deliveries that may start their receivers. */
  public CompletionStage<Runnable> turnOfDeliveries() {
    return permits
        .whenQueueIsServed(DELIVERY_PATIENCE)
        .thenCompose(served -> pace.turn(BackgroundWork.DELIVERIES, deliveryTurns));
  }

  /**
   * Completes when a host may start remembered entities, with their highest number.
   *
   * @param batch the host must complete it, with no entities if the host ends first
   */
  public CompletionStage<Integer> admit(CompletionStage<List<Start>> batch) {
    CompletableFuture<Integer> admitted = new CompletableFuture<>();
    synchronized (this) {
      waiting.add(() ->
          pace.run(
              BackgroundWork.REMEMBERED_ENTITIES,
              () -> {
                admitted.complete(batchSize);
                return follow(batch.toCompletableFuture());
              }));
    }
    release(0);
    return admitted;
  }

  /**
   * The recoveries of an entity's children cannot be seen. For those, the queue of permits alone
   * holds the next batch back.
   */
  private CompletionStage<?> follow(CompletableFuture<List<Start>> batch) {
    return steps
        .atMost(SLOW_START, batch.thenCompose(all -> allOf(all.stream().map(Start::whenCreated))))
        .thenCompose(created -> permits.whenQueueIsServed(SLOW_START))
        .thenCompose(served -> {
          List<Start> all = batch.getNow(List.of());
          release(batchSize - all.size());
          return allOf(
              all.stream()
                  .map(it ->
                      steps.atMost(SLOW_START, it.whenRecovered()).thenRun(() -> release(1))));
        });
  }

  private static CompletionStage<Void> allOf(Stream<? extends CompletionStage<?>> stages) {
    return CompletableFuture.allOf(
        stages.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
  }

  private void release(int entities) {
    List<Runnable> ready = new ArrayList<>();
    synchronized (this) {
      for (room += entities; room >= batchSize && !waiting.isEmpty(); room -= batchSize) {
        ready.add(waiting.remove());
      }
    }
    ready.forEach(Runnable::run);
  }
}
