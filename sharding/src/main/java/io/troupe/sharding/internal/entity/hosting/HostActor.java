package io.troupe.sharding.internal.entity.hosting;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.sharding.internal.client.Activity;
import io.troupe.sharding.internal.client.HostTerm;
import io.troupe.sharding.internal.client.HostedEntities;
import io.troupe.sharding.internal.entity.EntitySettings;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.internal.PoisonPillInterceptor;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the entities of one type in one shard, for as long as this node leads the shard in one term.
 *
 * <p>A message reaches its entity only after a quorum has confirmed, since the message came, that
 * this node still leads. So an entity that answers from memory answers with what was true after the
 * question was asked, also on a node that was cut off or frozen and does not know yet that others
 * go on without it. Messages that wait at the same time share a round. If leaders have leases, an
 * entity also begins nothing unless this node is certain to be the only leader, see {@link
 * TenureGuard}.
 *
 * @param <M> the entities' messages
 */
public final class HostActor<M> extends AbstractBehavior<HostActor.Command> {
  private static final Logger LOG = LoggerFactory.getLogger(HostActor.class);

  /** The pause before the quorum is asked again, where it was too busy. */
  private static final Duration ASK_AGAIN = Duration.ofMillis(20);

  /** After so many answers without a lease something is wrong. */
  private static final int MOST_WITHOUT_LEASE = 500;

  /** The messages to a host. */
  sealed interface Command {}

  /** A message for one of the entities. */
  record Deliver(ToHost message) implements Command {}

  /**
   * This node does not lead in this term any more. Messages that reached no entity go to {@code
   * region} at once; the entities finish what they have and stop, and then the host.
   */
  record Leave(ActorRef<Object> region) implements Command {}

  /** The messages that a host gives back when it leaves. */
  public record Undelivered(int shard, List<ToHost> messages) {}

  /** So many entities may be awake here. */
  record Limit(int most) implements Command {}

  private record Confirmed(LeaderConfirmation answer) implements Command {}

  /** An entity has something to do, and its tenure is over. */
  private record Extend(ActorRef<Object> entity) implements Command {}

  private record AskAgain() implements Command {}

  private record Passivate(ClusterSharding.ShardCommand command) implements Command {}

  private record Stopped(String entityId) implements Command {}

  private record StopIdle() implements Command {}

  /** Start remembered entities if a quorum confirms this leader. */
  private record Recall(Supplier<CompletionStage<RememberedEntities.Entities>> entities)
      implements Command {}

  private record Recalled(RememberedEntities.Entities entities, LeaderConfirmation answer)
      implements Command {}

  /** The pause of a remembered entity that has stopped by itself is over. */
  private record Restart(String entityId) implements Command {}

  private record StopNow() implements Command {}

  /**
   * The shard that a host is for, and its settings.
   *
   * @param term in which this node leads the shard
   * @param tenure of the entities
   * @param clock this node's
   */
  public record Setup<M>(
      Entity<M, ?> entity,
      int shard,
      long term,
      EntityLease tenure,
      HostedGroup<?, ?, ?> group,
      RememberedEntities memory,
      HostedEntities hosted,
      Activity activity,
      Lifetimes lifetimes,
      EntitySettings settings,
      LongSupplier clock) {}

  private final Setup<M> setup;
  private final TimerScheduler<Command> timers;
  private final ActorRef<ClusterSharding.ShardCommand> shard;
  private final EntityActors<M> entities;

  private List<ToHost> arrived = new ArrayList<>();
  private List<ToHost> asked = new ArrayList<>();
  private final List<ActorRef<Object>> paused = new ArrayList<>();
  private boolean isAsking;
  private boolean isLeaving;

  /** Counts how often in a row a quorum has confirmed this leader, and promised it nothing. */
  private int withoutLease;

  /** The number of messages that found no room, and were not reported yet. */
  private int overflowed;

  private HostActor(ActorContext<Command> context, TimerScheduler<Command> timers, Setup<M> setup) {
    super(context);
    this.setup = setup;
    this.timers = timers;
    this.shard = context.messageAdapter(ClusterSharding.ShardCommand.class, Passivate::new);
    this.entities =
        new EntityActors<>(
            setup.entity(),
            this::start,
            setup.clock(),
            setup.settings().maxHeldMessages(),
            new EntityLimit(setup.lifetimes().all()));
    Duration idleTimeout = setup.lifetimes().idleTimeout();
    if (!idleTimeout.isZero()) {
      timers.startTimerWithFixedDelay(new StopIdle(), idleTimeout.dividedBy(2));
    }
    if (setup.lifetimes().areRemembered()) {
      setup.memory().beginRecall();
      onRecall(new Recall(setup.memory()::readFirst));
    }
  }

