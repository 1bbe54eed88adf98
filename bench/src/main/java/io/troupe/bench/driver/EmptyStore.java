package io.troupe.bench.driver;

import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.node.StoreNode;
import org.apache.pekko.actor.typed.ActorSystem;

/** Takes the first step of a restore before the clock starts, as PostgreSQL runs too. */
public final class EmptyStore {
  /** An attempt waits 15 seconds for bootstrap nodes that are still starting. */
  private static final int ATTEMPTS = 8;

  private EmptyStore() {}

  /** Bootstraps the cluster for a restore, and returns when this node knows its shards. */
  public static void begin(ActorSystem<?> node) {
    LocalBootstrap bootstrap = StoreNode.get(node).bootstrap();
    for (int attempt = 0; attempt < ATTEMPTS && bootstrap.awaitsCommand(); attempt++) {
      bootstrap.begin(/* isForRestore= */ true).toCompletableFuture().join();
    }
    ShardingAdmin.get(node).status().toCompletableFuture().join();
  }
}
