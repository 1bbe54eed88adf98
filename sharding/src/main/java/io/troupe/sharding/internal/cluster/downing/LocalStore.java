package io.troupe.sharding.internal.cluster.downing;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import io.troupe.sharding.ring.Placement;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.jspecify.annotations.Nullable;

/**
 * Shows this node's store to the actors that start with Pekko Cluster, and so before Troupe.
 * Thread-safe.
 */
public final class LocalStore implements Extension {
  /** The topic of the notes that carry reports, in Base64. */
  private static final String REPORTS = "downing-report-1";

  private static final AbstractExtensionId<LocalStore> ID =
      new AbstractExtensionId<>() {
        @Override
        public LocalStore createExtension(ExtendedActorSystem system) {
          return new LocalStore();
        }
      };

  private volatile @Nullable ReplicaHost host;
  private volatile Supplier<Optional<Placement>> placement = Optional::empty;
  private volatile @Nullable HealthMonitor health;
  private volatile Consumer<byte[]> onReport = bytes -> {};
  private volatile boolean isDowned;

  private LocalStore() {}

  public static LocalStore get(ActorSystem system) {
    return ID.get(system);
  }

  /** Called when Troupe starts. */
  public void setHost(ReplicaHost host) {
    this.host = host;
  }

  /**
   * Called when the store starts.
   *
   * @param placement must not block
   */
  public void setStore(Supplier<Optional<Placement>> placement, HealthMonitor health) {
    health
        .notes()
        .listen(REPORTS, (sender, text) -> onReport.accept(Base64.getDecoder().decode(text)));
    this.health = health;
    this.placement = placement;
  }

  /** Returns the nodes with replicas on which their groups cannot rely. */
  Set<NodeId> notCounting() {
    return Optional.ofNullable(health).map(HealthMonitor::nodesNotCounting).orElse(Set.of());
  }

  boolean areLinksWhole() {
    return Optional.ofNullable(health).filter(HealthMonitor::areLinksWhole).isPresent();
  }

  /** Sends a report to a node, over Troupe's own port if that works. */
  void tell(NodeId node, byte[] report) {
    Optional.ofNullable(health)
        .ifPresent(
            it -> it.notes().send(node, REPORTS, Base64.getEncoder().encodeToString(report)));
  }

  /** Sets the receiver of such reports, which is called on any thread. */
  void onReport(Consumer<byte[]> receiver) {
    onReport = receiver;
  }

  void setDowned(boolean isDowned) {
    this.isDowned = isDowned;
  }

  /** Returns whether this member seems to be downed or removed, and so is about to end. */
  public boolean isDowned() {
    return isDowned;
  }

  /** Returns whether the store has nodes that this node does not hear. */
  public boolean missesNodes() {
    return view().filter(store -> !store.nodes().stream().allMatch(store::hears)).isPresent();
  }

  /** Returns the store; empty until it has started and knows where the shards are. */
  Optional<StoreView> view() {
    return running()
        .flatMap(ReplicaHost::self)
        .flatMap(self -> placement.get().map(known -> new StoreView(self, known, peers())));
  }

  private Map<NodeId, String> peers() {
    return running().map(ReplicaHost::reachablePeers).orElse(Map.of());
  }

  private Optional<ReplicaHost> running() {
    return Optional.ofNullable(host).filter(node -> node.self().isPresent());
  }
}
