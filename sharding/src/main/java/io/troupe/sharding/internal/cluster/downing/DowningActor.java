package io.troupe.sharding.internal.cluster.downing;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.base.pekko.Singletons;
import io.troupe.sharding.internal.base.pekko.UnreachableMembers;
import io.troupe.sharding.internal.cluster.bootstrap.ForeignNodeFilter;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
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
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.ClusterEvent.MemberDowned;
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

  private record Round() {}

  private final Cluster cluster = Cluster.get(getContext().getSystem());
  private final LocalStore store = LocalStore.get(getContext().getSystem());
  private final Downing downing;
  private boolean hasDownedItself;

  private DowningActor(Duration downAfter) {
    this.downing =
        new Downing(
            (int) downAfter.dividedBy(ROUND),
            new Downing.Self(
                cluster.selfUniqueAddress().longUid(),
                isOnlySeed(),
                () -> Singletons.mayRunOn(cluster),
                store::notCounting,
                store::areLinksWhole));
  }

  public static Props props(Duration downAfter) {
    return PortableProps.create(DowningActor.class, () -> new DowningActor(downAfter));
  }

  @Override
  public void preStart() {
    getContext()
        .getSystem()
        .getEventStream()
        .subscribe(getSelf(), ThisActorSystemQuarantinedEvent.class);
    getContext().getSystem().getEventStream().subscribe(getSelf(), QuarantinedEvent.class);
    getContext().getSystem().getEventStream().subscribe(getSelf(), MemberDowned.class);
    ActorRef self = getSelf();
    store.onReport(bytes -> self.tell(bytes, ActorRef.noSender()));
    getTimers().startTimerWithFixedDelay("round", new Round(), ROUND);
  }

  @Override
  public void postStop() {
    store.onReport(bytes -> {});
  }

  @Override
  public Receive createReceive() {
    return PortableReceive.builder()
        .match(Round.class, round -> onRound())
        .match(byte[].class, this::onReport)
        .match(
            ThisActorSystemQuarantinedEvent.class,
            event -> downing.onQuarantinedBy(event.remoteAddress().uid()))
        .match(QuarantinedEvent.class, event -> downing.onQuarantineOf(event.uniqueAddress().uid()))
        .match(
            MemberDowned.class,
            event -> downing.onQuarantineOf(event.member().uniqueAddress().longUid()))
        .build();
  }

  private void onRound() {
    if (hasDownedItself || cluster.selfMember().status().equals(MemberStatus.down())) {
      store.setDowned(true);
      return;
    }
    List<Downing.Member> members = otherMembers();
    Optional<StoreView> view = store.view();
    Downing.Decision decision = downing.decide(members, lowestMember(), view);
    store.setDowned(downing.mayBeRemoved());
    decision.report().ifPresent(report -> send(report, view.orElseThrow(), members));
    decision
        .down()
        .forEach((member, why) -> {
          LOG.info("Downing the member {}: {}", member.address(), why);
          cluster.down(AddressFromURIString.parse(member.address()));
        });
    decision.downSelf().ifPresent(this::downSelf);
  }

  private boolean isOnlySeed() {
    return cluster.settings().SeedNodes().size() == 1
        && cluster.settings().SeedNodes().contains(cluster.selfAddress());
  }

  private long lowestMember() {
    return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
        .mapToLong(member -> member.uniqueAddress().longUid())
        .min()
        .orElse(0);
  }

  private List<Downing.Member> otherMembers() {
    CurrentClusterState state = cluster.state();
    Set<Member> unreachable = UnreachableMembers.of(cluster, state);
    return StreamSupport.stream(state.getMembers().spliterator(), false)
        .filter(member -> !GONE.contains(member.status()))
        .filter(member -> !member.uniqueAddress().equals(cluster.selfUniqueAddress()))
        .map(member ->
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
   * Artery also reaches a peer that has not started the store, so it gets each report.
   */
  private void send(PeerReport report, StoreView view, List<Downing.Member> members) {
    byte[] bytes = encode(view.self(), report);
    Downing.beyondArtery(view, members).forEach(node -> store.tell(node, bytes));
    if (report.lacksQuorum()) {
      return;
    }
    Set<String> addresses = new HashSet<>(view.peers().values());
    if (view.placement().ringVoters().contains(view.self())) {
      members.forEach(member -> addresses.add(member.address()));
    }
    String path = getSelf().path().toStringWithoutAddress();
    addresses.forEach(
        to -> RemoteActors.tell(getContext().getSystem(), to + path, bytes, getSelf()));
  }

  static byte[] encode(NodeId from, PeerReport report) {
    return SilenceReport.newBuilder()
        .setNode(from.value())
        .addAllSilent(names(report.silent()))
        .addAllQuarantinedBy(names(report.quarantinedBy()))
        .setLowestMember(report.lowestMember())
        .setUid(report.uid())
        .addAllOutsiders(names(report.outsiders()))
        .addAllExcluded(report.excluded().stream().sorted().toList())
        .setLacksQuorum(report.lacksQuorum())
        .build()
        .toByteArray();
  }

  static PeerReport decode(SilenceReport report) {
    return new PeerReport(
        nodes(report.getSilentList()),
        nodes(report.getQuarantinedByList()),
        report.getLowestMember(),
        report.getUid(),
        nodes(report.getOutsidersList()),
        Set.copyOf(report.getExcludedList()),
        report.getLacksQuorum());
  }

  private static List<String> names(Set<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).sorted().toList();
  }

  private static Set<NodeId> nodes(List<String> names) {
    return names.stream().map(NodeId::new).collect(Collectors.toSet());
  }

  private void onReport(byte[] bytes) {
    ForeignNodeFilter foreignNodes = LocalBootstrap.get(getContext().getSystem()).foreignNodes();
    if (foreignNodes.ignores(getSender().path().address().toString())) {
      return;
    }
    try {
      SilenceReport report = SilenceReport.parseFrom(bytes);
      downing.onReport(new NodeId(report.getNode()), decode(report));
    } catch (IOException | IllegalArgumentException malformed) {
      LOG.debug("Ignoring a malformed report of {}", getSender(), malformed);
    }
  }

  private void downSelf(Ending why) {
    hasDownedItself = true;
    LOG.warn("This node downs itself, as {}. Start it again; its data is kept", why.words());
    cluster.down(cluster.selfAddress());
  }
}
