package io.troupe.sharding.internal.entity;

import io.troupe.actors.Leadership;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.UsedTypes;
import io.troupe.sharding.internal.base.pekko.LimitedEntityRef.Marked;
import io.troupe.sharding.internal.base.pekko.OpenAsk;
import io.troupe.sharding.internal.base.pekko.PekkoAsks;
import io.troupe.sharding.internal.entity.Extractor.Addressed;
import io.troupe.sharding.internal.entity.hosting.EntityType;
import io.troupe.sharding.internal.entity.hosting.HostSettings;
import io.troupe.sharding.internal.entity.hosting.Hosts;
import io.troupe.sharding.internal.entity.routing.Backlog;
import io.troupe.sharding.internal.entity.routing.DroppedMessages;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Returned;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.entity.routing.Route;
import io.troupe.sharding.internal.entity.routing.Routes;
import io.troupe.sharding.internal.node.RingView;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one type of entity on this node. It gives the messages that are sent here to its {@link
 * Routes}, and those that routes send here to the {@link Hosts}. Without hosts it is a proxy.
 */
final class RegionActor extends AbstractBehavior<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(RegionActor.class);

  /** The time between two attempts to find a host for held messages. */
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(20);

  /** The time between two checks of the asks that wait for their answers. */
  private static final Duration ANSWER_CHECK_INTERVAL = Duration.ofMillis(250);

  /** A node that ends gives up its held messages if their number does not fall in this time. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

  /** Entities of the type run on this node from now on. Comes at most once. */
  record StartHosting(EntityType type, HostSettings settings, Extractor extractor) {}

  /** Stops the entities that run here, and then calls {@code done}. */
  record StopEntities(Runnable done) {}

  private record ShardsKnown(Shards shards) {}

  private record LeaderChanged(int shard, Leadership leadership) {}

  /** This node ends. Completes when the messages that were sent here have left, or after a time. */
  record Flush(CompletableFuture<Done> done) {}

  private record FlushTimeout(int heldBefore) implements DeadLetterSuppression {}

  private record TryAgain() implements DeadLetterSuppression {}

  private record CheckAnswers() implements DeadLetterSuppression {}

  private record LeaderSought(int shard) {}

  /** The name of the entity type that a region is for, and its settings. */
  record Setup(
      String type,
      NodeRun run,
      ShardAccess shards,
      RingView ring,
      RegionTransport transport,
      int maxHeldMessages,
      Duration maxHeldTime,
      boolean interruptsAsks,
      boolean dropsTimedOutAsks) {}

  private final Setup setup;
  private final TimerScheduler<Object> timers;
  private final org.apache.pekko.actor.ActorContext classic;
  private final RandomGenerator random;
  private final RegionQueries queries;
  private final Measurements.OfType measured;
  private final UsedTypes.OfType use;
  private final Backlog backlog;
  private final Routes routes;
  private Extractor extractor;
  private @Nullable Hosts hosts;

  private @Nullable CompletableFuture<Done> flushed;
  private boolean isRetryDue;
  private boolean isAnswerCheckDue;

  private long lastNumber;

  private RegionActor(ActorContext<Object> context, TimerScheduler<Object> timers, Setup setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    ReplicaHost host = ReplicaHost.get(context.getSystem());
    this.random = host.surroundings().newRandom();
    this.classic = Adapter.toClassic(context);
    this.queries = new RegionQueries(context.getSystem(), setup);
    this.extractor = Extractor.typed(setup.type());
    this.measured = setup.run().measurements().ofType(setup.type());
    this.use = setup.shards().usedTypes().of(setup.type());
    this.backlog =
        new Backlog(
            DroppedMessages.of(setup.type(), context, measured),
            setup.maxHeldMessages(),
            setup.maxHeldTime(),
            setup.dropsTimedOutAsks(),
            setup.run().clock());
    this.routes =
        new Routes(
            new Route.Setup(
                setup.type(),
                setup.run().self(),
                this::post,
                host::isReachable,
                random::nextLong,
                backlog),
            shard ->
                context.pipeToSelf(
                    shard.findLeader(), (found, failure) -> new LeaderSought(shard.number())));
    ActorRef<Object> self = context.getSelf();
    setup.shards().open().thenAccept(known -> self.tell(new ShardsKnown(known)));
  }

  static Behavior<Object> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RegionActor(context, timers, setup)));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Marked.class, this::onSent) // the frequent ones first
        .onMessage(ShardingEnvelope.class, this::onSent)
        .onMessage(ToHost.class, this::onToHost)
        .onMessage(Addressed.class, this::accept)
        .onMessage(FindHost.class, this::onFindHost)
        .onMessage(HostFound.class, this::onHostFound)
        .onMessage(Returned.class, this::onReturned)
        .onMessage(ShardsKnown.class, this::onShardsKnown)
        .onMessage(LeaderChanged.class, this::onLeader)
        .onMessage(Hosts.Command.class, this::onHostsCommand)
        .onMessage(LeaderSought.class, this::onLeaderSought)
        .onMessage(Flush.class, this::onFlush)
        .onMessage(FlushTimeout.class, this::onFlushTimeout)
        .onMessage(TryAgain.class, again -> onTryAgain())
        .onMessage(CheckAnswers.class, check -> onCheckAnswers())
        .onMessage(StartHosting.class, this::onStartHosting)
        .onMessage(StopEntities.class, this::onStopEntities)
        .onMessage(ShardRegion.SetActiveEntityLimit.class, this::onSetLimit)
        .onMessage(ShardRegion.ShardRegionQuery.class, this::onQuery)
        .onAnyMessage(this::onSent)
        .build();
  }

  private Behavior<Object> onStartHosting(StartHosting start) {
    Hosts started =
        new Hosts(
            getContext(),
            timers,
            start.type(),
            start.settings(),
            setup.run(),
            setup.shards(),
            random,
            this::post);
    hosts = started;
    extractor = start.extractor();
    routes.forEachLeadership(started::onLeader);
    return this;
  }

  /** A proxy has no entities to wait for. */
  private Behavior<Object> onHostsCommand(Hosts.Command command) {
    if (hosts != null) {
      hosts.on(command);
    } else if (command instanceof Hosts.StopAll stop) {
      stop.stopped().complete(Done.getInstance());
    }
    return this;
  }

  private Behavior<Object> onStopEntities(StopEntities stop) {
    Objects.requireNonNull(hosts, "a proxy has no entities").stopEntities(stop.done());
    return this;
  }

  private Behavior<Object> onSetLimit(ShardRegion.SetActiveEntityLimit limit) {
    if (hosts != null) {
      hosts.setLimit(limit.perRegionLimit());
    }
    return this;
  }

  private Behavior<Object> onQuery(ShardRegion.ShardRegionQuery query) {
    Set<Integer> running = hosts == null ? Set.of() : hosts.runningShards();
    queries.answer(query, running, classic.sender(), classic.self());
    return this;
  }

  private Behavior<Object> onSent(Object message) {
    Optional<Addressed> addressed = extractor.address(message, classic);
    if (addressed.isEmpty()) {
      measured.dropped();
      return this;
    }
    return accept(addressed.get());
  }

  /** Routes, batches and rounds serve many messages, so they work outside the trace of this one. */
  private Behavior<Object> accept(Addressed addressed) {
    boolean isStored = addressed.message() instanceof Keyed keyed && keyed.isDelivery();
    if (!isStored) {
      setup.shards().pace().noteCall();
    }
    Trace trace = isStored ? Trace.NONE : Trace.current();
    Trace.Scope shared = Trace.NONE.enter();
    try {
      return route(addressed, trace);
    } finally {
      shared.close();
    }
  }

  /** Returns the ask that Pekko has made with a plain message, if there is one. */
  private static @Nullable OpenAsk followAsk(
      Object message, org.apache.pekko.actor.ActorRef sender) {
    if (!(message instanceof Keyed keyed)) {
      OpenAsk ofSender = PekkoAsks.follow(sender);
      OpenAsk inMessage = PekkoAsks.follow(message);
      return inMessage == null ? ofSender : inMessage;
    } else if (!keyed.isDelivery()) {
      PekkoAsks.follow(keyed.command());
    }
    return null;
  }

  private Behavior<Object> route(Addressed addressed, Trace trace) {
    org.apache.pekko.actor.ActorRef sender = classic.sender();
    if (!(addressed.message() instanceof ShardRegion.StartEntity)) {
      use.asked();
    }
    OpenAsk ask =
        addressed.ask() == null ? followAsk(addressed.message(), sender) : addressed.ask();
    routes.send(
        new EntityMessage(
            addressed.entityId(),
            addressed.message(),
            ++lastNumber,
            setup.run().clock().getAsLong(),
            sender.equals(classic.system().deadLetters()) ? null : sender,
            addressed.isEnvelope() ? addressed.message() : null,
            addressed.isUnderLease(),
            setup.interruptsAsks() || addressed.message() instanceof Keyed ? ask : null,
            trace));
    if (ask != null) {
      checkAnswersSoon();
    }
    return keepTrying();
  }

  private void checkAnswersSoon() {
    if (!isAnswerCheckDue) {
      isAnswerCheckDue = true;
      tellLater(ANSWER_CHECK_INTERVAL, new CheckAnswers());
    }
  }

  private Behavior<Object> onCheckAnswers() {
    isAnswerCheckDue = false;
    if (routes.checkAnswers() || !backlog.isEmpty()) {
      checkAnswersSoon();
    }
    return routes.isBusy() ? tryAgainSoon() : this;
  }

  private Behavior<Object> onToHost(ToHost sent) {
    Object envelope = sent.message().envelope();
    if (hosts == null) {
      refuse(sent);
    } else if (envelope == null) {
      hosts.onToHost(sent);
    } else {
      extractor
          .open(envelope, classic)
          .map(sent::withContent)
          .map(opened -> extractor.shardIdOf(envelope).map(opened::withShardId).orElse(opened))
          .ifPresentOrElse(hosts::onToHost, measured::dropped);
    }
    return this;
  }

  private void refuse(RegionMessage message) {
    RegionTransport.refusal(message).ifPresent(answer -> post(message.origin().node(), answer));
  }

  /** A message for a host of this node does not pass the region's mailbox again. */
  private void post(NodeId node, RegionMessage message) {
    if (!node.equals(setup.run().self())) {
      Optional<String> whyDropped = setup.transport().send(node, message);
      if (whyDropped.isPresent()) {
        drop(message, whyDropped.get());
      }
    } else if (message instanceof ToHost sent) {
      onToHost(sent);
    } else {
      getContext().getSelf().tell(message);
    }
  }

  /** Questions and answers need no report: the route asks again. */
  private void drop(RegionMessage message, String why) {
    switch (message) {
      case ToHost sent -> {
        Optional<String> fault = BatchedTraffic.faultOfMessage(why);
        if (sent.message().content() instanceof Keyed && fault.isPresent()) {
          backlog.refuse(sent.message(), fault.get());
        } else {
          backlog.drop(sent.message(), why);
        }
      }
      case Returned returned -> backlog.drop(returned.message(), why);
      case FindHost _, HostFound _ -> {}
    }
    keepTrying();
  }

  private Behavior<Object> onFindHost(FindHost find) {
    if (hosts == null) {
      refuse(find);
    } else {
      hosts.onFindHost(find.origin());
    }
    routes.seekLeader(find.origin().shard());
    return this;
  }

  private Behavior<Object> onHostFound(HostFound found) {
    routes.onHostFound(found);
    return keepTrying();
  }

  private Behavior<Object> onReturned(Returned returned) {
    routes.onReturned(returned);
    return keepTrying();
  }

  private Behavior<Object> onLeaderSought(LeaderSought sought) {
    routes.onLeaderSought(sought.shard());
    return this;
  }

  private Behavior<Object> onShardsKnown(ShardsKnown known) {

    ActorRef<Object> self = getContext().getSelf();
    for (int number = 0; number < known.shards().all().size(); number++) {
      int shard = number;
      HostedGroup<?, ?, ?> group = known.shards().all().get(number).group();
      group.watchLeader(leadership -> self.tell(new LeaderChanged(shard, leadership)));
    }
    routes.onShardsKnown(known.shards());
    return this;
  }

  private Behavior<Object> onLeader(LeaderChanged changed) {
    if (hosts != null) {
      hosts.onLeader(changed.shard(), changed.leadership());
    }
    return routes.onLeader(changed.shard(), changed.leadership()) ? tryAgainSoon() : this;
  }

  private Behavior<Object> tryAgain() {
    routes.retry();
    backlog.report();
    measured.setHeld(backlog.size());
    if (flushed != null && !flushed.isDone()) {
      routes.checkHosts();
    }
    if (routes.isBusy()) {
      return tryAgainSoon();
    } else if (flushed != null) {
      flushed.complete(Done.getInstance());
    }
    return keepTrying();
  }

  private Behavior<Object> onFlush(Flush flush) {
    flushed = flush.done();
    tellLater(FLUSH_TIMEOUT, new FlushTimeout(backlog.size()));
    return tryAgain();
  }

  private Behavior<Object> onFlushTimeout(FlushTimeout timeout) {
    if (backlog.size() < timeout.heldBefore()) {
      tellLater(FLUSH_TIMEOUT, new FlushTimeout(backlog.size()));
    } else if (flushed != null && flushed.complete(Done.getInstance()) && backlog.size() > 0) {
      LOG.warn(
          "this node ends while {} messages to entities of type {} wait for a leader",
          backlog.size(),
          Printable.of(setup.type()));
    }
    return this;
  }

  private Behavior<Object> keepTrying() {
    return backlog.isEmpty() ? this : tryAgainSoon();
  }

  private Behavior<Object> onTryAgain() {
    isRetryDue = false;
    return tryAgain();
  }

  private Behavior<Object> tryAgainSoon() {
    if (!isRetryDue) {
      isRetryDue = true;
      tellLater(RETRY_INTERVAL, new TryAgain());
    }
    return this;
  }

  /** Not by a timer of this actor, which a test's manual time would stop. */
  private void tellLater(Duration delay, Object message) {
    ActorRef<Object> self = getContext().getSelf();
    setup
        .run()
        .scheduler()
        .scheduleOnce(delay, () -> self.tell(message), getContext().getExecutionContext());
  }
}
