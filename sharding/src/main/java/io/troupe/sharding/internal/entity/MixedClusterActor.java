package io.troupe.sharding.internal.entity;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.RemoteActors;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds members on which Pekko runs what this node runs on Troupe. It asks for Pekko's actors by
 * their paths, which a member without Troupe answers too. Comparing configurations would not do: a
 * member without the switch may call {@code ReplicatedSharding}.
 *
 * <p>All members are asked when a type starts, or else when this node has joined. If Pekko runs the
 * type by then, this node is the newcomer, and ends. After that, one member is asked in each round,
 * and a conflict is only reported, so that a wrong newcomer cannot end the nodes that serve.
 *
 * <p>A singleton begins its work by itself, so it waits for the first answers of all reachable
 * members.
 */
final class MixedClusterActor extends AbstractActorWithTimers {
  private static final Logger LOG = LoggerFactory.getLogger(MixedClusterActor.class);
  private static final Duration ROUND = Duration.ofSeconds(1);
  private static final Duration UNTIL_NEXT_LOOK = Duration.ofMillis(100);

  /** A singleton waits so long at most, as a node also serves outside a Pekko Cluster. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The actor that Pekko would have for something that this node runs on Troupe. */
  record Counterpart(String what, String path, boolean isProxy)
      implements NoSerializationVerificationNeeded {}

  /** Asks to complete a future once no other member is found to have a counterpart. */
  record Clear(Counterpart counterpart, CompletableFuture<Boolean> cleared)
      implements NoSerializationVerificationNeeded {}

  /**
   * @param without the members that have answered that they lack the counterpart
   */
  private record Waiting(CompletableFuture<Boolean> cleared, Set<String> without) {}

  private record Look() implements NoSerializationVerificationNeeded {}

  private record PatienceEnded(int counterpart) implements NoSerializationVerificationNeeded {}

  private record Round() implements NoSerializationVerificationNeeded {}

  private record Conflict(String member, Counterpart counterpart) {
    Finding finding() {
      return FindingCode.PARTLY_SWITCHED.of(
          "only some nodes are switched: %s is on Troupe here, and on Pekko at %s, %s"
              .formatted(
                  counterpart.what(),
                  member,
                  counterpart.isProxy() ? "whose messages do not reach it" : "so it may run twice"),
          PekkoCounterparts.FIX);
    }
  }

  private final Cluster cluster = Cluster.get(getContext().getSystem());
  private final List<Counterpart> counterparts = new ArrayList<>();

  /** One for each member, by its address. Health reads it. */
  private final Map<String, Conflict> conflicts;

  /** By the number of the counterpart. */
  private final Map<Integer, Waiting> waiting = new HashMap<>();

  /** The number of counterparts for which all members have been asked. */
  private int askedOfAll;

  private int round;
  private boolean isEnding;

  private MixedClusterActor(Map<String, Conflict> conflicts) {
    this.conflicts = conflicts;
  }

  /** Starts the actor, and the store if need be. */
  static ActorRef start(ExtendedActorSystem system) {
    Map<String, Conflict> conflicts = new ConcurrentHashMap<>();
    StoreNode.get(Adapter.toTyped(system))
        .health()
        .problems()
        .add(
            "the switch",
            () ->
                conflicts.values().stream()
                    .map(Conflict::finding)
                    .sorted(Comparator.comparing(Finding::summary))
                    .toList());
    return system.systemActorOf(
        PortableProps.create(MixedClusterActor.class, () -> new MixedClusterActor(conflicts))
            .withDispatcher(ShardingDispatcher.ID),
        "troupe-switch");
  }

  @Override
  public void preStart() {
    getTimers().startTimerWithFixedDelay("round", new Round(), ROUND);
  }

  @Override
  public Receive createReceive() {
    return PortableReceive.builder()
        .match(Counterpart.class, this::onCounterpart)
        .match(Clear.class, this::onClear)
        .match(Look.class, look -> onLook())
        .match(PatienceEnded.class, ended -> clear(ended.counterpart()))
        .match(Round.class, next -> onRound())
        .match(ActorIdentity.class, this::onAnswer)
        .build();
  }

