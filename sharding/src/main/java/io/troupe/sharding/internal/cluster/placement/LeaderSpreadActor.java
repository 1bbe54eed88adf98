package io.troupe.sharding.internal.cluster.placement;

import io.troupe.actors.Leadership;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.ProblemSources;
import io.troupe.sharding.internal.cluster.fitness.Fitness;
import io.troupe.sharding.internal.cluster.fitness.FitnessView;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands over the shards that another node should lead. A shard for which this node lacks an entity
 * type, or has a fitter node, goes at once. The others are spread as the table prefers, a few at a
 * time, so that hardly anybody waits, and to a cold node as its quota allows. {@link LeaderChoice}
 * says which nodes may take them. The ring group moves only to a fitter node.
 */
public final class LeaderSpreadActor extends AbstractBehavior<LeaderSpreadActor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderSpreadActor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int SPREAD_AT_ONCE = 4;
  private static final int PASSED_ON_AT_ONCE = 64;

  /** A shard whose leader has just changed is not spread for so long. */
  private static final Duration SETTLE = Duration.ofSeconds(2);

  /** A node that lacks more entries would keep the shard's writers waiting in a hand-over. */
  private static final long MAX_LAG_TO_PASS_ON = 1_000;

  /** The dependencies of this actor. */
  public record Setup(
      List<Shard> shards,
      HostedGroup<?, ?, ?> ring,
      Supplier<List<NodeId>> ringVoters,
      TypeWatch types,
      FitnessView fitness,
      ProblemSources health) {}

  /** The messages to this actor. */
  sealed interface Event {}

  private record LeaderChanged(Lead lead, Leadership leadership) implements Event {}

  private record Tick() implements Event {}

  private record LagKnown(Offer offer, long entries) implements Event {}

  private record Prepared(Offer offer, boolean haveAllStopped) implements Event {}

  /**
   * A hand-over that should be made.
   *
   * @param isUrgent whether this node lacks a type that the target has, or is less fit
   */
  private record Offer(Lead lead, NodeId target, boolean isUrgent) {}

  /** This node's leadership of one shard. */
  private static final class Lead {
    private final Shard shard;
    private final HandOverAttempts attempts = new HandOverAttempts();
    private boolean isHere;
    private long sinceNanos;

    /** The offer for which entities stop with their full time. An urgent offer takes its place. */
    private @Nullable Offer preparing;

    private Lead(Shard shard) {
      this.shard = shard;
    }
  }

  private final Setup setup;
  private final NodeId self;
  private final List<Lead> leads;
  private final TypeWatch types;
  private final Surroundings surroundings;
  private final RandomGenerator random;
  private volatile List<Finding> problems = List.of();
  private long ledBefore;
  private long ledAsTold;

  private LeaderSpreadActor(ActorContext<Event> context, Setup setup) {
    super(context);
    this.setup = setup;
    ReplicaHost host = ReplicaHost.get(context.getSystem());
    this.self = host.self().orElseThrow();
    this.leads = setup.shards().stream().map(Lead::new).toList();
    this.types = setup.types();
    this.surroundings = host.surroundings();
    this.random = surroundings.newRandom();
    for (Lead lead : leads) {
      lead.shard.group().preferSuccessors(() -> types.choice().successors(lead.shard.number()));
      lead.shard.group().watchLeader(now -> context.getSelf().tell(new LeaderChanged(lead, now)));
    }
    ActorRef<Event> actor = context.getSelf();
    setup.fitness().onHandicap(() -> actor.tell(new Tick()));
    setup.health().add("the leaders", () -> problems);
  }

  public static Behavior<Event> create(Setup setup) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
      return Behaviors.setup(context -> new LeaderSpreadActor(context, setup));
    });
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(LeaderChanged.class, this::onLeader)
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(LagKnown.class, this::onLag)
        .onMessage(Prepared.class, this::onPrepared)
        .build();
  }

  private Behavior<Event> onLeader(LeaderChanged changed) {
    Lead lead = changed.lead();
    lead.isHere = changed.leadership().isOf(self);
    lead.sinceNanos = surroundings.nanoTime();
    if (changed.leadership().leader().isPresent()) {
      lead.attempts.leaderIs(lead.isHere, lead.sinceNanos);
    }
    if (lead.isHere) {
      offerOf(lead, types.choice()).filter(this::isDue).ifPresent(this::askForLag);
    }
    return this;
  }

  private Behavior<Event> onTick() {
    types.tick();
    LeaderChoice choice = types.choice();
    List<Lead> here = leads.stream().filter(lead -> lead.isHere).toList();
    tellHowMany(here.size());
    List<Offer> offers = here.stream().flatMap(lead -> offerOf(lead, choice).stream()).toList();
    problems = Stream.concat(failures(offers), lackingTypes(here, choice).stream()).toList();
    List<Offer> due = new ArrayList<>(offers.stream().filter(this::isDue).toList());
    if (!due.isEmpty()) {
      Collections.rotate(due, random.nextInt(due.size())); // the targets of some may be behind
    }
    due.stream().filter(Offer::isUrgent).limit(PASSED_ON_AT_ONCE).forEach(this::askForLag);
    due.stream()
        .filter(it -> !it.isUrgent() && isWithinQuota(it, choice))
        .limit(SPREAD_AT_ONCE)
        .forEach(this::askForLag);
    offerRing(choice.fitness());
    return this;
  }

  /** A node takes its shards by their numbers, so their leaders need not agree on who is next. */
  private boolean isWithinQuota(Offer offer, LeaderChoice choice) {
    long earlier =
        setup.shards().subList(0, offer.lead().shard.number()).stream()
            .filter(shard -> shard.preferredLeader().equals(offer.target()))
            .count();
    return earlier < choice.quotaOf(offer.target());
  }

  /** The ring's leader replaces nodes that it does not reach, and all nodes must reach it. */
  private void offerRing(Fitness fitness) {
    List<NodeId> fitter =
        fitness.fittest(setup.ringVoters().get().stream().filter(fitness::isFitter).toList());
    if (!fitter.isEmpty()) {
      setup.ring().offerLeadership(fitter.get(random.nextInt(fitter.size()))); // one may be behind
    }
  }

  private Optional<Offer> offerOf(Lead lead, LeaderChoice choice) {
    Shard shard = lead.shard;
    return choice
        .betterLeader(shard.number(), shard.nodes(), hasJustWon(lead))
        .map(node -> new Offer(lead, node, true))
        .or(() ->
            Optional.of(shard.preferredLeader())
                .filter(node -> !node.equals(self) && choice.mayTake(node, shard.number()))
                .map(node -> new Offer(lead, node, false)));
  }

  private boolean hasJustWon(Lead lead) {
    return surroundings.nanoTime() - lead.sinceNanos < SETTLE.toNanos();
  }

  private boolean isDue(Offer offer) {
    Lead lead = offer.lead();
    return lead.isHere
        && (offer.isUrgent() || !hasJustWon(lead))
        && ((offer.isUrgent() && lead.preparing != null)
            || lead.attempts.isDue(offer.target(), surroundings.nanoTime()));
  }

  private void askForLag(Offer offer) {
    getContext()
        .pipeToSelf(
            offer
                .lead()
                .shard
                .group()
                .lag()
                .thenApply(lags -> lags.getOrDefault(offer.target(), Long.MAX_VALUE)),
            (lag, failure) -> new LagKnown(offer, failure == null ? lag : Long.MAX_VALUE));
  }

  private Behavior<Event> onLag(LagKnown lag) {
    Offer offer = lag.offer();
    if (!isDue(offer) || lag.entries() > (offer.isUrgent() ? MAX_LAG_TO_PASS_ON : 0)) {
      return this;
    }
    Shard shard = offer.lead().shard;
    offer.lead().attempts.begin(offer.target());
    offer.lead().preparing = offer.isUrgent() ? null : offer;
    if (offer.isUrgent()) {
      shard.group().transferLeadership(Optional.of(offer.target()));
    } else {
      getContext()
          .pipeToSelf(
              shard
                  .handOver()
                  .prepare(() -> types.choice().mayTake(offer.target(), shard.number())),
              (stopped, never) -> new Prepared(offer, stopped));
    }
    return this;
  }

  private Behavior<Event> onPrepared(Prepared prepared) {
    Offer offer = prepared.offer();
    if (!offer.equals(offer.lead().preparing)) {
      return this;
    }
    offer.lead().preparing = null;
    if (prepared.haveAllStopped()) {
      offer.lead().shard.group().transferLeadership(Optional.of(offer.target()));
    } else {
      offer.lead().attempts.calledOff(surroundings.nanoTime());
    }
    return this;
  }

  private Stream<Finding> failures(List<Offer> offers) {
    return offers.stream()
        .flatMap(offer -> offer.lead().attempts.failureWith(offer.target()).stream())
        .distinct()
        .map(cause ->
            FindingCode.HAND_OVER_FAILS.of(
                "node %s could not transfer the leadership of a shard, because %s. It tries again, with a growing backoff"
                    .formatted(self, cause),
                "check the other node's log, disk and network"));
  }

  private Optional<Finding> lackingTypes(List<Lead> here, LeaderChoice choice) {
    List<String> lacking =
        here.stream()
            .flatMap(lead -> choice.lacking(lead.shard.number()))
            .distinct()
            .sorted()
            .map(Printable::of)
            .toList();
    return lacking.isEmpty() || types.isStopping()
        ? Optional.empty()
        : Optional.of(
            FindingCode.TYPES_MISSING.of(
                "node %s leads shards but has not started the entity types %s, which are in use"
                    .formatted(self, lacking),
                "start them on every node that holds shards, or finish the deployment"));
  }

  /** One line for all shards, once nothing has changed for a while. */
  private void tellHowMany(long led) {
    if (led == ledBefore && led != ledAsTold) {
      LOG.info("node {} leads {} of {} shards", self, led, leads.size());
      ledAsTold = led;
    }
    ledBefore = led;
  }
}
