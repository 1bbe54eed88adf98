package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.base.pekko.MemberProbe;
import io.troupe.sharding.internal.proto.downing.Introduction;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.InvalidActorNameException;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link PekkoAccess} of an ActorSystem's own remoting. */
final class RemotingAccess implements PekkoAccess {
  private static final Logger LOG = LoggerFactory.getLogger(RemotingAccess.class);

  /** Other nodes send introductions to this actor, and ask its child. */
  private static final String NAME = "troupe-join";

  private static final String DISPATCHER = "pekko.actor.internal-dispatcher";

  private static final List<MemberStatus> GONE =
      List.of(MemberStatus.down(), MemberStatus.exiting());

  /** The steps of a question for a membership, beside the marks. */
  private static final String IS_MEMBER = "member";

  private static final String HAS_STANDING_ACTOR = "standing";

  private static final Pattern ANSWER =
      Pattern.compile("(\\d{1,18}) (\\S+) (OUTSIDE|CANDIDATE|MEMBER)");

  private final ExtendedActorSystem system;
  private final Listener listener;
  private volatile ActorRef answers = ActorRef.noSender();
  private volatile boolean isCandidate;

  RemotingAccess(ExtendedActorSystem system, Listener listener) {
    this.system = system;
    this.listener = listener;
  }

  /** Starts the actor that takes answers. The listener is called from now on. */
  void start() {
    if (address().hasGlobalScope()) {
      Props props = PortableProps.create(AnswerActor.class, () -> new AnswerActor());
      answers = system.systemActorOf(props.withDispatcher("troupe.io-dispatcher"), NAME);
    }
  }

  @Override
  public Address address() {
    return system.provider().getDefaultAddress();
  }

  @Override
  public boolean hasCluster() {
    return system.settings().HasCluster();
  }

  @Override
  public boolean isOutside() {
    return hasCluster() && !Cluster.get(system).isTerminated() && !isMember();
  }

  private boolean isMember() {
    return !Cluster.get(system).selfMember().status().equals(MemberStatus.removed());
  }

  @Override
  public List<String> members() {
    return !hasCluster()
        ? List.of()
        : StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
            .filter(member -> !GONE.contains(member.status()))
            .map(member -> member.address().toString())
            .toList();
  }

  @Override
  public void join(List<String> addresses) {
    Cluster.get(system).joinSeedNodes(addresses.stream().map(AddressFromURIString::parse).toList());
  }

  @Override
  public void form() {
    Cluster.get(system).join(address());
  }

  @Override
  public void show(Mark mark) {
    try {
      system.systemActorOf(Props.empty().withDispatcher(DISPATCHER), nameOf(mark));
    } catch (InvalidActorNameException | IllegalStateException shownBeforeOrEnding) {
      // One mark is enough, and a node that ends is not joined.
    }
  }

  private static String nameOf(Mark mark) {
    return mark == Mark.FOUNDED ? "troupe-founded" : "troupe-restored";
  }

  @Override
  public void showCandidate(boolean isCandidate) {
    this.isCandidate = isCandidate;
  }

  /** A node that has decided to form a cluster is a candidate until it is a member. */
  private Membership membership() {
    if (Cluster.get(system).isTerminated()) {
      return Membership.OUTSIDE;
    } else if (isMember()) {
      return Membership.MEMBER;
    }
    return isCandidate ? Membership.CANDIDATE : Membership.OUTSIDE;
  }

  @Override
  public void askForMembership(String address, long round) {
    identify(address, MemberProbe.PATH, round, IS_MEMBER);
  }

  @Override
  public void askForMark(String address, Mark mark, long tick) {
    identify(address, "/system/" + nameOf(mark), tick, mark.name());
  }

  private void identify(String address, String path, long number, String question) {
    RemoteActors.tell(
        system, address + path, new Identify(number + " " + address + " " + question), answers);
  }

  @Override
  public void introduce(String address, List<String> others) {
    RemoteActors.tell(system, address + "/system/" + NAME, introduction(others), answers);
  }

  static byte[] introduction(Collection<String> addresses) {
    return Introduction.newBuilder().addAllAddresses(addresses).build().toByteArray();
  }

  /** Runs as long as its node, so that late answers are no dead letters. */
  private final class AnswerActor extends AbstractActor {
    @Override
    public void preStart() {
      answers = getSelf();
      system.getEventStream().subscribe(getSelf(), ThisActorSystemQuarantinedEvent.class);
      if (hasCluster()) {
        getContext()
            .actorOf(StandingActor.props(RemotingAccess.this::membership), StandingActor.NAME);
        Cluster.get(system).sendCurrentClusterState(getSelf());
      }
    }

    @Override
    public Receive createReceive() {
      return PortableReceive.builder()
          .match(CurrentClusterState.class, state -> listener.onClusterStarted())
          .match(ActorIdentity.class, this::onIdentity)
          .match(
              ThisActorSystemQuarantinedEvent.class,
              event -> listener.onQuarantinedBy(event.remoteAddress().address().toString()))
          .match(String.class, this::onStanding)
          .match(byte[].class, this::onIntroduction)
          .build();
    }

    /** A node that is no member is asked whether it is a candidate, if it runs Troupe. */
    private void onIdentity(ActorIdentity identity) {
      String[] words = String.valueOf(identity.correlationId()).split(" ", -1);
      long number = Long.parseLong(words[0]);
      String address = words[1];
      Optional<ActorRef> found = identity.getActorRef();
      switch (words[2]) {
        case IS_MEMBER ->
            found.ifPresentOrElse(
                actor -> listener.onMembership(address, number, Membership.MEMBER),
                () ->
                    identify(
                        address,
                        "/system/" + NAME + "/" + StandingActor.NAME,
                        number,
                        HAS_STANDING_ACTOR));
        case HAS_STANDING_ACTOR ->
            found.ifPresentOrElse(
                actor -> actor.tell(number + " " + address, getSelf()),
                () -> listener.onMembership(address, number, Membership.OUTSIDE));
        default -> listener.onMark(address, Mark.valueOf(words[2]), number, found.isPresent());
      }
    }

    private void onStanding(String text) {
      Matcher answer = ANSWER.matcher(text);
      if (answer.matches()) {
        listener.onMembership(
            answer.group(2), Long.parseLong(answer.group(1)), Membership.valueOf(answer.group(3)));
      }
    }

    private void onIntroduction(byte[] bytes) {
      try {
        Introduction.parseFrom(bytes).getAddressesList().stream()
            .filter(address -> AddressFromURIString.unapply(address).isDefined())
            .forEach(listener::onIntroduction);
      } catch (IOException malformed) {
        LOG.debug("Ignoring a malformed introduction from {}", getSender(), malformed);
      }
    }
  }
}