  private void onCounterpart(Counterpart counterpart) {
    if (!counterparts.contains(counterpart)) {
      counterparts.add(counterpart);
      askAllForNewCounterparts();
    }
  }

  private void onClear(Clear request) {
    onCounterpart(request.counterpart());
    int counterpart = counterparts.indexOf(request.counterpart());
    waiting.put(counterpart, new Waiting(request.cleared(), new HashSet<>()));
    getTimers().startSingleTimer(counterpart, new PatienceEnded(counterpart), PATIENCE);
    onLook();
  }

  private void onLook() {
    askAllForNewCounterparts();
    List.copyOf(waiting.keySet()).stream()
        .filter(counterpart -> counterpart < askedOfAll && awaitedFor(counterpart).isEmpty())
        .forEach(this::clear);
    if (!waiting.isEmpty() && !isEnding) {
      getTimers().startSingleTimer("look", new Look(), UNTIL_NEXT_LOOK);
    }
  }

  /** Returns the reachable members that have not said that they lack a counterpart. */
  private List<String> awaitedFor(int counterpart) {
    List<String> awaited = new ArrayList<>(others());
    awaited.removeAll(Objects.requireNonNull(waiting.get(counterpart)).without());
    cluster.state().getUnreachable().forEach(it -> awaited.remove(it.address().toString()));
    return awaited;
  }

  private void clear(int counterpart) {
    Waiting ended = waiting.remove(counterpart);
    if (ended != null && !isEnding) {
      ended.cleared().complete(true);
    }
  }

  private void onRound() {
    for (int counterpart : waiting.keySet()) { // a question or its answer may be lost
      awaitedFor(counterpart).forEach(member -> ask(member, counterpart, /* isFirst= */ true));
    }
    List<String> others = others();
    conflicts.keySet().retainAll(others);
    if (!others.isEmpty()) {
      String member = others.get(Math.floorMod(round++, others.size()));
      for (int counterpart = 0; counterpart < askedOfAll; counterpart++) {
        ask(member, counterpart, /* isFirst= */ false);
      }
    }
    askAllForNewCounterparts();
  }

  private void askAllForNewCounterparts() {
    // The members of a cluster that this node joins appear one by one, and its leader after them.
    boolean hasJoined = cluster.state().leader().isDefined();
    for (; hasJoined && askedOfAll < counterparts.size(); askedOfAll++) {
      others().forEach(member -> ask(member, askedOfAll, /* isFirst= */ true));
    }
  }

  /** The question is a text, which every member can deserialize. */
  private void ask(String member, int counterpart, boolean isFirst) {
    RemoteActors.tell(
        getContext().getSystem(),
        member + counterparts.get(counterpart).path(),
        new Identify(member + " " + counterpart + " " + isFirst),
        getSelf());
  }

  private void onAnswer(ActorIdentity answer) {
    String[] question = answer.correlationId().toString().split(" ", -1);
    int counterpart = Integer.parseInt(question[1]);
    Conflict conflict = new Conflict(question[0], counterparts.get(counterpart));
    if (answer.getActorRef().isEmpty()) {
      conflicts.remove(conflict.member(), conflict);
      Waiting singleton = waiting.get(counterpart);
      if (singleton != null) {
        singleton.without().add(conflict.member());
        onLook();
      }
      return;
    }
    boolean isNew = conflicts.putIfAbsent(conflict.member(), conflict) == null;
    if (isEnding) {
      return;
    }
    if (Boolean.parseBoolean(question[2]) && !conflict.counterpart().isProxy()) {
      isEnding = true;
      LOG.error("This node ends, as {}", conflict.finding().line());
      CoordinatedShutdown.get(getContext().getSystem())
          .runAll(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
    } else if (isNew) {
      LOG.error("In this cluster, {}", conflict.finding().line());
    }
  }

  private List<String> others() {
    return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
        .filter(member -> !member.address().equals(cluster.selfAddress()))
        .map(member -> member.address().toString())
        .toList();
  }
}
