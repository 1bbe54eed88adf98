package io.troupe.sharding.history;

import io.troupe.sharding.history.Message.Get;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** Reads entities by asks without a key, so that some are under way when a fault begins. */
final class PlainReads {
  private static final int UNDER_WAY = 20;
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(10);

  private final ClusterSharding sharding;
  private final FailedAsks failed;

  PlainReads(ClusterSharding sharding, FailedAsks failed) {
    this.sharding = sharding;
    this.failed = failed;
  }

  /** Returns when this node serves, as a load balancer waits until a node is ready. */
  void awaitAllEntities() {
    for (int entity = 0; entity < Questions.ENTITIES; entity++) {
      boolean isAnswered = false;
      while (!isAnswered) {
        isAnswered = read(entity).handle((any, none) -> none == null).toCompletableFuture().join();
      }
    }
  }

  void work(BooleanSupplier isFaultNear, BooleanSupplier isOver) {
    Semaphore room = new Semaphore(UNDER_WAY);
    int entity = 0;
    while (!isOver.getAsBoolean()) {
      if (!isFaultNear.getAsBoolean()) {
        Waiting.pause(BETWEEN_LOOKS.toNanos());
        continue;
      }
      room.acquireUninterruptibly();
      long askedNanos = System.nanoTime();
      read(entity++ % Questions.ENTITIES)
          .whenComplete((answer, failure) -> {
            room.release();
            if (failure != null) {
              failed.add(false, askedNanos, failure);
            }
          });
    }
  }

  private CompletionStage<Message.Answer> read(int entity) {
    return sharding
        .entityRefFor(RegisterEntity.TYPE, Questions.name(entity))
        .ask(Get::new, EntityClient.LONG);
  }
}
