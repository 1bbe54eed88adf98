package io.troupe.sharding.internal.entity.hosting;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Measurements;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.pekko.GatedMailbox;
import io.troupe.sharding.internal.entity.hosting.EntityActors.Ending;
import io.troupe.sharding.internal.entity.routing.DroppedMessages;
import io.troupe.sharding.internal.entity.routing.Keyed;
import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.ReplicaLink.EntityWatcher;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.dispatch.Dispatchers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parent of the entities of one type in one shard, for as long as this node leads the shard in
 * one term. Messages pass {@link ConfirmationRounds} and go to {@link EntityActors}; {@link
 * EntityStarts} starts entities without one. Each entity's mailbox obeys the {@link EntityLease}.
 *
 * <p>To a classic entity it is what Cluster Sharding's shard is: it takes {@code Passivate}, passes
 * other messages to the region, and restarts the entity when that throws.
 */
final class HostActor implements ConfirmationRounds.Host {
  private static final Logger LOG = LoggerFactory.getLogger(HostActor.class);

  /** The name by which {@link Props} choose the dispatcher of their parent. */
  private static final String SAME_AS_PARENT = "..";

  /** The messages that Troupe sends to a host. */
  sealed interface Command extends NoSerializationVerificationNeeded {}

  /** A message for one of the entities. */
  record Deliver(ToHost message) implements Command {}

  /** Sets the limit of active entities. */
  record SetLimit(int entities) implements Command {}

  /**
   * Ends the host. Messages that reached no entity go back to the region at once; the entities get
   * their stop message, and the host stops when they have.
   */
  record Leave() implements Command {}

  private record Task(Runnable task) implements DeadLetterSuppression, Command {}

  private record CheckStops() implements DeadLetterSuppression, Command {}

  private record StopTimeout() implements Command {}

  private record LeaseEnded() implements DeadLetterSuppression, Command {}

  /**
   * The entities that a host is for.
   *
   * @param term in which this node leads the shard
   */
  record Setup(
      EntityType type,
      HostSettings settings,
      NodeRun run,
      ShardAccess shards,
      Shard shard,
      long term,
      EntityLease lease) {}

  private final ActorContext<Object> context;
  private final org.apache.pekko.actor.ActorContext classic;
  private final TimerScheduler<Object> timers;
  private final Setup setup;
  private final HostTerm term;
  private final HostTasks tasks = new Tasks();
  private final EntityActors entities;
  private final StoppingEntities stopping;
  private final ConfirmationRounds rounds;
  private final EntityStarts starts;
  private final RememberedEntities remembered;
  private final DroppedMessages dropped;
  private final Measurements.OfType measured;
  private final EntityWatcher entityWatcher;
  private final Consumer<String> holdWatcher;
  private final RestingEntities resting;
  private final KeyedCommands keyed;
  private final RecoveryFailures failures;

  private HostActor(ActorContext<Object> context, TimerScheduler<Object> timers, Setup setup) {
    this.context = context;
    this.classic = Adapter.toClassic(context);
    this.timers = timers;
    this.setup = setup;
    this.term = new HostTerm(setup.shard().number(), setup.term());
    HostSettings settings = setup.settings();
    ActorRef self = classic.self();
    this.resting = new RestingEntities(setup, tasks, this::passivateForMend, this::resend);
    this.keyed =
        new KeyedCommands(
            setup,
            tasks,
            entityId -> self.tell(new Task(() -> supply(entityId)), self),
            this::accept,
            resting::includes);
    this.stopping =
        new StoppingEntities(setup.type().name(), setup.run(), classic, this::checkStopsSoon);
    this.entities =
        new EntityActors(
            setup.type(),
            classic.self(),
            stopping,
            this::spawn,
            keyed::envelopeOf,
            setup.run().clock(),
            settings.maxBuffered());
    this.failures =
        new RecoveryFailures(
            setup.type().name(),
            term.shard(),
            setup.run(),
            classic,
            tasks,
            entities,
            setup.lease());
    this.rounds =
        new ConfirmationRounds(
            tasks, setup.lease(), settings.maxUnconfirmed(), setup.run().clock(), this);
    this.starts =
        new EntityStarts(
            tasks,
            setup.shards().recoveries(),
            () -> confirmLeader(true, Map.of()).thenApply(setup.lease()::extend),
            this::startUnlessResting);
    this.remembered = new RememberedEntities(setup.shard(), setup.type().name(), setup.term());
    this.measured = setup.run().measurements().ofType(setup.type().name());
    this.dropped = DroppedMessages.of(setup.type().name(), context, measured);
    this.holdWatcher = watcherOfIds(self, resting::update);
    this.entityWatcher =
        new EntityWatcher() {
          @Override
          public void onErased(String type, String entityId) {
            if (type.equals(setup.type().name())) {
              self.tell(new Task(() -> HostActor.this.onErased(entityId)), self);
            }
          }

          @Override
          public void onMended(String persistenceId, long latestTerm) {
            if (latestTerm >= setup.term()) {
              watcherOfIds(self, HostActor.this::onMended).accept(persistenceId);
            }
          }

          @Override
          public void onSnapshot(String persistenceId) {
            watcherOfIds(self, entities::renew).accept(persistenceId);
          }
        };
  }

