package io.troupe.simulator.actors;

import io.troupe.sharding.ReplicatedSharding;
import io.troupe.simulator.actors.EventHistory.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.RecoveryTimedOut;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * Writes events through an {@link EventSourcedBehavior} that restarts with backoff, so that all its
 * incarnations on a node have one ActorRef. Its state lists all its events.
 */
final class TypedWriter implements StoreClient {
  static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "typed");

  private static final String WRITE = "write";
  private static final String STOP = "stop";

  /** After so long, a command counts as lost. */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();

  /** So many events of up to {@link #EVENT_LENGTH} take several pages. */
  private static final int MANY_EVENTS = 100;

  private static final int EVENT_LENGTH = 6_000;

  /** The way in which the actor is run. */
  enum Kind {
    /** A plain actor that keeps all its events, and has no snapshots. */
    PLAIN,
    /** The same without a snapshot store, so that its recovery begins with the events. */
    WITHOUT_SNAPSHOT_STORE,
    /** A plain actor that takes snapshots, and deletes older ones and their events. */
    WITH_RETENTION,
    /** The same as an entity of {@link ReplicatedSharding}. */
    ENTITY;

    boolean keepsEvents() {
      return this == PLAIN || this == WITHOUT_SNAPSHOT_STORE;
    }
  }

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final String id;
  private final Kind kind;
  private final EventHistory history;
  private @Nullable NodeProcess home;
  private @Nullable ActorRef<String> actor;
  private long nextNanos;
  private long successes;

  TypedWriter(StoreSimulation world, String id, Kind kind, RandomGenerator random) {
    this.world = world;
    this.random = random;
    this.id = id;
    this.kind = kind;
    this.history = world.model().of(name());
  }

  /** Returns its persistence id. */
  @Override
  public String name() {
    return PersistenceId.of(TYPE.name(), id).id();
  }

  @Override
  public long successes() {
    return successes;
  }

  @Override
  public void step() {
    if (world.time().nowNanos() >= nextNanos) {
      nextNanos = world.time().nowNanos() + TIMEOUT_NANOS;
      tell(WRITE);
    }
  }

  private void tell(String command) {
    if (kind == Kind.ENTITY) {
      world.anyProcess(random).sharding().entityRefFor(TYPE, id).tell(command);
      return;
    }
    if (home == null || home.isOver()) {
      relocate();
    }
    Objects.requireNonNull(actor).tell(command);
  }

  @Override
  public void relocate() {
    nextNanos = 0;
    if (kind == Kind.ENTITY) {
      tell(STOP);
      return;
    }
    if (home != null && actor != null && !home.isOver()) {
      Adapter.toClassic(home.system()).stop(Adapter.toClassic(actor));
    }
    home = world.anyProcess(random);
    actor = home.system().systemActorOf(create(home), "typed-" + world.nextId(), Props.empty());
  }

  Behavior<String> create(NodeProcess process) {
    return Behaviors.setup(context -> new Writing(context, process));
  }

  /** Its state is the hashes of its events, each followed by a comma. */
  private final class Writing extends EventSourcedBehavior<String, String, String> {
    private final ActorContext<String> context;
    private final NodeProcess process;
    private long storedAtStart = history.highest();

    private Writing(ActorContext<String> context, NodeProcess process) {
      super(
          PersistenceId.ofUniqueId(name()),
          SupervisorStrategy.restartWithBackoff(Duration.ofMillis(100), Duration.ofSeconds(1), 0));
      this.context = context;
      this.process = process;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, command) -> {
        if (command.equals(STOP) || process.isOver()) {
          return Effect().stop();
        }
        List<Event> events = new ArrayList<>();
        List<String> payloads = new ArrayList<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
          String payload =
              Payloads.draw(world.nextId(), kind.keepsEvents() ? EVENT_LENGTH : 100, random);
          Event event = Event.of(lastSequenceNumber(context) + events.size() + 1, payload);
          history.attempted(event);
          history.deleting(kind.keepsEvents() ? 0 : event.sequenceNr() - 7);
          events.add(event);
          payloads.add(payload);
        }
        world.trace().record(process.node().value(), name() + " writes", events);
        return Effect().persist(payloads).thenRun(after -> acknowledged(events));
      };
    }

    private void acknowledged(List<Event> events) {
      if (!process.isOver()) {
        events.forEach(history::stored);
        world.written(process, name());
        successes++;
        nextNanos = 0;
      }
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, event) -> state + event.hashCode() + ",";
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), this::recovered)
          .onSignal(RecoveryFailed.class, (state, failed) -> recoveryFailed(failed.getFailure()))
          .onSignal(PreRestart.instance(), state -> restarts())
          .build();
    }

    private void recovered(String state) {
      if (process.isOver()) {
        return;
      }
      long last = lastSequenceNumber(context);
      world.trace().record(process.node().value(), name() + " recovers", last);
      check(state);
      world.count(StoreCase.RECOVERED);
      world.countIf(kind.keepsEvents() && last > MANY_EVENTS, StoreCase.RECOVERED_MANY_PAGES);
    }

    private void check(String state) {
      List<Event> events = new ArrayList<>();
      for (int from = 0; from < state.length(); from = state.indexOf(',', from) + 1) {
        long eventId = Long.parseLong(state, from, state.indexOf(',', from), 10);
        events.add(new Event(events.size() + 1, eventId));
      }
      history.recovered(0, events, lastSequenceNumber(context), storedAtStart);
    }

    private void recoveryFailed(Throwable cause) {
      world.trace().record(process.node().value(), name() + " fails to recover", cause);
      world.countIf(cause instanceof RecoveryTimedOut, StoreCase.RECOVERY_TIMED_OUT);
    }

    private void restarts() {
      storedAtStart = history.highest();
      world.count(StoreCase.RESTARTED_WITH_BACKOFF);
    }

    @Override
    public String snapshotPluginId() {
      return kind == Kind.WITHOUT_SNAPSHOT_STORE ? "pekko.persistence.no-snapshot-store" : "";
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of(Model.TAG);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return kind.keepsEvents()
          ? RetentionCriteria.disabled()
          : RetentionCriteria.snapshotEvery(7, 1).withDeleteEventsOnSnapshot();
    }
  }
}
