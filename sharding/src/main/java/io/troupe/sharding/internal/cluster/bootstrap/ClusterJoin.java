package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Mark;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Membership;
import io.troupe.sharding.internal.cluster.ring.RingRecords;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a node join the Pekko Cluster of its peers, whether they are seed nodes or not. It takes the
 * decision to form a cluster over from Pekko's first seed node and from Cluster Bootstrap, and
 * leaves it to {@link ClusterFormation}. With seed nodes, a first start that needs no command is
 * left to Pekko. The cluster of a node that is {@linkplain ForeignNodeFilter turned away} counts as
 * none. Belongs to {@link Bootstrap}.
 */
final class ClusterJoin {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);

  static final Duration ROUND = Duration.ofMillis(250);

  private final BootstrapSettings settings;
  private final ForeignNodeFilter foreignNodes;
  private final Actions actions;
  private final long roundsToWait;
  private final ClusterFormation forming;

  /** The members that lack the mark of a possible stranger. Others are joined only as peers. */
  private final Set<String> unmarked = new HashSet<>();

  private List<String> joining = List.of();
  private long round;
  private boolean isUnderWay;
  private boolean hasHandedBack;

  ClusterJoin(BootstrapSettings settings, ForeignNodeFilter foreignNodes, Actions actions) {
    this.settings = settings;
    this.foreignNodes = foreignNodes;
    this.actions = actions;
    this.roundsToWait = settings.timeToWait().dividedBy(ROUND);
    this.forming = new ClusterFormation(settings.address(), roundsToWait);
    this.isUnderWay = settings.hasCluster();
  }

  boolean isUnderWay() {
    return isUnderWay;
  }

  /** Called when Pekko Cluster has started, and then in each round that this is under way. */
  void onRound(Facts facts) {
    Optional<ClusterFormation.Nodes> known = knownNodes(facts);
    if (settings.isFirstSeed() && settings.otherSeeds().isEmpty()) {
      if (known.filter(it -> it.voters().size() > 1).isPresent()) {
        LOG.warn(
            "pekko.cluster.seed-nodes names only this node, so it forms a new Pekko Cluster at each"
                + " start, also while other nodes of its store run. List these, too");
      }
      isUnderWay = false;
    } else if (!facts.pekko().isOutside()) {
      isUnderWay = false;
    } else {
      known.ifPresentOrElse(nodes -> joinOrForm(facts, nodes), () -> handBack(facts));
    }
  }

  /** Returns the nodes whose answers matter; empty while joining is left to Pekko. */
  private Optional<ClusterFormation.Nodes> knownNodes(Facts facts) {
    ClusterFormation.Listed listed =
        facts
            .pekko()
            .contactPoints()
            .orElse(new ClusterFormation.Listed(Set.copyOf(settings.otherSeeds()), true));
    Collection<NodeId> nodes = settings.founders();
    List<NodeId> voters = List.of();
    if (facts.store().hasTable() && facts.node().filter(it -> !it.self().holds()).isEmpty()) {
      nodes = RingRecords.holders(facts.store());
      voters = RingRecords.voters(facts.store());
    } else if (facts.pekko().contactPoints().isEmpty() && !settings.mayHaveLostDisk()) {
      return Optional.empty();
    }
    return Optional.of(
        new ClusterFormation.Nodes(settings.self(), nodes, voters, facts.peers(), listed));
  }

  /** The store cannot be read. Its start says why, and may wait for this node to be a member. */
  private void handBack(Facts facts) {
    actions.pekko().showCandidate(false);
    if (facts.pekko().holdsSeedNodes() && !hasHandedBack) {
      hasHandedBack = true;
      actions.pekko().join(settings.seeds());
    }
  }

  private void joinOrForm(Facts facts, ClusterFormation.Nodes known) {
    round = forming.nextRound();
    // In untrusted mode, a question that has come too early may never reach its actor again.
    boolean holdsSeeds = facts.pekko().holdsSeedNodes();
    List<String> seeds = holdsSeeds && !settings.isUntrusted() ? List.of() : settings.otherSeeds();
    if (round == 1 && (settings.isFirstSeed() || holdsSeeds) && !seeds.isEmpty()) {
      actions.pekko().join(seeds);
    }
    Stream.concat(known.listed().addresses().stream(), known.peers().values().stream())
        .distinct()
        .sorted()
        .forEach(address -> actions.pekko().askForMembership(address, round));
    introduce(known);
    unmarked.retainAll(forming.members());
    List<String> members = forming.members().stream().filter(it -> mayJoin(facts, it)).toList();
    boolean leads = leads(facts, known);
    boolean isFirst = settings.seeds().isEmpty() ? leads : settings.isFirstSeed();
    boolean forms = forming.decide(known, isFirst, leads);
    actions.pekko().showCandidate(forming.isCandidate());
    if (forms) {
      LOG.info("No node that answers is in a Pekko Cluster: node {} forms it", known.self());
      actions.pekko().form();
      isUnderWay = false;
    } else if (!members.isEmpty() && !members.equals(joining)) {
      joining = members;
      actions.pekko().join(Stream.concat(members.stream(), seeds.stream()).distinct().toList());
    } else if (members.isEmpty()
        && mayHelpToForm(facts, known)
        && (round > roundsToWait || (settings.seeds().isEmpty() && forming.areAllOutside(known)))) {
      // An application may start the store only when it is a member, but forming needs a leader.
      actions.startStore();
    }
  }

  void onMembership(Facts facts, String address, long asked, Membership membership) {
    boolean isStranger = !facts.peers().containsValue(address) && foreignNodes.isAt(address);
    boolean isMember = membership == Membership.MEMBER;
    forming.onAnswer(address, asked, isMember && isStranger ? Membership.OUTSIDE : membership);
    if (isUnderWay && isMember) {
      markOfStrangers().ifPresent(mark -> actions.pekko().askForMark(address, mark, 0));
    }
  }

  /** Only the gateway can tell a stranger. Without a node-id, the gateway starts with the store. */
  void onMark(Facts facts, String address, Mark mark, boolean isFound) {
    if (!isUnderWay || !markOfStrangers().equals(Optional.of(mark))) {
      return;
    } else if (!isFound) {
      unmarked.add(address);
      return;
    }
    unmarked.remove(address);
    if (facts.gateway().exists() && !settings.hasNodeId()) {
      actions.startStore();
    }
    actions.lookFor(address);
  }

  /**
   * Returns the mark of each member that may be a stranger; empty if no member can be one. If the
   * gateway starts late, only a restore makes the join wait for it.
   */
  private Optional<Mark> markOfStrangers() {
    Mark mark = settings.startsLate() && !foreignNodes.isRestored() ? Mark.RESTORED : Mark.FOUNDED;
    return Optional.of(mark).filter(any -> foreignNodes.isRestored() || foreignNodes.hasStore());
  }

  /** A member that may be a stranger is not joined, but keeps this node from forming a cluster. */
  private boolean mayJoin(Facts facts, String member) {
    return markOfStrangers().isEmpty()
        || unmarked.contains(member)
        || facts.peers().containsValue(member);
  }

  /**
   * Returns whether it is for this node to form a cluster while nodes are silent. A seed node must
   * be in that cluster, so that nodes which know only the seed nodes find it.
   */
  private boolean leads(Facts facts, ClusterFormation.Nodes known) {
    List<String> seeds = settings.seeds();
    boolean leadsRing = facts.node().filter(Facts.Node::leadsRing).isPresent();
    if (!mayAnyNodeForm(facts)) {
      return false;
    } else if (seeds.isEmpty()) {
      return leadsRing;
    }
    return leadsRing
        && (seeds.contains(settings.address()) || heard(known).stream().anyMatch(seeds::contains));
  }

  /** A single seed node forms a cluster whenever it starts, as may whoever joins by a call. */
  private boolean mayAnyNodeForm(Facts facts) {
    return settings.seeds().isEmpty()
        ? facts.pekko().contactPoints().isPresent() && settings.mayFormCluster()
        : settings.seeds().size() > 1;
  }

  private boolean mayHelpToForm(Facts facts, ClusterFormation.Nodes known) {
    return mayAnyNodeForm(facts) && known.nodes().contains(known.self());
  }

  /** Nodes that are no seed nodes do not know each other, and may need to for an election. */
  private void introduce(ClusterFormation.Nodes known) {
    if (settings.seeds().contains(settings.address())) {
      List<String> heard = heard(known);
      heard.stream()
          .filter(address -> !settings.seeds().contains(address))
          .forEach(address -> actions.pekko().introduce(address, heard));
    }
  }

  private static List<String> heard(ClusterFormation.Nodes known) {
    return known.nodes().stream().map(known.peers()::get).filter(Objects::nonNull).toList();
  }

  /** Returns what the node waits for, once that has taken much longer than a start should. */
  Optional<String> waitsFor(Facts facts) {
    if (!isUnderWay || round < 3 * roundsToWait || !forming.members().isEmpty()) {
      return Optional.empty();
    }
    return knownNodes(facts)
        .filter(known -> mayHelpToForm(facts, known))
        .map(known ->
            "this node is in no Pekko Cluster yet, as nodes that do not answer may be in one. It hears %s. %s"
                .formatted(
                    new TreeSet<>(known.peers().keySet()),
                    known.voters().isEmpty()
                        ? "It knows no store: start the store's nodes, or for a new store all of %s and all other seed nodes or contact points"
                            .formatted(known.nodes())
                        : "Start a majority of %s with their data, and check the seed nodes or the discovery"
                            .formatted(known.voters())))
        .map(facts::withDiscovery);
  }
}
