package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 * Towards downing itself it counts all, as the others may have had one. {@link Ending} has the
 * reasons for which a member ends itself. Not thread-safe.
 */
public final class Downing {
  /** The number of rounds for which a report counts. */
  public static final int REPORT_ROUNDS = 3;

  /** After so many times {@code down-after}, a join that the others have not heard of is lost. */
  private static final int JOIN_PATIENCE = 30;

  /**
   * This member.
   *
   * @param isOnlySeed whether it is its own only seed node
   * @param maySingletonRun tells whether it may run an actor that must not run twice
   * @param notCounting gives the nodes with replicas on which their groups cannot rely. Such a node
   *     reports no other, so that it is not taken for a part of a quorum
   * @param areLinksWhole tells whether all nodes that it hears have said that they hear the same
   *     nodes as it does
   */
  public record Self(
      long uid,
      boolean isOnlySeed,
      BooleanSupplier maySingletonRun,
      Supplier<Set<NodeId>> notCounting,
      BooleanSupplier areLinksWhole) {}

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
   * @param report for the others. One that lacks a quorum is only for the nodes that this one hears
   */
  public record Decision(
      Map<Member, String> down, Optional<Ending> downSelf, Optional<PeerReport> report) {}

  private final int downAfterRounds;
  private final Self self;
  private final Quarantines quarantines = new Quarantines();

  /** The rounds for which each reason has held. */
  private final Map<Ending, Long> roundsHeld = new EnumMap<>(Ending.class);

  /** The nodes that members were when they were heard, by uid. */
  private final Map<Long, NodeId> nodesOfMembers = new HashMap<>();

  private final Map<Long, Long> lastReachable = new HashMap<>();
  private final Map<NodeId, Long> lastHeard = new HashMap<>();
  private final Map<NodeId, PeerReport> reports = new HashMap<>();
  private final Map<NodeId, Long> lastReported = new HashMap<>();
  private boolean hasHadReport;
  private long lastReport;
  private long lastWithoutQuorum;
  private long round;
  private long lastUnjoined;
  private boolean mayBeRemoved;

  public Downing(int downAfterRounds, Self self) {
    this.downAfterRounds = downAfterRounds;
    this.self = self;
  }

