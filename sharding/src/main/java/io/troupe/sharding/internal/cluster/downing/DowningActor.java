package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.ring.Restores;
import io.troupe.sharding.internal.common.RemoteActors;
import io.troupe.sharding.internal.pekko.Singletons;
import io.troupe.sharding.internal.pekko.UnreachableMembers;
import io.troupe.sharding.internal.proto.downing.SilenceReport;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives {@link Downing} on one member. Pekko Cluster starts it, and stops it with itself. */
public final class DowningActor extends AbstractActorWithTimers {
  private static final Logger LOG = LoggerFactory.getLogger(DowningActor.class);
  private static final Duration ROUND = Duration.ofMillis(500);

  /** Pekko removes such members by itself. */
  private static final List<MemberStatus> GONE =
      List.of(MemberStatus.down(), MemberStatus.exiting(), MemberStatus.removed());

  private static final int LEVEL_OF_LOWEST_MEMBER = 3;

  private record Round() {}

  private final Cluster cluster = Cluster.get(getContext().getSystem());
  private final LocalStore store = LocalStore.get(getContext().getSystem());
  private final Downing downing;
  private final OtherCluster otherCluster;
  private boolean hasDownedItself;

  private DowningActor(Duration downAfter) {
    this.downing =
        new Downing(
            (int) downAfter.dividedBy(ROUND),
            () -> Singletons.mayRunOn(cluster),
            store::notCounting,
            store::level);
    this.otherCluster = new OtherCluster((int) downAfter.dividedBy(ROUND), store::notCounting);
  }

  public static Props props(Duration downAfter) {
    return Props.create(DowningActor.class, () -> new DowningActor(downAfter));
  }

  @Override
  public void preStart() {
    getContext()
        .getSystem()
        .getEventStream()
        .subscribe(getSelf(), ThisActorSystemQuarantinedEvent.class);
    getContext().getSystem().getEventStream().subscribe(getSelf(), QuarantinedEvent.class);
    getTimers().startTimerWithFixedDelay("round", new Round(), ROUND);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Round.class, round -> onRound())
        .match(byte[].class, this::onReport)
        .match(
            ThisActorSystemQuarantinedEvent.class,
            event -> downing.onQuarantinedBy(event.remoteAddress().uid()))
        .match(QuarantinedEvent.class, event -> downing.onQuarantineOf(event.uniqueAddress().uid()))
        .build();
  }

  private void onRound() {
    if (hasDownedItself || cluster.selfMember().status().equals(MemberStatus.down())) {
      return;
    }
    List<Downing.Member> members = otherMembers();
    Optional<StoreView> view = store.view();
    Downing.Decision decision = downing.decide(members, view);
    decision.report().ifPresent(report -> send(report, view.orElseThrow(), members));
    decision
        .down()
        .forEach(
            (member, why) -> {
              LOG.info("Downing the member {}: {}", member.address(), why);
              cluster.down(AddressFromURIString.parse(member.address()));
            });
    decision.downSelf().ifPresent(this::downSelf);
    if (view.isPresent() && otherCluster.hasQuorum(view.get(), uids()) && !isOnlySeed()) {
      downSelf("the majority of the store is in another Pekko Cluster");
    }
  }

  /** Such a node would form a cluster of its own again after each restart. */
  private boolean isOnlySeed() {
    return cluster.settings().SeedNodes().size() == 1
        && cluster.settings().SeedNodes().contains(cluster.selfAddress());
  }

  private Set<Long> uids() {
    return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
        .map(member -> member.uniqueAddress().longUid())
        .collect(Collectors.toSet());
  }

  private List<Downing.Member> otherMembers() {
    CurrentClusterState state = cluster.state();
    Set<Member> unreachable = UnreachableMembers.of(cluster, state);
    return StreamSupport.stream(state.getMembers().spliterator(), false)
        .filter(member -> !GONE.contains(member.status()))
        .filter(member -> !member.uniqueAddress().equals(cluster.selfUniqueAddress()))
        .map(
            member ->
                new Downing.Member(
                    member.uniqueAddress().longUid(),
                    member.address().toString(),
                    unreachable.contains(member),
                    isAnswering(member, unreachable.contains(member))))
        .toList();
  }

  /** Each member watches only some others. For the rest, the gossip has to do. */
  private boolean isAnswering(Member member, boolean isUnreachable) {
    return cluster.failureDetector().isMonitoring(member.address())
        ? cluster.failureDetector().isAvailable(member.address())
        : !isUnreachable;
  }

  /**
   * Peers get a report also from a node that is no member yet: it may be unable to join until the
   * silent one is removed. Members without a store learn from the voters that they are not cut off.
   */
  private void send(Report report, StoreView view, List<Downing.Member> members) {
    Set<String> addresses = new HashSet<>(view.peers().values());
    if (view.placement().ringVoters().contains(view.self())) {
      members.forEach(member -> addresses.add(member.address()));
    }
    long lowestMember =
        store.level() < LEVEL_OF_LOWEST_MEMBER ? 0 : uids().stream().min(Long::compare).orElse(0L);
    byte[] bytes = encode(view.self(), report, lowestMember);
    String path = getSelf().path().toStringWithoutAddress();
    addresses.forEach(
        to -> RemoteActors.tell(getContext().getSystem(), to + path, bytes, getSelf()));
  }

  static byte[] encode(NodeId from, Report report, long lowestMember) {
    return SilenceReport.newBuilder()
        .setNode(from.value())
        .addAllSilent(names(report.silent()))
        .addAllQuarantinedBy(names(report.quarantinedBy()))
        .addAllQuarantinedByUids(report.quarantinedByUids().stream().sorted().toList())
        .setToEnd(report.toEnd().map(NodeId::value).orElse(""))
        .setLowestMember(lowestMember)
        .build()
        .toByteArray();
  }

  private static List<String> names(Set<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).sorted().toList();
  }

  private static Set<NodeId> nodes(List<String> names) {
    return names.stream().map(NodeId::new).collect(Collectors.toSet());
  }

  private void onReport(byte[] bytes) {
    if (Restores.strangers(getContext().getSystem())
        .isAt(getSender().path().address().toString())) {
      return;
    }
    try {
      SilenceReport report = SilenceReport.parseFrom(bytes);
      otherCluster.onReport(new NodeId(report.getNode()), report.getLowestMember());
      downing.onReport(
          new NodeId(report.getNode()),
          new Report(
              nodes(report.getSilentList()),
              nodes(report.getQuarantinedByList()),
              Set.copyOf(report.getQuarantinedByUidsList()),
              Optional.of(report.getToEnd()).filter(name -> !name.isEmpty()).map(NodeId::new)));
    } catch (IOException | IllegalArgumentException malformed) {
      LOG.debug("Ignoring a malformed report of {}", getSender(), malformed);
    }
  }

  private void downSelf(String why) {
    if (!hasDownedItself) {
      hasDownedItself = true;
      LOG.warn("This node downs itself, as {}. Start it again; its data is kept", why);
      cluster.down(cluster.selfAddress());
    }
  }
}
