package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.downing.Downing.Member;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides whether this member ends because of a quarantine. Artery carries nothing between two
 * members after one has quarantined the other, until one of them restarts. A member that was
 * removed while it was away sees the same, and cannot tell the difference. So a quarantine alone
 * ends nobody: there must be evidence that the store can do without this node. Belongs to {@link
 * Downing}.
 */
final class Quarantines {
  /**
   * A node without replicas waits so many times {@code down-after}, in which the other member may
   * end and be downed.
   */
  private static final int PATIENCE_WITHOUT_REPLICAS = 3;

  /**
   * For fewer rounds, the gossip may only be ahead of this member's own knowledge, or behind it.
   */
  private static final int ROUNDS_OF_CUT_LINK = 3;

  /** The number of quarantines that are kept for ActorSystems which may become members. */
  private static final int MAX_RECENT = 1_000;

  private final int downAfterRounds;
  private final BooleanSupplier maySingletonRun;
  private final Supplier<Set<NodeId>> notCounting;

  /**
   * The latest quarantines by uid, with whether the other side began them. Pekko tells of its own
   * quarantine only once, and the other side may join the cluster afterwards.
   */
  private final Map<Long, Boolean> recent = new LinkedHashMap<>();

  /** The uids of the members that have quarantined this one. */
  private final Set<Long> accusers = new HashSet<>();

  /** The same, and those that this member has quarantined. */
  private final Set<Long> partners = new HashSet<>();

  /**
   * The rounds for which a member has answered this one while another could not reach it, by uid. A
   * quarantine with the member keeps the count as it was, because no news comes from that member.
   */
  private final Map<Long, Long> roundsWithCutLink = new HashMap<>();

  private long roundsInQuarantine;
  private long roundsNamed;
  private long roundsBlocked;

  Quarantines(
      int downAfterRounds, BooleanSupplier maySingletonRun, Supplier<Set<NodeId>> notCounting) {
    this.downAfterRounds = downAfterRounds;
    this.maySingletonRun = maySingletonRun;
    this.notCounting = notCounting;
  }

  void add(long uid, boolean isByOther) {
    recent.merge(uid, isByOther, Boolean::logicalOr);
    if (recent.size() > MAX_RECENT) {
      recent.remove(recent.keySet().iterator().next());
    }
  }

  /** Begins a round. A quarantine counts for as long as the other side is a member. */
  void retain(Set<Long> members) {
    recent.forEach(
        (uid, isByOther) -> {
          partners.add(uid);
          if (isByOther) {
            accusers.add(uid);
          }
        });
    accusers.retainAll(members);
    partners.retainAll(members);
    roundsWithCutLink.keySet().retainAll(members);
    roundsInQuarantine = partners.isEmpty() ? 0 : roundsInQuarantine + 1;
  }

  /** Call it once in each round for each member. */
  void observeLinks(Member member) {
    if (partners.contains(member.uid())) {
      return;
    }
    if (member.isAnswering() && member.isUnreachable()) {
      roundsWithCutLink.merge(member.uid(), 1L, Long::sum);
    } else {
      roundsWithCutLink.remove(member.uid());
    }
  }

  /** A quarantined member may have been removed, and then must not go on as a cluster. */
  boolean mayDown(Member member) {
    return accusers.isEmpty() || accusers.contains(member.uid());
  }

  /** A node that downs all its partners ends its quarantines without a restart. */
  void onDowning(Set<Member> members) {
    if (members.stream().map(Member::uid).toList().containsAll(partners)) {
      roundsInQuarantine = 0;
      roundsNamed = 0;
    }
  }

  Set<NodeId> quarantinedBy(Map<Long, NodeId> nodesOfMembers) {
    return nodes(accusers, nodesOfMembers);
  }

