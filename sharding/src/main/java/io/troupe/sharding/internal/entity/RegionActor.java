package io.troupe.sharding.internal.entity;

import io.troupe.actors.Leadership;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.entity.hosting.EntityType;
import io.troupe.sharding.internal.entity.hosting.Hosts;
import io.troupe.sharding.internal.entity.hosting.Hosts.HandOver;
import io.troupe.sharding.internal.entity.routing.Backlog;
import io.troupe.sharding.internal.entity.routing.DroppedMessages;
import io.troupe.sharding.internal.entity.routing.EntityMessage;
import io.troupe.sharding.internal.entity.routing.HeldMessages;
import io.troupe.sharding.internal.entity.routing.RegionMessage;
import io.troupe.sharding.internal.entity.routing.RegionMessage.FindHost;
import io.troupe.sharding.internal.entity.routing.RegionMessage.HostFound;
import io.troupe.sharding.internal.entity.routing.RegionMessage.Returned;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.entity.routing.Route;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.StoreNode.Shards;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.japi.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one type of entity on this node. It gives the messages that are sent here to the {@link
 * Route} of their shard, and those that routes send here to the {@link Hosts}.
 *
 * @param <M> the entities' messages
 * @param <E> the envelopes in which they come
 */
public final class RegionActor<M, E> extends AbstractBehavior<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(RegionActor.class);

  /** The time between two attempts to find a host for held messages. */
  private static final Duration TRY_AGAIN = Duration.ofMillis(20);

  /** A leader that gets messages from here is asked so often whether it still leads. */
  private static final Duration CHECK_LEADER = Duration.ofSeconds(1);

  /** A node that ends gives up the messages that it holds if they get no fewer in this time. */
  private static final Duration FLUSH = Duration.ofSeconds(2);

  private record Known(Shards shards) {}

  private record LeaderChanged(int shard, Leadership leadership) {}

  /** This node ends. Completes when the messages that were sent here have left, or after a time. */
  record Flush(CompletableFuture<Done> done) {}

  private record FlushTimeout(int heldBefore) {}

  private record TryAgain() implements DeadLetterSuppression {}

  private record LeaderSought(int shard) {}

  /**
   * The entity type that a region is for, and its settings.
   *
   * @param doors the way to other nodes' regions
   */
  public record Setup<M, E>(
      Entity<M, E> entity,
      EntityType hosted,
      StoreNode store,
      RegionTransport doors,
      EntitySettings settings) {
    public String type() {
      return entity.typeKey().name();
    }
  }

  /** The route to one shard, and the search for its leader. */
  private static final class Place {
    private final Route route;
    private boolean isSeeking;
    private long nextSeekNanos = Long.MIN_VALUE;

    private Place(Route route) {
      this.route = route;
    }
  }

  private final Setup<M, E> setup;
  private final TimerScheduler<Object> timers;
  private final Hosts hosts;
  private final Backlog backlog;
  private final Route.Setup routes;
  private final HeldMessages early;
  private final Map<Integer, Place> places = new HashMap<>();
  private @Nullable Shards shards;
  private @Nullable CompletableFuture<Done> flushed;

  private boolean isRetryDue;
  private long lastNumber;

  private RegionActor(
      ActorContext<Object> context, TimerScheduler<Object> timers, Setup<M, E> setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    ReplicaHost host = ReplicaHost.get(context.getSystem());
    RandomGenerator random = host.surroundings().newRandom();
    this.hosts = new Hosts(context, timers, setup.hosted(), setup.store(), random, this::post);
    this.backlog =
        new Backlog(
            DroppedMessages.of(setup.type(), context),
            setup.settings().maxHeldMessages(),
            setup.settings().maxHeldTime(),
            setup.store().clock());
    this.routes =
        new Route.Setup(
            setup.type(),
            setup.store().self(),
            this::post,
            host::isReachable,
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
        .onMessage(ToHost.class, same(hosts::onToHost))
        .onMessage(FindHost.class, this::onFindHost)
        .onMessage(HostFound.class, this::onHostFound)
        .onMessage(Returned.class, this::onReturned)
        .onMessage(Known.class, this::onKnown)
        .onMessage(LeaderChanged.class, this::onLeader)
        .onMessage(Hosts.Command.class, same(hosts::on))
        .onMessage(LeaderSought.class, this::onLeaderSought)
        .onMessage(Flush.class, this::onFlush)
        .onMessage(FlushTimeout.class, this::onFlushTimeout)
        .onMessage(TryAgain.class, again -> onTryAgain())
        .onMessage(ShardRegion.GetShardRegionStats$.class, get -> onGetStats())
        .onAnyMessage(this::onEnvelope)
        .build();
  }

  private <T> Function<T, Behavior<Object>> same(Consumer<T> handler) {
    return message -> {
      handler.accept(message);
      return this;
    };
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
    if (Shard.isTooLong(setup.type() + "|" + entityId)) {
      LOG.error(
          "a message to an entity of type {} is dropped: type and id take more than {} bytes",
          setup.type(),
          Shard.MAX_ID_BYTES);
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
      if (!setup.doors().send(node, message) && message instanceof Returned returned) {
        backlog.drop(
            returned.message(), "their shard has moved, and the node that sent them is gone");
        keepTrying();
      }
    } else if (message instanceof ToHost sent) {
      hosts.onToHost(sent);
    } else {
      getContext().getSelf().tell(message);
    }
  }

  private Behavior<Object> onFindHost(FindHost find) {
    hosts.onFindHost(find.origin());
    if (shards != null) {
      seekLeader(find.origin().shard(), place(find.origin().shard()));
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
    Leadership leadership = hosts.leadership(number);
    if (leadership.isOf(setup.store().self())) {
      return;
    }
    Shard shard = shard(number);
    long now = setup.store().clock().getAsLong();
    boolean isDue = leadership.leader().isEmpty() ? !shard.isHere() : now >= place.nextSeekNanos;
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

  private Behavior<Object> onKnown(Known known) {
    shards = known.shards();
    ActorRef<Object> self = getContext().getSelf();
    for (int number = 0; number < known.shards().all().size(); number++) {
      int shard = number;
      HostedGroup<?, ?, ?> group = known.shards().all().get(number).group();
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
    hosts.onLeader(changed.shard(), changed.leadership());
    place.route.leaderIs(changed.leadership().leader());
    if (place.route.holdsMessages()) {
      seekLeader(changed.shard(), place);
    }
    return place.route.isBusy() ? tryAgainSoon() : this;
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

  private Behavior<Object> onTryAgain() {
    isRetryDue = false;
    return tryAgain();
  }

  /** Not by a timer of this actor, which a test's manual time would stop. */
  private Behavior<Object> tryAgainSoon() {
    if (!isRetryDue) {
      isRetryDue = true;
      ActorRef<Object> self = getContext().getSelf();
      setup
          .store()
          .scheduler()
          .scheduleOnce(
              TRY_AGAIN, () -> self.tell(new TryAgain()), getContext().getExecutionContext());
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
