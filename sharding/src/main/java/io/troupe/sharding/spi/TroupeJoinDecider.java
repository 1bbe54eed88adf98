package io.troupe.sharding.spi;

import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.cluster.downing.LocalStore;
import java.util.Set;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrapSettings;
import org.apache.pekko.management.cluster.bootstrap.JoinDecider;
import org.apache.pekko.management.cluster.bootstrap.JoinDecision;
import org.apache.pekko.management.cluster.bootstrap.JoinOtherSeedNodes;
import org.apache.pekko.management.cluster.bootstrap.KeepProbing;
import org.apache.pekko.management.cluster.bootstrap.SeedNodesInformation;
import org.apache.pekko.management.cluster.bootstrap.SeedNodesObservation;
import scala.concurrent.Future;

/**
 * Has Cluster Bootstrap find the nodes, and the store's majority decide who forms the Pekko
 * Cluster. Name it in {@code pekko.management.cluster.bootstrap.join-decider.class} on all members,
 * also on those that do not use the store.
 */
public final class TroupeJoinDecider implements JoinDecider {
  private final ActorSystem system;

  /** Called by Cluster Bootstrap. */
  public TroupeJoinDecider(ActorSystem system, ClusterBootstrapSettings settings) {
    this.system = system;
  }

  @Override
  public Future<JoinDecision> decide(SeedNodesInformation found) {
    Cluster cluster = Cluster.get(system);
    LocalStore store = LocalStore.get(system);
    Set<SeedNodesObservation> answers = found.getSeedNodesObservations();
    LocalBootstrap.get(system)
        .setContactPoints(
            answers.stream()
                .map(SeedNodesObservation::sourceAddress)
                .filter(address -> !address.equals(cluster.selfAddress()))
                .toList(),
            answers.size() == found.getContactPoints().size());
    // A node that was cut off while the others moved knows only their old addresses.
    boolean isDone =
        !cluster.selfMember().status().equals(MemberStatus.removed()) && !store.missesNodes();
    // Cluster Bootstrap ends after this decision, and leaves the node's own address out.
    return Future.successful(
        isDone ? new JoinOtherSeedNodes(Set.of(cluster.selfAddress())) : KeepProbing.getInstance());
  }
}