  /** Takes the {@link Decision#report} of another node. */
  public void onReport(NodeId from, PeerReport report) {
    if (report.excluded().contains(self.uid())) {
      onQuarantinedBy(report.uid());
    }
    nodesOfMembers.put(report.uid(), from);
    if (report.lacksQuorum()) {
      return;
    }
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

  /** Notes that this ActorSystem has quarantined the one with this uid, or knows it as downed. */
  public void onQuarantineOf(long uid) {
    quarantines.add(uid, /* isByOther= */ false);
  }

  /**
   * Runs one round.
   *
   * @param lowestMember the lowest uid among all members; 0 if this one has joined no cluster
   * @param store empty on a member that does not know the store
   */
  public Decision decide(List<Member> members, long lowestMember, Optional<StoreView> store) {
    round++;
    if (lowestMember == 0) {
      lastUnjoined = round;
    }
    observe(members);
    return store.isPresent()
        ? decideWith(store.get(), members, lowestMember)
        : decideWithoutStore(members);
  }

  /** Returns whether the last round has found that the others may have removed this member. */
  boolean mayBeRemoved() {
    return mayBeRemoved || roundsHeld.containsKey(Ending.APART);
  }

  /** Returns the peers that Artery may not reach. They get reports on Troupe's own port too. */
  public static List<NodeId> beyondArtery(StoreView store, List<Member> members) {
    Set<String> reached =
        members.stream()
            .filter(member -> member.isAnswering() && !member.isUnreachable())
            .map(Member::address)
            .collect(Collectors.toSet());
    return store.peers().entrySet().stream()
        .filter(peer -> !reached.contains(peer.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private Decision decideWith(StoreView store, List<Member> members, long lowestMember) {
    observe(members, store);
    boolean mayReport = store.isQuorum(store::hears);
    // The nodes that a node without replicas hears may not hear each other. A report says they do.
    // An older report may be from before a pause of this node.
    boolean lacksReport = !lastHeard.containsKey(store.self()) && !hasCurrentReport();
    if (!mayReport || lacksReport || !doesCountItself(store)) {
      countAnew();
    }
    PeerReport own = report(store, members, lowestMember, /* lacksQuorum= */ !mayReport);
    if (mayReport) {
      onReport(store.self(), own);
    }
    Map<Member, String> down = new LinkedHashMap<>();
    for (Member member : mayDown(members, store)) {
      reasonToDown(member, members, store).ifPresent(why -> down.put(member, why));
    }
    Map<NodeId, PeerReport> all = new HashMap<>(reports);
    if (mayReport) {
      all.put(store.self(), own);
    }
    Situation situation = situation(store, members, down.keySet(), all);
    mayBeRemoved = situation.mayBeRemoved();
    return new Decision(
        down,
        firstThatHasLasted(situation::holds),
        Optional.of(own).filter(report -> mayReport || !report.excluded().isEmpty()));
  }

  /**
   * A quarantined member may have been removed, and then must not go on as a cluster. One that is
   * in quarantine with a quorum is the one to end.
   */
  private List<Member> mayDown(List<Member> members, StoreView store) {
    Set<Long> accusers = quarantines.accusers(uids(members));
    return store.isQuorum(nodes(quarantines.partners(uids(members)))::contains)
        ? List.of()
        : members.stream().filter(it -> accusers.isEmpty() || accusers.contains(it.uid())).toList();
  }

  /** A quarantine with a member that is being downed ends without a restart. */
  private Situation situation(
      StoreView store, List<Member> members, Set<Member> downed, Map<NodeId, PeerReport> all) {
    Set<Long> partners = quarantines.partners(uids(members));
    Set<Long> answering = uids(members.stream().filter(Member::isAnswering).toList());
    answering.removeAll(partners);
    partners.removeAll(uids(downed));
    return new Situation(
        self,
        store,
        all,
        nodes(answering),
        nodes(partners),
        /* isInQuarantine= */ !partners.isEmpty(),
        /* isAccused= */ !quarantines.accusers(uids(members)).isEmpty(),
        /* isCutOff= */ members.stream().anyMatch(Member::isUnreachable)
            && store.mayBeQuorum(silentNodes(this::isLongAgo)::contains),
        unawareOfJoin(members));
  }

  /** Gossip may take long to tell the other members of a join. */
  private Set<NodeId> unawareOfJoin(List<Member> members) {
    if (round - lastUnjoined >= (long) JOIN_PATIENCE * downAfterRounds) {
      return Set.of();
    }
    Set<Long> reporting = uids(members);
    reporting.retainAll(reports.values().stream().map(PeerReport::uid).toList());
    return nodes(reporting);
  }

  /** While it gets reports it is a member, and the store's nodes down it if a quarantine lasts. */
  private Decision decideWithoutStore(List<Member> members) {
    countAnew();
    int partners = quarantines.partners(uids(members)).size();
    boolean getsReports = hasHadReport && round - lastReport <= REPORT_ROUNDS;
    boolean mayBeDowned =
        (hasHadReport && isLongAgo(lastReport))
            || (!getsReports && !quarantines.accusers(uids(members)).isEmpty());
    Optional<Ending> downSelf =
        firstThatHasLasted(ending ->
            switch (ending) {
              case SINGLETON ->
                  mayBeDowned
                      && members.stream().anyMatch(Member::isUnreachable)
                      && self.maySingletonRun().getAsBoolean();
              case REMOVED ->
                  2 * partners > members.size() + 1
                      || (partners > 0 && hasHadReport && !getsReports);
              case APART, BLOCKS_MAJORITY, NO_REPLICAS -> false;
            });
    return new Decision(Map.of(), downSelf, Optional.empty());
  }

  private Optional<Ending> firstThatHasLasted(Predicate<Ending> holds) {
    for (Ending ending : Ending.values()) {
      if (!holds.test(ending)) {
        roundsHeld.remove(ending);
      } else if (roundsHeld.merge(ending, 1L, Long::sum)
          >= (long) ending.patience() * downAfterRounds) {
        return Optional.of(ending);
      }
    }
    return Optional.empty();
  }

  /** The answer takes some work, and matters only while a node is not heard. */
  private boolean doesCountItself(StoreView store) {
    return store.nodes().stream().allMatch(store::hears)
        || !self.notCounting().get().contains(store.self());
  }

  private void countAnew() {
    lastWithoutQuorum = round;
  }

  private PeerReport report(
      StoreView store, List<Member> members, long lowestMember, boolean lacksQuorum) {
    Set<NodeId> silent = silentNodes(this::isLongAgoWithQuorum);
    Set<NodeId> quarantinedBy = nodes(quarantines.accusers(uids(members)));
    Set<String> addresses = members.stream().map(Member::address).collect(Collectors.toSet());
    Set<NodeId> outsiders =
        store.peers().entrySet().stream()
            .filter(peer -> !addresses.contains(peer.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    // Only an outsider can be a removed member.
    Set<Long> excluded = outsiders.isEmpty() ? quarantines.own(uids(members)) : quarantines.own();
    return new PeerReport(
        silent, quarantinedBy, lowestMember, self.uid(), outsiders, excluded, lacksQuorum);
  }

  private static Set<Long> uids(Collection<Member> members) {
    return members.stream().map(Member::uid).collect(Collectors.toCollection(HashSet::new));
  }

  private Set<NodeId> nodes(Set<Long> uids) {
    return uids.stream()
        .flatMap(uid -> Stream.ofNullable(nodesOfMembers.get(uid)))
        .collect(Collectors.toSet());
  }

  private void observe(List<Member> members) {
    Set<Long> uids = uids(members);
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
    PeerReport report = reports.get(from);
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
