package io.troupe.sharding.internal.cluster.downing;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * Shows this node's store to the actors that start with Pekko Cluster, and so before Troupe. The
 * first use starts the {@link JoinActor}. Thread-safe.
 */
public final class LocalStore implements Extension {
  private static final AbstractExtensionId<LocalStore> ID =
      new AbstractExtensionId<>() {
        @Override
        public LocalStore createExtension(ExtendedActorSystem system) {
          LocalStore store = new LocalStore();
          if (system.settings().HasCluster()) {
            system.systemActorOf(JoinActor.props(store), "troupe-join");
          }
          return store;
        }
      };

  private volatile @Nullable ReplicaHost host;
  private volatile Supplier<Optional<Placement>> placement = Optional::empty;
  private volatile Supplier<Set<NodeId>> notCounting = Set::of;

  private LocalStore() {}

  public static LocalStore get(ActorSystem system) {
    return ID.get(system);
  }

  /** Called when Troupe starts. */
  public void setHost(ReplicaHost host) {
    this.host = host;
  }

  /**
   * Called when the store starts. Neither supplier may block.
   *
   * @param notCounting gives the nodes with replicas on which their groups cannot rely
   */
  public void setStore(Supplier<Optional<Placement>> placement, Supplier<Set<NodeId>> notCounting) {
    this.notCounting = notCounting;
    this.placement = placement;
  }

  Set<NodeId> notCounting() {
    return notCounting.get();
  }

  /** Returns the store; empty until it has started and knows where the shards are. */
  Optional<StoreView> view() {
    return placement.get().flatMap(this::viewOf);
  }

  /** Returns the store with a given placement; empty until the node runs. */
  Optional<StoreView> viewOf(Placement known) {
    return Optional.ofNullable(host)
        .flatMap(
            node -> node.self().map(self -> new StoreView(self, known, node.reachablePeers())));
  }

  /** Call it only while there is a {@link #view}. */
  int level() {
    return Objects.requireNonNull(host).compatibility().level();
  }
}
