package io.troupe.sharding.spi;

import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.cluster.downing.LocalStore;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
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
  private static final String DISCOVERY = "The discovery of Cluster Bootstrap ";
  private static final String SETTINGS =
      "pekko.management.cluster.bootstrap.contact-point-discovery";

  private final ActorSystem system;

  /** Called by Cluster Bootstrap. */
  public TroupeJoinDecider(ActorSystem system, ClusterBootstrapSettings settings) {
    this.system = system;
    LocalBootstrap.get(system)
        .setDiscovery(DISCOVERY + "has no result yet: see the log, and " + SETTINGS);
  }

  @Override
  public Future<JoinDecision> decide(SeedNodesInformation found) {
    Cluster cluster = Cluster.get(system);
    LocalStore store = LocalStore.get(system);
    Set<SeedNodesObservation> answers = found.getSeedNodesObservations();
    Set<?> contactPoints = found.getContactPoints();
    List<Address> others =
        answers.stream()
            .map(SeedNodesObservation::sourceAddress)
            .filter(address -> !address.equals(cluster.selfAddress()))
            .toList();
    LocalBootstrap bootstrap = LocalBootstrap.get(system);
    bootstrap.setContactPoints(others, answers.size() == contactPoints.size());
    bootstrap.setDiscovery(DISCOVERY + describe(contactPoints, others.size()));
    // A node that was cut off while the others moved knows only their old addresses.
    boolean isDone =
        !cluster.selfMember().status().equals(MemberStatus.removed()) && !store.missesNodes();
    // Cluster Bootstrap ends after this decision, and leaves the node's own address out.
    return Future.successful(
        isDone ? new JoinOtherSeedNodes(Set.of(cluster.selfAddress())) : KeepProbing.getInstance());
  }

  private static String describe(Set<?> contactPoints, int othersThatAnswer) {
    if (contactPoints.isEmpty()) {
      return "has found no contact point: check " + SETTINGS;
    }
    List<String> names = contactPoints.stream().map(String::valueOf).sorted().toList();
    return othersThatAnswer == 0
        ? "has found %s, and no other node answers there: check %s, and that the management ports reach each other"
            .formatted(names, SETTINGS)
        : "has found %s, and the number of other nodes that answer there is %s"
            .formatted(names, othersThatAnswer);
  }
}
