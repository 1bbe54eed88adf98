package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides, on each member of a Pekko Cluster, whom to down. Deterministic: it has no clock, and
 * counts rounds.
 *
 * <p>A node of the store is downed only if a {@linkplain StoreView#isQuorum quorum} reports it as
 * silent, and only a node that hears a quorum reports. Two quorums share a node, so a node that is
 * reported does not report, and the quorum stays. Hearing is mutual, so the reported node knows
 * that it may be downed, and downs itself first if it may run a singleton. Otherwise it waits.
 *
 * <p>Towards downing another member, a node counts only the rounds since it last lacked a quorum.
 * Towards downing itself it counts all, as the others may have had one. {@link Quarantines} has the
 * other reasons for which a member ends. Not thread-safe.
 */
public final class Downing {
  /** The number of rounds for which a report counts. */
  public static final int REPORT_ROUNDS = 3;

  private static final int LEVEL_OF_REPORTS = 2;
  private static final int LEVEL_OF_QUARANTINES = 3;
  private static final int LEVEL_OF_UIDS = 4;

  /**
   * Another member, which is neither down nor exiting.
   *
   * @param isUnreachable for any member, as far as the gossip tells
   * @param isAnswering whether it answers the heartbeats of this member
   */
  public record Member(long uid, String address, boolean isUnreachable, boolean isAnswering) {}

  /**
   * The result of a round.
   *
   * @param down the members to down, with the reasons
   * @param downSelf the reason, if this member is to down itself
   * @param report for the others, if this node hears a quorum
   */
  public record Decision(
      Map<Member, String> down, Optional<String> downSelf, Optional<Report> report) {}

  private final int downAfterRounds;
  private final BooleanSupplier maySingletonRun;
  private final Supplier<Set<NodeId>> notCounting;
  private final IntSupplier level;
  private final Quarantines quarantines;

  /** The nodes that members were when they were heard, by uid. */
  private final Map<Long, NodeId> nodesOfMembers = new HashMap<>();

  private final Map<Long, Long> lastReachable = new HashMap<>();
  private final Map<NodeId, Long> lastHeard = new HashMap<>();
  private final Map<NodeId, Report> reports = new HashMap<>();
  private final Map<NodeId, Long> lastReported = new HashMap<>();
  private boolean hasHadReport;
  private long lastReport;
  private long lastWithoutQuorum;
  private long round;

  /**
   * @param maySingletonRun tells whether this member may run an actor that must not run twice
   * @param notCounting gives the nodes with replicas on which their groups cannot rely. Such a node
   *     reports no other, so that it is not taken for a part of a quorum
   * @param level of compatibility. Without reports, a member without the store cannot tell that it
   *     is cut off, and so only former addresses are downed. Asked only while the store is known
   */
  public Downing(
      int downAfterRounds,
      BooleanSupplier maySingletonRun,
      Supplier<Set<NodeId>> notCounting,
      IntSupplier level) {
    this.level = level;
    this.notCounting = notCounting;
    this.downAfterRounds = downAfterRounds;
    this.maySingletonRun = maySingletonRun;
    this.quarantines = new Quarantines(downAfterRounds, maySingletonRun, notCounting);
  }

  /** Takes the {@link Decision#report} of another node. */
  public void onReport(NodeId from, Report report) {
    hasHadReport = true;
    lastReport = round;
    if (lastHeard.containsKey(from)) {
      reports.put(from, report);
      lastReported.put(from, round);
    }
  }

  /** Notes that the ActorSystem with this uid has quarantined this one. */
  public void onQuarantinedBy(long uid) {
    quarantines.add(uid, /* isByOther= */ true);
  }

  /** Notes that this ActorSystem has quarantined the one with this uid. */
  public void onQuarantineOf(long uid) {
    quarantines.add(uid, /* isByOther= */ false);
  }

  /**
   * Runs one round.
   *
   * @param store empty on a member that does not know the store
   */
  public Decision decide(List<Member> members, Optional<StoreView> store) {
    round++;
    observe(members);
    return store.isPresent() ? decideWith(store.get(), members) : decideWithoutStore(members);
  }

  private Decision decideWith(StoreView store, List<Member> members) {
    observe(members, store);
    boolean mayReport = level.getAsInt() >= LEVEL_OF_REPORTS && store.isQuorum(store::hears);
    // The nodes that a node without replicas hears may not hear each other. A report says they do.
    boolean lacksReport = !lastHeard.containsKey(store.self()) && reports.isEmpty();
    if (!mayReport || lacksReport || !doesCountItself(store)) {
      countAnew();
    }
    Optional<Report> report = mayReport ? Optional.of(report(store)) : Optional.empty();
    report.ifPresent(own -> onReport(store.self(), own));
    Map<Member, String> down = new LinkedHashMap<>();
    for (Member member : members) {
      if (quarantines.mayDown(member)) {
        reasonToDown(member, members, store).ifPresent(why -> down.put(member, why));
      }
    }
    quarantines.onDowning(down.keySet());
    Optional<String> downSelf =
        quarantines
            .reasonToEnd(store, members, nodesOfMembers, reports)
            .or(
                () ->
                    reasonToEndSingletons(
                        members, store.mayBeQuorum(silentNodes(this::isLongAgo)::contains)));
    return new Decision(down, downSelf, report);
  }

  private Decision decideWithoutStore(List<Member> members) {
    countAnew();
    boolean getsReports = hasHadReport && round - lastReport <= REPORT_ROUNDS;
    boolean mayBeDowned =
        (hasHadReport && isLongAgo(lastReport)) || (!getsReports && quarantines.isQuarantined());
    Optional<String> downSelf =
        quarantines
            .reasonToEndWithoutStore(members.size(), hasHadReport && !getsReports)
            .or(() -> reasonToEndSingletons(members, mayBeDowned));
    return new Decision(Map.of(), downSelf, Optional.empty());
  }

  private Optional<String> reasonToEndSingletons(List<Member> members, boolean mayBeDowned) {
    return mayBeDowned
            && members.stream().anyMatch(Member::isUnreachable)
            && maySingletonRun.getAsBoolean()
        ? Optional.of(
            "it is cut off from the majority of the store, which may start its singletons"
                + " elsewhere")
        : Optional.empty();
  }

  /** The answer takes some work, and matters only while a node is not heard. */
  private boolean doesCountItself(StoreView store) {
    return store.nodes().stream().allMatch(store::hears)
        || !notCounting.get().contains(store.self());
  }

  private void countAnew() {
    lastWithoutQuorum = round;
  }

  private Report report(StoreView store) {
    Set<NodeId> silent = silentNodes(this::isLongAgoWithQuorum);
    return level.getAsInt() < LEVEL_OF_QUARANTINES
        ? new Report(silent, Set.of(), Set.of(), Optional.empty())
        : new Report(
            silent,
            quarantines.quarantinedBy(nodesOfMembers),
            level.getAsInt() < LEVEL_OF_UIDS
                ? Set.of()
                : quarantines.unknownAccusers(nodesOfMembers),
            quarantines.chooseToEnd(store, reports, nodesOfMembers));
  }

  private void observe(List<Member> members) {
    Set<Long> uids = members.stream().map(Member::uid).collect(Collectors.toSet());
    nodesOfMembers.keySet().retainAll(uids);
    lastReachable.keySet().retainAll(uids);
    quarantines.retain(uids);
    members.forEach(quarantines::observeLinks);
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
    lastReported.values().removeIf(reported -> round - reported > REPORT_ROUNDS);
    reports.keySet().retainAll(lastReported.keySet());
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
        isLongAgoWithQuorum(lastReachable.getOrDefault(member.uid(), round))
            && hasCurrentReport()
            && store.nodes().stream()
                .filter(other -> node == null ? !store.hears(other) : other.equals(node))
                .allMatch(other -> store.isQuorum(from -> hasReported(from, other)));
    return isNeedless
        ? Optional.of(
            "it is unreachable, and the ring group and all shards have a majority without it")
        : Optional.empty();
  }

  /** Returns whether a node with replicas, this one or another, has just heard a quorum. */
  private boolean hasCurrentReport() {
    return lastReported.values().stream().anyMatch(reported -> round - reported <= 1);
  }

  private boolean hasReported(NodeId from, NodeId silent) {
    Report report = reports.get(from);
    return report != null && report.silent().contains(silent);
  }

  private Set<NodeId> silentNodes(LongPredicate isLongAgo) {
    return lastHeard.entrySet().stream()
        .filter(heard -> isLongAgo.test(heard.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private boolean isLongAgoWithQuorum(long earlierRound) {
    return isLongAgo(Math.max(earlierRound, lastWithoutQuorum));
  }

  private boolean isLongAgo(long earlierRound) {
    return round - earlierRound >= downAfterRounds;
  }
}