  /** Two nodes that were in quarantine from their start have never heard each other's names. */
  Set<Long> unknownAccusers(Map<Long, NodeId> nodesOfMembers) {
    return accusers.stream()
        .filter(uid -> !nodesOfMembers.containsKey(uid))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the node that is to end a quarantine between others: the one in most quarantines, and
   * of two the quarantined one, which may have been removed. All who name a node name the same, and
   * none while a node is away or being filled. So nodes end one at a time. A node that does not
   * know a reported uid names nobody, as it would count differently from the others.
   */
  Optional<NodeId> chooseToEnd(
      StoreView store, Map<NodeId, Report> reports, Map<Long, NodeId> nodesOfMembers) {
    Map<NodeId, Integer> counts = new HashMap<>();
    Set<NodeId> quarantined = new HashSet<>();
    for (Map.Entry<NodeId, Report> each : reports.entrySet()) {
      Report report = each.getValue();
      if (!nodesOfMembers.keySet().containsAll(report.quarantinedByUids())) {
        return Optional.empty();
      }
      Set<NodeId> by = new HashSet<>(report.quarantinedBy());
      by.addAll(nodes(report.quarantinedByUids(), nodesOfMembers));
      for (NodeId accuser : by) {
        quarantined.add(each.getKey());
        counts.merge(each.getKey(), 1, Integer::sum);
        counts.merge(accuser, 1, Integer::sum);
      }
    }
    if (counts.isEmpty() || !partners.isEmpty() || !store.nodes().stream().allMatch(store::hears)) {
      return Optional.empty();
    }
    return counts.keySet().stream()
        .max(
            Comparator.comparing((NodeId node) -> counts.getOrDefault(node, 0))
                .thenComparing(quarantined::contains)
                .thenComparing(Comparator.naturalOrder()))
        .filter(node -> store.isQuorum(other -> !other.equals(node)))
        .filter(node -> areOthersConnected(node, reports))
        .filter(node -> Set.of(node).containsAll(notCounting.get()));
  }

  private static boolean areOthersConnected(NodeId node, Map<NodeId, Report> reports) {
    return reports.entrySet().stream()
        .allMatch(
            it -> it.getKey().equals(node) || Set.of(node).containsAll(it.getValue().silent()));
  }

  /**
   * Returns why a node that knows the store ends, if it does. Call it once in each round.
   *
   * @param reports those that still count, by sender
   */
  Optional<String> reasonToEnd(
      StoreView store,
      List<Member> members,
      Map<Long, NodeId> nodesOfMembers,
      Map<NodeId, Report> reports) {
    if (partners.isEmpty()) {
      roundsNamed = 0;
      roundsBlocked = 0;
      return Optional.empty();
    }
    NodeId self = store.self();
    Set<NodeId> others = nodes(partners, nodesOfMembers);
    // A node in quarantine names nobody, so its choice is from before that quarantine.
    boolean isNamed =
        reports.entrySet().stream()
            .filter(report -> !others.contains(report.getKey()))
            .anyMatch(report -> report.getValue().toEnd().equals(Optional.of(self)));
    // A removed node's reports do not reach all, so two nodes may be named. The greater ends first.
    boolean comesSecond =
        reports.values().stream()
            .flatMap(report -> report.toEnd().stream())
            .anyMatch(named -> named.compareTo(self) > 0);
    // A partner that it hears may have a quorum with it, and the quarantine may stop the reports.
    boolean isInNoMajority =
        reports.isEmpty()
            && !store.isQuorum(store::hears)
            && others.stream().noneMatch(store::hears);
    boolean blocksMajority =
        isInNoMajority
            && !accusers.isEmpty()
            && store.isQuorum(it -> store.hears(it) || others.contains(it));
    roundsNamed = isNamed && !comesSecond ? roundsNamed + 1 : 0;
    roundsBlocked = blocksMajority ? roundsBlocked + 1 : 0;

    if (store.isQuorum(others::contains)
        && (isInNoMajority || hearsQuorumOfOthers(store, nodesOfMembers))) {
      return Optional.of("it was removed, or is in quarantine with the majority of the store");
    } else if (mayBeRemoved(store, members, nodesOfMembers) && maySingletonRun.getAsBoolean()) {
      return Optional.of(
          "it is quarantined and may have been removed, so its singletons may run twice");
    } else if (roundsNamed >= downAfterRounds) {
      return Optional.of("only a restart ends its quarantine, and the store can do without it");
    } else if (roundsBlocked >= downAfterRounds) {
      return Optional.of("it is quarantined by a node that it needs for a majority");
    } else if (!store.nodes().contains(self)
        && roundsInQuarantine >= (long) PATIENCE_WITHOUT_REPLICAS * downAfterRounds) {
      return Optional.of("only a restart ends its quarantine, and it has no replicas");
    }
    return Optional.empty();
  }

  /**
   * Returns why a member that does not know the store ends, if it does. While it gets reports it is
   * a member, and the store's nodes down it if its quarantine lasts.
   *
   * @param otherMembers their number
   * @param haveReportsStopped whether it has had reports, and gets none now
   */
  Optional<String> reasonToEndWithoutStore(int otherMembers, boolean haveReportsStopped) {
    boolean isWithMost = 2 * partners.size() > otherMembers + 1;
    return isWithMost || (haveReportsStopped && !partners.isEmpty())
        ? Optional.of("it was removed, or is in quarantine with the other members")
        : Optional.empty();
  }

  boolean isQuarantined() {
    return !accusers.isEmpty();
  }

  /** Nodes that do not reach each other may be a majority only through this node. */
  private boolean hearsQuorumOfOthers(StoreView store, Map<Long, NodeId> nodesOfMembers) {
    Set<NodeId> unreliable = new HashSet<>(notCounting.get());
    nodesOfMembers.forEach(
        (uid, node) -> {
          if (roundsWithCutLink.getOrDefault(uid, 0L) >= ROUNDS_OF_CUT_LINK) {
            unreliable.add(node);
          }
        });
    return store.isQuorum(node -> store.peers().containsKey(node) && !unreliable.contains(node));
  }

  /** A removed member gets no answer from those who removed it, and each quorum has one of them. */
  private boolean mayBeRemoved(
      StoreView store, List<Member> members, Map<Long, NodeId> nodesOfMembers) {
    Set<Long> answering =
        members.stream()
            .filter(member -> member.isAnswering() && !partners.contains(member.uid()))
            .map(Member::uid)
            .collect(Collectors.toSet());
    Set<NodeId> nodes = nodes(answering, nodesOfMembers);
    return isQuarantined()
        && !store.isQuorum(node -> node.equals(store.self()) || nodes.contains(node));
  }

  private static Set<NodeId> nodes(Set<Long> uids, Map<Long, NodeId> nodesOfMembers) {
    return nodesOfMembers.entrySet().stream()
        .filter(member -> uids.contains(member.getKey()))
        .map(Map.Entry::getValue)
        .collect(Collectors.toSet());
  }
}