  static <M> Behavior<Command> create(Setup<M> setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new HostActor<>(context, timers, setup)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Deliver.class, this::onDeliver)
        .onMessage(Limit.class, this::onLimit)
        .onMessage(Confirmed.class, this::onConfirmed)
        .onMessage(Extend.class, this::onExtend)
        .onMessage(AskAgain.class, again -> ask())
        .onMessage(Passivate.class, this::onPassivate)
        .onMessage(Stopped.class, this::onStopped)
        .onMessage(StopIdle.class, idle -> stopIdle())
        .onMessage(Recall.class, this::onRecall)
        .onMessage(Recalled.class, this::onRecalled)
        .onMessage(Restart.class, this::onRestart)
        .onMessage(Leave.class, this::onLeave)
        .onMessage(StopNow.class, now -> stopNow())
        .onSignal(PostStop.class, stop -> forgetAll())
        .build();
  }

  private Behavior<Command> onDeliver(Deliver deliver) {
    if (arrived.size() + asked.size() >= setup.settings().maxHeldMessages()) {
      overflowed++;
      return this;
    }
    arrived.add(deliver.message());
    if (!isAsking) {
      isAsking = true;
      asked = arrived;
      arrived = new ArrayList<>();
      ask();
    }
    return this;
  }

  /** New entities are remembered before a quorum is asked, as that must come last. */
  private Behavior<Command> ask() {
    getContext()
        .pipeToSelf(
            setup
                .activity()
                .count(
                    rememberNew().thenCompose(done -> setup.group().confirmLeader(setup.term()))),
            (answer, failure) -> new Confirmed(failure == null ? answer : LeaderConfirmation.NO));
    return this;
  }

  private CompletionStage<Done> rememberNew() {
    return setup.lifetimes().areRemembered()
        ? setup
            .memory()
            .add(
                asked.stream()
                    .map(sent -> sent.message().entityId())
                    .filter(entityId -> !entities.ids().contains(entityId))
                    .collect(Collectors.toSet()))
        : CompletableFuture.completedStage(Done.getInstance());
  }

  private Behavior<Command> onRestart(Restart restart) {
    RememberedEntities.Entities stopped =
        new RememberedEntities.Entities(List.of(restart.entityId()), true);
    setup.memory().beginRecall();
    return onRecall(new Recall(() -> CompletableFuture.completedStage(stopped)));
  }

  private Behavior<Command> onRecall(Recall recall) {
    getContext()
        .pipeToSelf(
            recall
                .entities()
                .get()
                .thenCombine(setup.group().confirmLeader(setup.term()), Recalled::new),
            (recalled, failure) -> failure == null ? recalled : recall);
    return this;
  }

  /** Starts remembered entities, and asks for those behind them. */
  private Behavior<Command> onRecalled(Recalled recalled) {
    if (isLeaving) {
      return this;
    } else if (!extendTenure(recalled.answer())) {
      Recall again = new Recall(() -> CompletableFuture.completedStage(recalled.entities()));
      timers.startSingleTimer(again, again, ASK_AGAIN);
      return this;
    }
    List<String> ids = recalled.entities().ids();
    setup.memory().recalled(recalled.entities()).forEach(entities::start);
    return recalled.entities().isEnd()
        ? this
        : onRecall(new Recall(() -> setup.memory().read(ids.get(ids.size() - 1))));
  }

  /** Returns whether entities may run now. */
  private boolean extendTenure(LeaderConfirmation answer) {
    if (answer.leads()) {
      setup.tenure().extendTo(answer.aloneUntilNanos());
    }
    return answer.leads() && setup.tenure().lasts();
  }

  private Behavior<Command> onExtend(Extend extend) {
    paused.add(extend.entity());
    if (!isAsking) {
      isAsking = true;
      ask();
    }
    return this;
  }

  /** If this node does not lead any more, the region is told and sends {@link Leave}. */
  private Behavior<Command> onConfirmed(Confirmed confirmed) {
    boolean mayGoOn = extendTenure(confirmed.answer());
    if (isLeaving && (!confirmed.answer().leads() || setup.tenure().hasEnded())) {
      abandonPaused();
      isAsking = false;
      return this;
    } else if (!mayGoOn) {
      withoutLease = confirmed.answer().leads() ? withoutLease + 1 : 0;
      reportNoLease();
      timers.startSingleTimer(new AskAgain(), ASK_AGAIN);
      return this;
    }
    withoutLease = 0;
    paused.forEach(entity -> entity.tell(new TenureGuard.GoOn()));
    paused.clear();
    asked.forEach(this::deliver);
    entities.makeRoom();
    reportOverflow();
    isAsking = !arrived.isEmpty();
    asked = arrived;
    arrived = new ArrayList<>();
    return isAsking ? ask() : this;
  }

  /**
   * Forgets what paused entities have not finished, which is not theirs any more: others may have
   * changed their state.
   */
  private void abandonPaused() {
    if (!paused.isEmpty()) {
      LOG.warn(
          "{} entities of type {} in shard {} are stopped at their work, as this node was silent"
              + " for so long that another one leads: what they were asked has no answer",
          paused.size(),
          setup.entity().typeKey().name(),
          setup.shard());
      paused.forEach(getContext()::stop);
      paused.clear();
    }
  }

  private void reportNoLease() {
    if (withoutLease == MOST_WITHOUT_LEASE) {
      LOG.warn(
          "entities of type {} in shard {} wait, as no quorum of the shard's nodes promises to"
              + " follow this one alone: troupe.sharding.raft.leases must be the same on all nodes",
          setup.entity().typeKey().name(),
          setup.shard());
    }
  }

  private void reportOverflow() {
    if (overflowed > 0) {
      LOG.warn(
          "{} messages to entities of type {} in shard {} are dropped:"
              + " troupe.sharding.entities.max-held-messages wait already",
          overflowed,
          setup.entity().typeKey().name(),
          setup.shard());
      overflowed = 0;
    }
  }

  private void deliver(ToHost message) {
    if (!entities.deliver(message)) {
      overflowed++;
    }
  }

  private String keyOf(String entityId) {
    return setup.entity().typeKey().name() + "|" + entityId;
  }

  private ActorRef<M> start(String entityId) {
    timers.cancel(new Restart(entityId));
    setup.hosted().started(keyOf(entityId), new HostTerm(setup.shard(), setup.term()));
    EntityContext<M> place = new EntityContext<>(setup.entity().typeKey(), entityId, shard);
    Behavior<M> behavior =
        RecoveryInterceptor.around(
            Behaviors.setup(context -> setup.entity().createBehavior().apply(place)),
            setup.hosted(),
            keyOf(entityId));
    ActorRef<Command> self = getContext().getSelf();
    ActorRef<M> actor =
        getContext()
            .spawn(
                Behaviors.intercept(
                        () ->
                            new TenureGuard<M>(
                                setup.tenure(), entity -> self.tell(new Extend(entity))),
                        Behaviors.intercept(PoisonPillInterceptor::new, behavior))
                    .<M>narrow(),
                URLEncoder.encode(entityId, UTF_8),
                setup.entity().entityProps());
    getContext().watchWith(actor, new Stopped(entityId));
    return actor;
  }

  private Behavior<Command> onPassivate(Passivate passivate) {
    if (passivate.command() instanceof ClusterSharding.Passivate<?> of) {
      passivate(of.entity());
    } else if (passivate.command()
        instanceof
        org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding.Passivate<?> of) {
      passivate(of.entity());
    }
    return this;
  }

  private void passivate(ActorRef<?> actor) {
    entities.stop(URLDecoder.decode(actor.path().name(), UTF_8));
  }

  private Behavior<Command> onStopped(Stopped stopped) {
    setup.hosted().stopped(keyOf(stopped.entityId()));
    EntityActors.Ending ending = entities.ended(stopped.entityId());
    if (isLeaving) {
      return entities.ids().isEmpty() ? Behaviors.stopped() : this;
    } else if (setup.lifetimes().areRemembered()
        && ending != EntityActors.Ending.GOES_ON
        && !isAskedFor(stopped.entityId())) {
      remain(stopped.entityId(), ending == EntityActors.Ending.PASSIVATED);
    }
    return this;
  }

  /** Such a message starts its entity again, and nothing remembers it anew. */
  private boolean isAskedFor(String entityId) {
    return asked.stream().anyMatch(sent -> sent.message().entityId().equals(entityId));
  }

  /** An entity that was passivated is forgotten; one that has stopped by itself starts again. */
  private void remain(String entityId, boolean wasPassivated) {
    if (wasPassivated) {
      setup
          .memory()
          .forget(entityId)
          .whenComplete(
              (done, failure) -> {
                if (failure != null) {
                  LOG.warn(
                      "entity {} was passivated, but is still remembered, and starts again with its"
                          + " shard's next leader",
                      keyOf(entityId),
                      failure);
                }
              });
    } else {
      timers.startSingleTimer(new Restart(entityId), setup.lifetimes().restartBackoff());
    }
  }

  private Behavior<Command> forgetAll() {
    entities.ids().forEach(entityId -> setup.hosted().stopped(keyOf(entityId)));
    return Behaviors.same();
  }

  private Behavior<Command> onLimit(Limit limit) {
    entities.limit(limit.most());
    return this;
  }

  private Behavior<Command> stopIdle() {
    entities.stopIdle(setup.clock().getAsLong() - setup.lifetimes().idleTimeout().toNanos());
    return this;
  }

  private Behavior<Command> onLeave(Leave leave) {
    reportOverflow();
    List<ToHost> undelivered = entities.stopAll();
    undelivered.addAll(asked);
    undelivered.addAll(arrived);
    leave.region().tell(new Undelivered(setup.shard(), undelivered));
    timers.cancelAll();
    timers.startSingleTimer(new StopNow(), setup.settings().stopTimeout());
    asked = new ArrayList<>();
    arrived = new ArrayList<>();
    isLeaving = true;
    isAsking = !paused.isEmpty();
    if (isAsking) {
      ask();
    }
    return entities.ids().isEmpty() ? Behaviors.stopped() : this;
  }

  private Behavior<Command> stopNow() {
    entities.actors().forEach(getContext()::stop);
    return this;
  }
}
