package io.troupe.sharding.store;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.ring.RingNode;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * Shows the health and the placement of shards. Thread-safe.
 *
 * @deprecated use {@link ShardingAdmin}
 */
@Deprecated
public final class ShardedStore implements Extension {
  private static final ExtensionId<ShardedStore> ID =
      new ExtensionId<>() {
        @Override
        public ShardedStore createExtension(ActorSystem<?> system) {
          return new ShardedStore(system);
        }
      };

  private final StoreNode node;
  private final ShardingAdmin admin;

  private ShardedStore(ActorSystem<?> system) {
    this.node = StoreNode.get(system);
    this.admin = ShardingAdmin.get(system);
  }

  /** Returns the store of {@code system}, and starts it if need be. */
  public static ShardedStore get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Returns this node. */
  public NodeId self() {
    return admin.self();
  }

  /** Returns the way to drain and admit nodes, once it is known which node has which shard. */
  public CompletionStage<RingNode> ring() {
    return node.shards().placed().thenApply(known -> new RingNode(admin));
  }

  /** Returns which node holds which shard, as this node knows it; empty before it knows. */
  public Optional<Placement> placement() {
    return node.ring().placement();
  }

  /** Returns what is degraded, as this node sees it; empty before it knows where the shards are. */
  public Optional<Health> health() {
    return admin.health();
  }
}
