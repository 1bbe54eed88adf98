package io.troupe.sharding.internal.cluster.downing;

import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.cluster.ring.RingFile;
import io.troupe.sharding.internal.common.RemoteActors;
import io.troupe.sharding.internal.pekko.MemberProbe;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Has a restarted node join the Pekko Cluster of its peers, whether they are seed nodes or not.
 * Pekko's first seed node forms a cluster of its own after a timeout; this actor takes that
 * decision over, and leaves it to {@link Forming}. It does nothing on a node that knows no store.
 */
final class JoinActor extends AbstractActorWithTimers {
  private static final Logger LOG = LoggerFactory.getLogger(JoinActor.class);
  private static final Duration ROUND = Duration.ofMillis(250);

  /** The number of rounds for which an answer counts. */
  private static final int ANSWER_ROUNDS = 12;

  /** The number of times Pekko's {@code seed-node-timeout} that a silent node is waited for. */
  private static final int TIMEOUTS = 3;

  private record Round() {}

  private record Answer(boolean isMember, long round) {}

  private final LocalStore store;
  private final Cluster cluster = Cluster.get(getContext().getSystem());
  private final List<Address> seeds = CollectionConverters.asJava(cluster.settings().SeedNodes());
  private final List<String> otherSeeds =
      seeds.stream()
          .filter(seed -> !seed.equals(cluster.selfAddress()))
          .map(Address::toString)
          .toList();
  private final boolean isFirstSeed = seeds.indexOf(cluster.selfAddress()) == 0;
  private final long roundsToWait =
      TIMEOUTS * cluster.settings().SeedNodeTimeout().toMillis() / ROUND.toMillis();
  private final Map<String, Answer> answers = new HashMap<>();
  private List<String> joining = List.of();
  private long round;

  private JoinActor(LocalStore store) {
    this.store = store;
  }

  static Props props(LocalStore store) {
    return Props.create(JoinActor.class, () -> new JoinActor(store))
        .withDispatcher("troupe.io-dispatcher");
  }

  @Override
  public void preStart() {
    // When the answer comes, Pekko has begun with its seed nodes, and a new list replaces them.
    cluster.sendCurrentClusterState(getSelf());
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(CurrentClusterState.class, state -> begin())
        .match(Round.class, next -> onRound())
        .match(ActorIdentity.class, this::onAnswer)
        .build();
  }

  private void begin() {
    Optional<Placement> known = storedPlacement();
    if (known.isEmpty()) {
      getContext().stop(getSelf());
    } else if (isFirstSeed && otherSeeds.isEmpty()) {
      if (known.get().nodes().size() > 1) {
        LOG.warn(
            "pekko.cluster.seed-nodes names only this node, so it forms a new Pekko Cluster at each"
                + " start, also while other nodes of its store run. List these, too");
      }
      getContext().stop(getSelf());
    } else {
      if (isFirstSeed) {
        join(otherSeeds);
      }
      getTimers().startTimerWithFixedDelay("round", new Round(), Duration.ZERO, ROUND);
    }
  }

  private void onAnswer(ActorIdentity identity) {
    if (identity.correlationId() instanceof String address) {
      answers.put(address, new Answer(identity.getActorRef().isPresent(), round));
    }
  }

  private void onRound() {
    round++;
    answers.values().removeIf(answer -> round - answer.round() > ANSWER_ROUNDS);
    if (cluster.isTerminated() || !cluster.selfMember().status().equals(MemberStatus.removed())) {
      finish();
    } else {
      storedPlacement().ifPresent(this::lookForMembers);
    }
  }

  /** Answers may still be on their way, and would be dead letters if the actor stopped. */
  private void finish() {
    getTimers().cancelAll();
    getContext().become(receiveBuilder().matchAny(late -> {}).build());
  }

  private void lookForMembers(Placement known) {
    Optional<StoreView> running = store.viewOf(known);
    StoreView view = running.orElseGet(() -> new StoreView(ownName(), known, Map.of()));
    Stream.concat(otherSeeds.stream(), view.peers().values().stream())
        .distinct()
        .forEach(this::ask);
    List<String> members =
        answers.entrySet().stream()
            .filter(answer -> answer.getValue().isMember())
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    if (!members.isEmpty()) {
      if (!members.equals(joining)) {
        joining = members;
        join(Stream.concat(members.stream(), otherSeeds.stream()).distinct().toList());
      }
    } else if (isFirstSeed) {
      formIfSafe(view, running.isPresent());
    }
  }

  private void formIfSafe(StoreView view, boolean isGatewayRunning) {
    if (Forming.isSafe(
        view, otherSeeds, answers.keySet(), isGatewayRunning, round > roundsToWait)) {
      LOG.info(
          "No node of the store is in a Pekko Cluster: this one, the first seed node, forms it");
      cluster.join(cluster.selfAddress());
      finish();
    } else if (round == roundsToWait + 1) {
      LOG.warn(
          "This node forms no Pekko Cluster yet, as other nodes of its store may be in one. Start"
              + " a majority of {}",
          view.placement().ringVoters());
    }
  }

  private void ask(String address) {
    RemoteActors.tell(
        getContext().getSystem(), address + MemberProbe.PATH, new Identify(address), getSelf());
  }

  /** A list that does not begin with this node never has it form a cluster. */
  private void join(List<String> addresses) {
    cluster.joinSeedNodes(addresses.stream().map(AddressFromURIString::parse).toList());
  }

  private NodeId ownName() {
    return LocalNode.name(getContext().getSystem().settings().config(), cluster.selfAddress());
  }

  /** Read each time, as the voters change when an operator recovers the store. */
  private Optional<Placement> storedPlacement() {
    try {
      return RingFile.in(
              LocalNode.directory(
                  getContext().getSystem().settings().config(), cluster.selfAddress()))
          .placement();
    } catch (TroupeConfigurationException
        | IllegalArgumentException
        | ConfigException reportedByTheStart) {
      return Optional.empty();
    }
  }
}
