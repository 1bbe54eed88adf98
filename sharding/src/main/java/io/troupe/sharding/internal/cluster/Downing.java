package io.troupe.sharding.internal.cluster;

import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides, on each member of a Pekko Cluster, whom to down. Deterministic: it has no clock, and
 * counts rounds.
 *
 * <p>A node of the store is downed only if a {@linkplain StoreView#isQuorum quorum} reports it as
 * silent, and only a node that hears a quorum reports. Two quorums share a node, so a node that is
 * reported does not report, and the quorum stays. Hearing is mutual, so the reported node knows
 * that it may be downed, and downs itself first if it may run a singleton. Otherwise it waits.
 */
final class Downing {
  /** The number of rounds for which a report counts. */
  static final int REPORT_ROUNDS = 3;

  /** Another member, which is neither down nor exiting. */
  record Member(long uid, String address, boolean isUnreachable) {}

  /**
   * The result of a round.
   *
   * @param down the members to down, with the reasons
   * @param downSelf the reason, if this member is to down itself
   * @param report the silent nodes, if this node hears a quorum; to be sent to the others
   */
  record Decision(
      Map<Member, String> down, Optional<String> downSelf, Optional<Set<NodeId>> report) {}

  private record Report(Set<NodeId> silent, long round) {}

  private final int downAfterRounds;
  private final BooleanSupplier maySingletonRun;
  private final BooleanSupplier doReplicasCount;
  private final BooleanSupplier maySendReports;

  /** The nodes that members were when they were heard, by uid. */
  private final Map<Long, NodeId> nodesOfMembers = new HashMap<>();

  private final Map<Long, Long> lastReachable = new HashMap<>();
  private final Map<NodeId, Long> lastHeard = new HashMap<>();
  private final Map<NodeId, Report> reports = new HashMap<>();
  private boolean hasHadReport;
  private long lastReport;
  private long round;

  /**
   * @param maySingletonRun tells whether this member may run an actor that must not run twice
   * @param doReplicasCount tells whether the groups can rely on all replicas of this node. If not,
   *     it reports no node, so that it is not taken for a part of a quorum
   * @param maySendReports if not, a member without the store cannot tell that it is cut off, and so
   *     only former addresses are downed. Asked only while the store is known
   */
  Downing(
      int downAfterRounds,
      BooleanSupplier maySingletonRun,
      BooleanSupplier doReplicasCount,
      BooleanSupplier maySendReports) {
    this.maySendReports = maySendReports;
    this.doReplicasCount = doReplicasCount;
    this.downAfterRounds = downAfterRounds;
    this.maySingletonRun = maySingletonRun;
  }

  /** Takes the {@link Decision#report} of another node. */
  void onReport(NodeId from, Set<NodeId> silent) {
    hasHadReport = true;
    lastReport = round;
    if (lastHeard.containsKey(from)) {
      reports.put(from, new Report(Set.copyOf(silent), round));
    }
  }

  /**
   * Runs one round.
   *
   * @param store empty on a member that does not know the store
   */
  Decision decide(List<Member> members, Optional<StoreView> store) {
    round++;
    observe(members);
    store.ifPresent(view -> observe(members, view));
    Map<Member, String> down = new LinkedHashMap<>();
    Optional<Set<NodeId>> report = store.filter(this::mayReport).map(view -> nodesToReport());
    if (store.isPresent()) {
      report.ifPresent(silent -> onReport(store.get().self(), silent));
      for (Member member : members) {
        reasonToDown(member, members, store.get()).ifPresent(why -> down.put(member, why));
      }
    }
    boolean mayBeDowned =
        members.stream().anyMatch(Member::isUnreachable)
            && store
                .map(view -> view.mayBeQuorum(silentNodes()::contains))
                .orElseGet(() -> hasHadReport && isLongAgo(lastReport));
    Optional<String> downSelf =
        mayBeDowned && maySingletonRun.getAsBoolean()
            ? Optional.of(
                "it is cut off from the majority of the store, which may start its singletons"
                    + " elsewhere")
            : Optional.empty();
    return new Decision(down, downSelf, report);
  }

  private void observe(List<Member> members) {
    Set<Long> uids = members.stream().map(Member::uid).collect(Collectors.toSet());
    nodesOfMembers.keySet().retainAll(uids);
    lastReachable.keySet().retainAll(uids);
    for (Member member : members) {
      if (!member.isUnreachable() || !lastReachable.containsKey(member.uid())) {
        lastReachable.put(member.uid(), round);
      }
    }
  }

  private void observe(List<Member> members, StoreView store) {
    Set<NodeId> nodes = store.nodes();
    lastHeard.keySet().retainAll(nodes);
    for (NodeId node : nodes) {
      if (store.hears(node) || !lastHeard.containsKey(node)) {
        lastHeard.put(node, round);
      }
    }
    reports.values().removeIf(report -> round - report.round() > REPORT_ROUNDS);
    Map<String, NodeId> byAddress = new HashMap<>();
    store.peers().forEach((node, address) -> byAddress.put(address, node));
    for (Member member : members) {
      NodeId node = byAddress.get(member.address());
      if (node != null && !member.isUnreachable()) {
        nodesOfMembers.putIfAbsent(member.uid(), node);
      }
    }
  }

  private Optional<String> reasonToDown(Member member, List<Member> members, StoreView store) {
    if (!member.isUnreachable() || store.peers().containsValue(member.address())) {
      return Optional.empty();
    }
    NodeId node = nodesOfMembers.get(member.uid());
    if (node != null && store.hears(node)) {
      // Until it has joined, it may be in another Pekko Cluster, with singletons of its own.
      return members.stream()
          .map(Member::address)
          .filter(address -> address.equals(store.peers().get(node)))
          .findAny()
          .map(address -> "it was node " + node + ", which now runs at " + address);
    }
    // A member that this node has never heard may be any of those that it does not hear now.
    boolean isNeedless =
        isLongAgo(lastReachable.getOrDefault(member.uid(), round))
            && mayReport(store)
            && store.nodes().stream()
                .filter(other -> node == null ? !store.hears(other) : other.equals(node))
                .allMatch(other -> store.isQuorum(from -> hasReported(from, other)));
    return isNeedless
        ? Optional.of(
            "it is unreachable, and the ring group and all shards have a majority without it")
        : Optional.empty();
  }

  private boolean mayReport(StoreView store) {
    return maySendReports.getAsBoolean() && store.isQuorum(store::hears);
  }

  private boolean hasReported(NodeId from, NodeId silent) {
    Report report = reports.get(from);
    return report != null && report.silent().contains(silent);
  }

  private Set<NodeId> nodesToReport() {
    Set<NodeId> silent = silentNodes();
    return silent.isEmpty() || doReplicasCount.getAsBoolean() ? silent : Set.of();
  }

  private Set<NodeId> silentNodes() {
    return lastHeard.entrySet().stream()
        .filter(heard -> isLongAgo(heard.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean isLongAgo(long earlierRound) {
    return round - earlierRound >= downAfterRounds;
  }
}