  /** Returns what takes persistence ids on any thread, and gives this type's ids to a task. */
  private Consumer<String> watcherOfIds(ActorRef self, Consumer<String> task) {
    String prefix = setup.type().keyOf("");
    return id -> {
      if (id.startsWith(prefix)) {
        self.tell(new Task(() -> task.accept(id.substring(prefix.length()))), self);
      }
    };
  }

  static Behavior<Object> create(Setup setup) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new HostActor(context, timers, setup).start()));
  }

  private Behavior<Object> start() {
    ActorRef self = classic.self();
    setup.lease().whenEnded(() -> self.tell(new LeaseEnded(), self));
    setup.shard().link().watchEntities(entityWatcher);
    setup.shard().link().entityHolds().watch(holdWatcher);
    setup.settings().idle().ifPresent(this::passivateIdle);
    if (setup.settings().remembersEntities()) {
      starts.startRemembered(remembered, setup.settings().startRate());
    }
    return Behaviors.receive(Object.class)
        .onMessage(Deliver.class, this::onDeliver)
        .onMessage(Task.class, task -> same(task.task()))
        .onMessage(SetLimit.class, limit -> same(() -> entities.setLimit(limit.entities())))
        .onMessage(
            CheckStops.class,
            check -> same(() -> stopping.check(setup.settings().passivationTimeout())))
        .onMessage(Leave.class, leave -> leave())
        .onMessage(RecoveryFailures.Outcome.class, outcome -> same(outcome.note()))
        .onMessage(LeaseEnded.class, ended -> onLeaseEnded())
        .onAnyMessage(message -> same(() -> onEntityMessage(message)))
        .onSignal(Terminated.class, signal -> same(() -> onTerminated(idOf(signal))))
        .onSignal(PostStop.class, stop -> same(this::onPostStop))
        .build();
  }

  /** A step may block, on a full mailbox of an entity. Other hosts then get another thread. */
  private static Behavior<Object> same(Runnable step) {
    step.run();
    return Behaviors.same();
  }

  private Behavior<Object> onDeliver(Deliver deliver) {
    if (!(deliver.message().message().content() instanceof Keyed command && command.isDelivery())) {
      setup.shards().pace().noteCall();
    }
    accept(deliver.message());
    return Behaviors.same();
  }

  private void accept(ToHost sent) {
    if (!(sent.message().content() instanceof Keyed) || keyed.admit(sent)) {
      passOn(sent);
    }
  }

  /**
   * The lease is enough for a new send. Any other command with a key takes a round also under the
   * lease, as does an entity to be remembered.
   */
  private void passOn(ToHost sent) {
    boolean isNewSend = keyed.isNewSend(sent);
    HostSettings settings = setup.settings();
    String entityId = sent.message().entityId();
    boolean isUnderLease =
        settings.leases()
            && (isNewSend || settings.isUnderLease() || sent.message().isUnderLease());
    if (isUnderLease
        && (isNewSend || !(sent.message().content() instanceof Keyed))
        && (!settings.remembersEntities() || entities.ids().contains(entityId))
        && rounds.letsPass(entityId)) {
      deliver(List.of(sent), 0);
    } else if (!rounds.add(sent, !isUnderLease)) {
      drop(sent, "troupe.sharding.entities.max-held-messages are waiting already");
    }
  }

  private void supply(String entityId) {
    resend(entityId);
    keyed.admitMore(entityId).forEach(this::passOn);
  }

  /**
   * Gives an entity the commands with keys again that it has lost, and the messages that have
   * waited for a trial or a mend, before all later messages.
   */
  private void resend(String entityId) {
    List<ToHost> again = new ArrayList<>(keyed.resend(entityId));
    if (again.isEmpty()) {
      again.addAll(keyed.held().release(entityId));
    } else {
      again.addAll(entities.takeBuffer(entityId));
      again.addAll(keyed.held().take(entityId));
    }
    if (!again.isEmpty()) {
      rounds.addFirst(again);
    }
  }

  /**
   * New entities are remembered before the leader is confirmed, as that answer must be the last.
   */
  @Override
  public CompletionStage<LeaderConfirmation> confirm(
      List<ToHost> messages, boolean byQuorum, Map<NodeId, Long> brought) {
    CompletionStage<LeaderConfirmation> answer =
        setup.settings().remembersEntities()
            ? remembered
                .add(inactiveAmong(messages))
                .thenCompose(done -> confirmLeader(byQuorum, brought))
            : confirmLeader(byQuorum, brought);
    answer = keyed.withLookUp(messages, answer);
    return byQuorum ? setup.shards().activity().count(answer) : answer;
  }

  private Set<String> inactiveAmong(List<ToHost> messages) {
    return messages.stream()
        .map(sent -> sent.message().entityId())
        .filter(entityId -> !entities.ids().contains(entityId))
        .collect(Collectors.toSet());
  }

  private CompletionStage<LeaderConfirmation> confirmLeader(
      boolean byQuorum, Map<NodeId, Long> brought) {
    return byQuorum
        ? setup.shard().group().confirmLeader(setup.term(), brought)
        : setup.shard().group().claimLease(setup.term());
  }

  @Override
  public void deliver(List<ToHost> messages, long waitedNanos) {
    int delivered = 0;
    for (ToHost confirmed : messages) {
      if (!keyed.isAnswered(confirmed)) {
        for (ToHost message : keyed.held().pass(confirmed)) {
          delivered += deliver(message) ? 1 : 0;
        }
      }
    }
    measured.delivered(delivered, waitedNanos);
    entities.passivateExcess();
  }

  private boolean deliver(ToHost message) {
    if (setup.lease().hasEnded()) {
      drop(message, "this node lost their shard while it was delivering them");
      return false;
    } else if (entities.namesOtherShard(message)) {
      drop(
          message,
          "the extractor gives a running entity another shard id, and Troupe has one entity for"
              + " each id: make the shard id a part of the entity id");
      return false;
    } else if (!entities.deliver(message)) {
      drop(message, "the buffer for entities that are being passivated is full");
      return false;
    }
    measured.count(message.message().entityId(), term.shard());
    return true;
  }

  private void drop(ToHost sent, String reason) {
    if (dropped.isEmpty()) {
      tasks.schedule(dropped, DroppedMessages.BETWEEN_REPORTS, dropped::report);
    }
    dropped.add(sent.message(), reason);
    keyed.dropped(sent);
  }

  private ActorRef spawn(String entityId) {
    Props props =
        setup
            .type()
            .factory()
            .props(entityId, context.getSelf().narrow(), keyed.host().orElse(null));
    if (props.dispatcher().equals(SAME_AS_PARENT)) {
      props = props.withDispatcher(Dispatchers.DefaultDispatcherId()); // not on Troupe's threads
    }
    starts.started(entityId);
    setup.shards().hosted().started(setup.type().keyOf(entityId), term);
    ActorRef actor =
        GatedMailbox.actorOf(
            classic,
            props,
            URLEncoder.encode(entityId, UTF_8),
            setup.lease(),
            starts.watch(failures.listenerOf(entityId, props)));
    if (!GatedMailbox.isGated(actor)) {
      setup.lease().warnOfUngatedEntity();
    }
    classic.watch(actor);
    measured.addEntities(1);
    return actor;
  }

  private static String idOf(Terminated entity) {
    return idOf(Adapter.toClassic(entity.getRef()));
  }

  private static String idOf(ActorRef entity) {
    return URLDecoder.decode(entity.path().name(), UTF_8);
  }

  private void onEntityMessage(Object message) {
    Object stopMessage = setup.type().stopMessage();
    switch (message) {
      case ShardRegion.Passivate passivate -> passivate(classic.sender(), passivate.stopMessage());
      case ClusterSharding.Passivate<?> passivate ->
          passivate(Adapter.toClassic(passivate.entity()), stopMessage);
      case org.apache.pekko.cluster.sharding.typed.scaladsl.ClusterSharding.Passivate<?>
              passivate ->
          passivate(Adapter.toClassic(passivate.entity()), stopMessage);
      default -> classic.parent().forward(message, classic);
    }
  }

  /** The typed API has one {@code shard} for all entities of a type, so any host may be asked. */
  private void passivate(ActorRef entity, Object stopMessage) {
    if (entity.path().parent().equals(classic.self().path())) {
      entities.passivate(idOf(entity), entity, stopMessage);
    } else if (entity.path().parent().parent().equals(classic.parent().path())) {
      classic
          .actorSelection(entity.path().parent())
          .tell(new ShardRegion.Passivate(stopMessage), entity);
    }
  }

  private void passivateIdle(HostSettings.Idle idle) {
    entities.passivateIdle(setup.run().clock().getAsLong() - idle.timeout().toNanos());
    tasks.schedule(idle, idle.interval(), () -> passivateIdle(idle));
  }

  private void checkStopsSoon() {
    CheckStops check = new CheckStops();
    if (!timers.isTimerActive(check)) {
      timers.startSingleTimer(check, StoppingEntities.CHECK_INTERVAL);
    }
  }

  private void onErased(String entityId) {
    starts.cancel(entityId);
    failures.remove(entityId);
    measured.forget(entityId, term.shard());
    entities.stopErased(entityId, classic::stop);
  }

  private boolean passivateForMend(String entityId) {
    entities.renew(entityId);
    failures.stopIfPassivating(entityId);
    return entities.ids().contains(entityId);
  }

  private void startUnlessResting(String entityId) {
    if (resting.includes(entityId)) {
      starts.startAfter(setup.settings().restartBackoff(), entityId);
    } else {
      entities.start(entityId);
    }
  }

  private void onMended(String entityId) {
    failures.remove(entityId);
    entities.stopMended(entityId, classic::stop);
  }

  /** A message in the present round starts its entity again, and does not remember it again. */
  private void onTerminated(String entityId) {
    boolean isErased = entities.isErased(entityId); // then the shard has forgotten it
    keyed.stopped(entityId);
    resend(entityId);
    Ending ending = forget(entityId);
    resting.settle(entityId);
    if (!setup.settings().remembersEntities()) {
      return;
    }
    if (ending == Ending.RESTARTED || rounds.isConfirming(entityId)) {
      if (isErased) {
        remembered.add(List.of(entityId));
      }
    } else if (ending == Ending.STOPPED_BY_ITSELF) {
      starts.startAfter(setup.settings().restartBackoff(), entityId);
    } else if (!isErased) {
      remembered.remove(entityId);
    }
  }

  private Ending forget(String entityId) {
    setup.shards().hosted().stopped(setup.type().keyOf(entityId));
    measured.addEntities(-1);
    return entities.terminated(entityId);
  }

  private Behavior<Object> leave() {
    starts.end();
    List<ToHost> undelivered = entities.passivateAll();
    failures.stopPassivating();
    keyed.held().entityIds().forEach(id -> undelivered.addAll(keyed.held().take(id)));
    undelivered.addAll(rounds.takeAll());
    classic.parent().tell(new Hosts.Undelivered(term.shard(), undelivered), classic.self());
    timers.cancelAll();
    checkStopsSoon();
    timers.startSingleTimer(new StopTimeout(), setup.settings().stopTimeout());
    return entities.ids().isEmpty() ? Behaviors.stopped() : leaving();
  }

  private Behavior<Object> leaving() {
    return Behaviors.receive(Object.class)
        .onMessage(StopTimeout.class, timeout -> onStopTimeout())
        .onMessage(CheckStops.class, check -> same(() -> stopping.check(Optional.empty())))
        .onMessage(RecoveryFailures.Outcome.class, outcome -> same(outcome.note()))
        .onMessage(LeaseEnded.class, ended -> onLeaseEnded())
        .onMessage(Command.class, late -> Behaviors.same())
        .onAnyMessage(message -> same(() -> onEntityMessage(message)))
        .onSignal(
            Terminated.class,
            signal -> {
              forget(idOf(signal));
              return entities.ids().isEmpty() ? Behaviors.stopped() : Behaviors.same();
            })
        .onSignal(PostStop.class, stop -> same(this::onPostStop))
        .build();
  }

  private Behavior<Object> onStopTimeout() {
    return stopEntities(
        "they have not stopped within %d ms of their stop message"
            .formatted(setup.settings().stopTimeout().toMillis()));
  }

  private Behavior<Object> onLeaseEnded() {
    return stopEntities("another node may lead the shard");
  }

  private Behavior<Object> stopEntities(String reason) {
    LOG.warn(
        "{} entities of type {} in shard {} are stopped at once, because {}. Messages that they"
            + " have not finished get no answer",
        entities.ids().size(),
        Printable.of(setup.type().name()),
        term.shard(),
        reason);
    return Behaviors.stopped();
  }

  private void onPostStop() {
    starts.end();
    setup.shard().link().unwatchEntities(entityWatcher);
    setup.shard().link().entityHolds().unwatch(holdWatcher);
    dropped.report();
    failures.removeAll();
    entities.ids().forEach(stopping::ended);
    measured.addEntities(-entities.ids().size());
    entities.ids().forEach(id -> setup.shards().hosted().stopped(setup.type().keyOf(id)));
  }

  private final class Tasks implements HostTasks {
    @Override
    public <T> void whenDone(CompletionStage<T> request, Consumer<Optional<T>> next) {
      context.pipeToSelf(
          request, (result, failure) -> new Task(() -> next.accept(Optional.ofNullable(result))));
    }

    @Override
    public void retry(Runnable task) {
      ActorRef self = classic.self();
      setup
          .run()
          .scheduler()
          .scheduleOnce(RETRY, () -> self.tell(new Task(task), self), classic.dispatcher());
    }

    @Override
    public void schedule(Object key, Duration delay, Runnable task) {
      timers.startSingleTimer(key, new Task(task), delay);
    }
  }
}
