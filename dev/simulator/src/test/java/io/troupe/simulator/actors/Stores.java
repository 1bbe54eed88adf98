package io.troupe.simulator.actors;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Asks the nodes of a {@link StoreWorld}. */
final class Stores {
  private Stores() {}

  static Shards shards(StoreWorld world, int node) {
    return StoreNode.get(world.life(node).system()).shards().placedNow().orElseThrow();
  }

  /** Lets time pass until a stage has its result. */
  static <T> T get(StoreWorld world, CompletionStage<T> stage) {
    // Without an executor, a stage that comes from Scala would take a thread of its own.
    CompletableFuture<T> result =
        stage.thenApplyAsync(value -> value, Runnable::run).toCompletableFuture();
    world.runAll();
    world.await("there is no answer", result::isDone);
    return result.join();
  }
}
