package io.troupe.sharding.entity;

import io.troupe.actors.Group;
import io.troupe.actors.Leadership;
import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.entity.HostActor.Undelivered;
import io.troupe.sharding.entity.RegionMessage.FindHost;
import io.troupe.sharding.entity.RegionMessage.HostFound;
import io.troupe.sharding.entity.RegionMessage.Origin;
import io.troupe.sharding.entity.RegionMessage.Returned;
import io.troupe.sharding.entity.RegionMessage.ToHost;
import io.troupe.sharding.store.Shard;
import io.troupe.sharding.store.ShardedStore;
import io.troupe.sharding.store.ShardedStore.Shards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.Done;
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
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one type of entity on this node. It gives the messages that are sent here to the {@link
 * Route} of their shard, and runs a {@link HostActor} for each shard that this node leads. A
 * message for a host that has left goes back to its route.
 *
 * @param <M> the entities' messages
 * @param <E> the envelopes in which they come
 */
final class RegionActor<M, E> extends AbstractBehavior<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(RegionActor.class);

  /** The time between two attempts to find a host for held messages. */
  private static final Duration TRY_AGAIN = Duration.ofMillis(20);

  /**
   * A shard waits so long for its entities to finish before another node leads it. If its node
   * stops, what they have not finished then is lost. Less than a phase of the coordinated shutdown.
   */
  private static final Duration FINISH = Duration.ofSeconds(4);

  /** A leader that gets messages from here is asked so often whether it still leads. */
  private static final Duration CHECK_LEADER = Duration.ofSeconds(1);

  /** A node that ends gives up the messages that it holds if they get no fewer in this time. */
  private static final Duration FLUSH = Duration.ofSeconds(2);

  private record Known(Shards shards) {}

  private record LeaderChanged(int shard, Leadership leadership) {}

  private record HostGone(int shard) {}

  /** This node is about to have another one lead a shard. */
  private record HandOver(int shard, boolean mayRefuse, CompletableFuture<Done> finished) {}

  private record HandOverTimeout(int shard, boolean mayRefuse) {}

  /** This node ends. Completes when the messages that were sent here have left, or after a time. */
  record Flush(CompletableFuture<Done> done) {}

  private record FlushTimeout(int heldBefore) {}

  private record TryAgain() {}

  private record LeaderSought(int shard) {}

  /**
   * The entity type that a region is for, and its settings.
   *
   * @param doors the way to other nodes' regions
   */
  public record Setup<M, E>(
      Entity<M, E> entity,
      Lifetimes lifetimes,
      ShardedStore store,
      Doors doors,
      EntitySettings settings) {
    String type() {
      return entity.typeKey().name();
    }
  }

  /** One shard's entities, as this region knows them. */
  private static final class Place {
    private final Route route;
    private Leadership leadership = new Leadership(0, Optional.empty());
    private @Nullable ActorRef<HostActor.Command> host;
    private long hostId;
    private @Nullable Tenure tenure;

    /** Whether a host that leaves has not given back its messages yet. */
    private boolean isMoving;

    /** The messages that came meanwhile. They go back behind those of the host. */
    private final List<ToHost> late = new ArrayList<>();

    private boolean isLeaving;
    private boolean isSeeking;
    private long nextSeekNanos = Long.MIN_VALUE;

    /** While this node hands leadership over: completes when no entity runs here any more. */
    private @Nullable CompletableFuture<Done> handOver;

    private Place(Route route) {
      this.route = route;
    }

    private void finished() {
      if (handOver != null) {
        handOver.complete(Done.getInstance());
      }
    }
  }

  private final Setup<M, E> setup;
  private final TimerScheduler<Object> timers;
  private final RandomGenerator random;
  private final Backlog backlog;
  private final Route.Setup routes;
  private final HeldMessages early;
  private final Map<Integer, Place> places = new HashMap<>();
  private @Nullable Shards shards;
  private @Nullable CompletableFuture<Done> flushed;
  private long lastNumber;

  private RegionActor(
      ActorContext<Object> context, TimerScheduler<Object> timers, Setup<M, E> setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    Troupe troupe = Troupe.get(context.getSystem());
    this.random = troupe.surroundings().newRandom();
    this.backlog =
        new Backlog(
            setup.type(),
            setup.settings().maxHeldMessages(),
            setup.settings().maxHeldTime(),
            setup.store().clock());
    this.routes =
        new Route.Setup(
            setup.type(),
            setup.store().self(),
            this::post,
            troupe::isReachable,
            random::nextLong,
            backlog);
    this.early = new HeldMessages(backlog);
    ActorRef<Object> self = context.getSelf();
    setup.store().shards().thenAccept(known -> self.tell(new Known(known)));
  }

  static <M, E> Behavior<Object> create(Setup<M, E> setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RegionActor<>(context, timers, setup)));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(ToHost.class, this::onToHost)
        .onMessage(FindHost.class, this::onFindHost)
        .onMessage(HostFound.class, this::onHostFound)
        .onMessage(Returned.class, this::onReturned)
        .onMessage(Known.class, this::onKnown)
        .onMessage(LeaderChanged.class, this::onLeader)
        .onMessage(Undelivered.class, this::onUndelivered)
        .onMessage(HostGone.class, this::onHostGone)
        .onMessage(HandOver.class, this::onHandOver)
        .onMessage(HandOverTimeout.class, this::onHandOverTimeout)
        .onMessage(LeaderSought.class, this::onLeaderSought)
        .onMessage(Flush.class, this::onFlush)
        .onMessage(FlushTimeout.class, this::onFlushTimeout)
        .onMessage(TryAgain.class, again -> tryAgain())
        .onMessage(ShardRegion.GetShardRegionStats$.class, get -> onGetStats())
        .onAnyMessage(this::onEnvelope)
        .build();
  }

  /** Entity references wrap in Pekko's envelope, whatever the type's own is. */
  @SuppressWarnings("unchecked") // only the type's own references and envelopes come here
  private Behavior<Object> onEnvelope(Object envelope) {
    Optional<ShardingMessageExtractor<E, M>> extractor = setup.entity().messageExtractor();
    if (envelope instanceof ShardingEnvelope<?> wrapped) {
      return accept(wrapped.entityId(), wrapped.message());
    }
    if (extractor.isPresent()) {
      try {
        E own = (E) envelope;
        return accept(extractor.get().entityId(own), extractor.get().unwrapMessage(own));
      } catch (RuntimeException thrown) {
        LOG.error(
            "a message to entities of type {} is dropped: the extractor threw on {}",
            setup.type(),
            envelope,
            thrown);
        return this;
      }
    }
    LOG.error("{} is no envelope for entities of type {}", envelope, setup.type());
    return this;
  }

  private Behavior<Object> accept(@Nullable String entityId, Object message) {
    if (entityId == null || entityId.isEmpty()) {
      LOG.error(
          "a message to an entity of type {} is dropped, as its id is empty: {}",
          setup.type(),
          message);
      return this;
    }
    route(new EntityMessage(entityId, message, ++lastNumber, setup.store().clock().getAsLong()));
    return keepTrying();
  }

  private void route(EntityMessage message) {
    if (shards == null) {
      early.add(message);
    } else {
      int shard = shards.numberOf(setup.type() + "|" + message.entityId());
      Place place = place(shard);
      place.route.send(message);
      seekLeader(shard, place);
    }
  }

  private Place place(int shard) {
    return places.computeIfAbsent(shard, number -> new Place(new Route(routes, number)));
  }

  /** A message for a host of this node does not pass the region's mailbox again. */
  private void post(NodeId node, RegionMessage message) {
    if (!node.equals(routes.self())) {
      if (!setup.doors().send(node, message) && message instanceof Returned) {
        backlog.drop("their shard has moved, and the node that sent them is gone");
        keepTrying();
      }
    } else if (message instanceof ToHost sent) {
      onToHost(sent);
    } else {
      getContext().getSelf().tell(message);
    }
  }

  private Behavior<Object> onToHost(ToHost sent) {
    Place place = place(sent.origin().shard());
    if (place.host != null && place.hostId == sent.host()) {
      place.host.tell(new HostActor.Deliver(sent));
    } else if (place.isMoving && place.late.size() < setup.settings().maxHeldMessages()) {
      place.late.add(sent);
    } else {
      giveBack(sent);
    }
    return this;
  }

  private void giveBack(ToHost sent) {
    post(sent.origin().node(), sent.returned());
  }

  /** Gives no answer while a host that leaves may have messages. The route asks again. */
  private Behavior<Object> onFindHost(FindHost find) {
    Origin origin = find.origin();
    Place place = place(origin.shard());
    if (!place.isMoving) {
      startHost(origin.shard(), place);
      long host = place.host == null ? RegionMessage.NO_HOST : place.hostId;
      post(origin.node(), new HostFound(origin, host, true, place.leadership.leader()));
      if (shards != null) {
        seekLeader(origin.shard(), place);
      }
    }
    return this;
  }

  private Behavior<Object> onHostFound(HostFound found) {
    place(found.origin().shard()).route.onHostFound(found);
    return this;
  }

  private Behavior<Object> onReturned(Returned returned) {
    place(returned.origin().shard()).route.onReturned(returned);
    return keepTrying();
  }

  private Shard shard(int number) {
    return Objects.requireNonNull(shards, "the shards are not known yet").all().get(number);
  }

  /**
   * A node without a replica of the shard hears of its leader only if it asks the group. A known
   * leader is asked now and then, too, as messages to entities get no answer that would show its
   * end.
   */
  private void seekLeader(int number, Place place) {
    if (place.leadership.isOf(setup.store().self())) {
      return;
    }
    Shard shard = shard(number);
    long now = setup.store().clock().getAsLong();
    boolean isDue =
        place.leadership.leader().isEmpty() ? !shard.isHere() : now >= place.nextSeekNanos;
    if (isDue && !place.isSeeking) {
      place.nextSeekNanos = now + CHECK_LEADER.toNanos();
      place.isSeeking = true;
      getContext().pipeToSelf(shard.findLeader(), (found, failure) -> new LeaderSought(number));
    }
  }

  private Behavior<Object> onLeaderSought(LeaderSought sought) {
    place(sought.shard()).isSeeking = false;
    return this;
  }

  /**
   * Starts the shard's host if this node leads and has none. An earlier one must have ended:
   * entities never run twice on one node.
   */
  private void startHost(int shard, Place place) {
    boolean leads = place.leadership.isOf(setup.store().self());
    if (leads && place.host == null && !place.isLeaving && place.handOver == null) {
      Shard group = shard(shard);
      Tenure tenure = new Tenure(setup.settings().leases(), setup.store().clock());
      ActorRef<HostActor.Command> host =
          getContext()
              .spawn(
                  HostActor.create(
                      new HostActor.Setup<>(
                          setup.entity(),
                          shard,
                          place.leadership.term(),
                          tenure,
                          group.group(),
                          new Memory(group, setup.type()),
                          setup.store().hosted(),
                          setup.lifetimes(),
                          setup.settings(),
                          setup.store().clock())),
                  "shard-" + shard + "-" + place.leadership.term());
      getContext().watchWith(host, new HostGone(shard));
      place.host = host;
      place.hostId = random.nextLong(1, Long.MAX_VALUE);
      place.tenure = tenure;
      shareLimit();
    }
  }

  /** The shards that are led here have room for equally many entities, and for one at least. */
  private void shareLimit() {
    int most = setup.lifetimes().mostAwake();
    if (most > 0) {
      List<ActorRef<HostActor.Command>> hosts =
          places.values().stream().flatMap(place -> Stream.ofNullable(place.host)).toList();
      hosts.forEach(host -> host.tell(new HostActor.Limit(Math.max(1, most / hosts.size()))));
    }
  }

  private Behavior<Object> onKnown(Known known) {
    shards = known.shards();
    ActorRef<Object> self = getContext().getSelf();
    for (int number = 0; number < known.shards().all().size(); number++) {
      int shard = number;
      Group<?, ?, ?> group = known.shards().all().get(number).group();
      group.watchLeader(leadership -> self.tell(new LeaderChanged(shard, leadership)));
      group.beforeHandOver(
          mayRefuse -> {
            CompletableFuture<Done> finished = new CompletableFuture<>();
            self.tell(new HandOver(shard, mayRefuse, finished));
            return finished;
          });
    }
    early.drainTo(Integer.MAX_VALUE, this::route);
    return this;
  }

  private Behavior<Object> onLeader(LeaderChanged changed) {
    Place place = place(changed.shard());
    boolean isNewTerm = changed.leadership().term() != place.leadership.term();
    boolean leads = changed.leadership().isOf(setup.store().self());
    place.leadership = changed.leadership();
    finishHandOver(changed.shard(), place);
    place.handOver = null;
    if (isNewTerm || !leads) {
      leave(place);
    }
    startRemembered(changed.shard(), place);
    place.route.leaderIs(changed.leadership().leader());
    if (place.route.holdsMessages()) {
      seekLeader(changed.shard(), place);
    }
    return place.route.isBusy() ? tryAgainSoon() : this;
  }

  /** Remembered entities start without a message, so their host does, too. */
  private void startRemembered(int shard, Place place) {
    if (setup.lifetimes().areRemembered()) {
      startHost(shard, place);
    }
  }

  private void finishHandOver(int shard, Place place) {
    timers.cancel(shard);
    place.finished();
  }

  private void leave(Place place) {
    if (place.host != null) {
      place.host.tell(new HostActor.Leave(getContext().getSelf()));
      place.host = null;
      place.isMoving = true;
      place.isLeaving = true;
      shareLimit();
    }
  }

  /** Takes no messages from now on, unless this node goes on leading. */
  private Behavior<Object> onHandOver(HandOver handOver) {
    Place place = place(handOver.shard());
    place.finished();
    place.handOver = handOver.finished();
    leave(place);
    if (place.isLeaving) {
      HandOverTimeout timeout = new HandOverTimeout(handOver.shard(), handOver.mayRefuse());
      timers.startSingleTimer(handOver.shard(), timeout, FINISH);
    } else {
      place.finished();
    }
    return this;
  }

  /** Entities that are still at work keep this node leading, if there is a choice. */
  private Behavior<Object> onHandOverTimeout(HandOverTimeout timeout) {
    Place place = place(timeout.shard());
    if (timeout.mayRefuse()) {
      if (place.handOver != null) {
        place.handOver.completeExceptionally(new TimeoutException("entities are at work"));
      }
    } else {
      if (place.tenure != null) {
        place.tenure.end();
      }
      place.finished();
    }
    return this;
  }

  private Behavior<Object> onUndelivered(Undelivered undelivered) {
    Place place = place(undelivered.shard());
    undelivered.messages().forEach(this::giveBack);
    endMove(place);
    return this;
  }

  private void endMove(Place place) {
    place.isMoving = false;
    place.late.forEach(this::giveBack);
    place.late.clear();
  }

  private Behavior<Object> onHostGone(HostGone gone) {
    Place place = place(gone.shard());
    if (place.isLeaving) {
      finishHandOver(gone.shard(), place);
      place.isLeaving = false;
      endMove(place); // if it had failed before it could say what was undelivered
    } else {
      place.host = null; // it failed: its next message starts another
    }
    startRemembered(gone.shard(), place);
    return this;
  }

  private Behavior<Object> tryAgain() {
    early.expire("no shard table was found");
    places.forEach(
        (shard, place) -> {
          if (place.route.isBusy()) {
            place.route.retry();
            seekLeader(shard, place);
          }
        });
    backlog.report();
    if (flushed != null && !flushed.isDone()) {
      places.values().forEach(place -> place.route.checkHost());
    }
    if (!early.isEmpty() || places.values().stream().anyMatch(place -> place.route.isBusy())) {
      return tryAgainSoon();
    } else if (flushed != null) {
      flushed.complete(Done.getInstance());
    }
    return keepTrying();
  }

  private Behavior<Object> onFlush(Flush flush) {
    flushed = flush.done();
    timers.startSingleTimer(new FlushTimeout(backlog.size()), FLUSH);
    return tryAgain();
  }

  private Behavior<Object> onFlushTimeout(FlushTimeout timeout) {
    if (backlog.size() < timeout.heldBefore()) {
      timers.startSingleTimer(new FlushTimeout(backlog.size()), FLUSH);
    } else if (flushed != null && flushed.complete(Done.getInstance()) && backlog.size() > 0) {
      LOG.warn(
          "this node ends while {} messages to entities of type {} wait for a leader",
          backlog.size(),
          setup.type());
    }
    return this;
  }

  private Behavior<Object> keepTrying() {
    return backlog.isEmpty() ? this : tryAgainSoon();
  }

  private Behavior<Object> tryAgainSoon() {
    if (!timers.isTimerActive(new TryAgain())) {
      timers.startSingleTimer(new TryAgain(), TRY_AGAIN);
    }
    return this;
  }

  /** Comes from a {@link ShardStateActor} of any node, as Pekko's own message. */
  private Behavior<Object> onGetStats() {
    org.apache.pekko.actor.ActorContext context = Adapter.toClassic(getContext());
    context.sender().tell(ShardStateActor.stats(setup.store(), setup.type()), context.self());
    return this;
  }
}
