package io.troupe.sharding.internal.base.pekko;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.internal.EventSourcedBehaviorImpl;
import org.apache.pekko.persistence.typed.internal.PersistNothing$;
import org.apache.pekko.persistence.typed.scaladsl.EventSourcedBehavior$;
import org.apache.pekko.persistence.typed.scaladsl.RetentionCriteria$;
import org.apache.pekko.persistence.typed.state.internal.DurableStateBehaviorImpl;
import org.jspecify.annotations.Nullable;
import scala.Function2;
import scala.PartialFunction;
import scala.Tuple2;
import scala.jdk.javaapi.OptionConverters;
import scala.runtime.BoxedUnit;

/**
 * Recovers a user's persistent behavior from given stores, in an actor that then stops. An event
 * sourced behavior is copied without all that could write: its command handler, its signal handler,
 * and its retention, which saves a snapshot after a long replay.
 */
public final class TrialRecovery {
  private static final AtomicLong ACTORS = new AtomicLong();

  /** Pekko's own timeouts end a silent replay much sooner. */
  public static final Duration MAX_TIME = Duration.ofMinutes(10);

  /**
   * A journal or snapshot store.
   *
   * @param id empty for the default one
   * @param config adds to the configuration of the ActorSystem
   */
  public record Plugin(String id, Optional<Config> config) {}

  /** The stores to recover from. A method throws if there is no such store. */
  public interface Stores {
    /** Returns the journal for a behavior that names these plugins. */
    Plugin journal(Plugin own, Plugin ownSnapshots);

    Plugin snapshotStore(Plugin own);

    CompletionStage<GetObjectResult<Object>> state(String id);

    /** Returns whether Pekko logs a failed recovery. The result has the failure in any case. */
    default boolean logsFailures() {
      return true;
    }
  }

  /** Ends a trial whose behavior is not one that recovers the id. */
  @SuppressWarnings(
      "OverrideThrowableToString") // results show the failure, to users who know only its
  // superclass
  public static final class UnfitBehaviorException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private UnfitBehaviorException(String message) {
      super(message);
    }

    @Override
    public String toString() {
      return IllegalArgumentException.class.getName() + ": " + getMessage();
    }
  }

  /** Takes part in each event of a replay, in the trial's actor. */
  public interface EventWatch {
    /**
     * Returns the state after an event.
     *
     * @param handler calls the application's event handler
     */
    @Nullable Object apply(
        long sequenceNr, @Nullable Object state, Object event, Supplier<@Nullable Object> handler);
  }

  /** Leaves each event to the application. */
  public static final EventWatch UNWATCHED = (sequenceNr, state, event, handler) -> handler.get();

  /**
   * The end of a recovery.
   *
   * @param unit says what the number is
   * @param number 0 also for a deleted durable state, whose revision only some stores keep
   * @param storage empty if no behavior was recovered
   * @param snapshot the number of the snapshot that it began with, or 0
   * @param missing how many of the later numbers gave no event: deleted, or dropped by an adapter
   */
  public record Recovered(
      @Nullable Object state,
      String unit,
      long number,
      Optional<Storage> storage,
      long snapshot,
      long missing) {
    public static Recovered ofState(
        @Nullable Object state, long revision, Optional<Storage> storage) {
      return new Recovered(state, "revision", revision, storage, 0, 0);
    }

    public boolean isDurableState() {
      return unit.equals("revision");
    }
  }

  /** The highest sequence numbers of the snapshot and of the events that a recovery may use. */
  public record Limit(long snapshot, long event) {
    public static final Limit NONE = new Limit(Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Counts the events after a snapshot. An adapter may make several of one. Not thread-safe. */
  public static final class Replayed {
    private final long snapshot;
    private long last;
    private long count;

    public Replayed(long snapshot) {
      this.snapshot = snapshot;
    }

    /** Notes an event, and returns its number. */
    public long add(long sequenceNr) {
      count += sequenceNr == last ? 0 : 1;
      last = sequenceNr;
      return sequenceNr;
    }

    public Recovered end(
        @Nullable Object state, long highest, Limit limit, Optional<Storage> storage) {
      long number = Math.max(snapshot, Math.min(highest, limit.event()));
      return new Recovered(
          state, "sequence number", number, storage, snapshot, number - snapshot - count);
    }
  }

  /** A behavior's own recovery within a limit. Pekko's typed API cannot end a replay early. */
  private record Limited(Recovery own, Limit limit)
      implements org.apache.pekko.persistence.typed.scaladsl.Recovery {
    @Override
    public Recovery toClassic() {
      SnapshotSelectionCriteria from = own.fromSnapshot();
      return Recovery.create(
          new SnapshotSelectionCriteria(
              Math.min(from.maxSequenceNr(), limit.snapshot()),
              from.maxTimestamp(),
              from.minSequenceNr(),
              from.minTimestamp()),
          Math.min(own.toSequenceNr(), limit.event()),
          own.replayMax());
    }

    @Override
    public org.apache.pekko.persistence.typed.javadsl.Recovery asJava() {
      throw new UnsupportedOperationException("only a behavior of the Scala API gets this");
    }
  }

  /**
   * The way in which the user's behavior stores its state.
   *
   * @param plugins by their kind: "journal" and "snapshot-store", or "state"
   * @param readsNewest whether it recovers from whichever snapshot is the newest
   * @param toSnapshot its snapshot adapter
   * @param fromSnapshot the other direction of that adapter
   * @param savesState whether it is sure to: it has a durable state, or a retention
   */
  public record Storage(
      Map<String, Plugin> plugins,
      boolean readsNewest,
      UnaryOperator<Object> toSnapshot,
      UnaryOperator<Object> fromSnapshot,
      boolean savesState) {}

  private final String id;
  private final Stores stores;
  private final EventWatch watch;
  private final Limit limit;
  private @Nullable Storage storage;
  private Replayed replayed = new Replayed(0);
  private final CompletableFuture<Recovered> result = new CompletableFuture<>();

  private TrialRecovery(String id, Stores stores, EventWatch watch, Limit limit) {
    this.watch = watch;
    this.limit = limit;
    this.id = id;
    this.stores = stores;
  }

  /**
   * Begins a recovery, which ends in a limited time.
   *
   * @param behavior is called in the actor
   */
  public static CompletableFuture<Recovered> run(
      ActorSystem<?> system, String id, Supplier<Behavior<?>> behavior, Stores stores) {
    return run(system, id, behavior, stores, UNWATCHED);
  }

  /** Does the same, and shows each event to a watch. */
  public static CompletableFuture<Recovered> run(
      ActorSystem<?> system,
      String id,
      Supplier<Behavior<?>> behavior,
      Stores stores,
      EventWatch watch) {
    return run(system, behavior, new TrialRecovery(id, stores, watch, Limit.NONE));
  }

  /** Recovers an earlier state. A durable state has none, and ignores the limit. */
  public static CompletableFuture<Recovered> run(
      ActorSystem<?> system,
      String id,
      Supplier<Behavior<?>> behavior,
      Stores stores,
      Limit limit) {
    return run(system, behavior, new TrialRecovery(id, stores, UNWATCHED, limit));
  }

  private static CompletableFuture<Recovered> run(
      ActorSystem<?> system, Supplier<Behavior<?>> behavior, TrialRecovery trial) {
    StoreContract.DURABLE_EFFECTS.require(system.classicSystem());
    ActorRef<Object> actor =
        system.systemActorOf(
            Behaviors.intercept(
                () -> trial.new Failures(),
                Behaviors.setup(context -> trial.start(behavior.get(), context))),
            "troupe-recovery-" + ACTORS.incrementAndGet(),
            Props.empty());
    Cancellable timeout =
        system
            .scheduler()
            .scheduleOnce(
                MAX_TIME,
                () ->
                    trial.result.completeExceptionally(
                        new TimeoutException("no end after " + MAX_TIME.toMinutes() + " minutes")),
                system.executionContext());
    return trial.result.whenComplete((recovered, failure) -> {
      timeout.cancel();
      system.classicSystem().stop(Adapter.toClassic(actor));
    });
  }

  private Behavior<Object> start(Behavior<?> outer, ActorContext<Object> context) {
    return InnerBehavior.alone(outer, context, found -> recover(found, context))
        .orElseThrow(() ->
            new UnfitBehaviorException(
                "its behavior is not persistent: return the EventSourcedBehavior or"
                    + " DurableStateBehavior at once and without start, as in"
                    + " Behaviors.setup(context -> new Account(id))"));
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot write Scala's variance
  private Behavior<Object> recover(Object found, ActorContext<Object> context) {
    return found instanceof EventSourcedBehaviorImpl events
        ? replay(events, context)
        : read((DurableStateBehaviorImpl) found);
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot write Scala's variance
  private Behavior<Object> replay(
      EventSourcedBehaviorImpl<Object, Object, Object> own, ActorContext<Object> context) {
    requireId(own.persistenceId());
    if (own.replication().isDefined()) {
      throw new UnfitBehaviorException(
          "Replicated Event Sourcing writes after a recovery: leave this type out");
    }
    Plugin ownJournal =
        new Plugin(
            own.journalPluginId().getOrElse(() -> ""),
            OptionConverters.toJava(own.journalPluginConfig()));
    Plugin ownSnapshots =
        new Plugin(
            own.snapshotPluginId().getOrElse(() -> ""),
            OptionConverters.toJava(own.snapshotPluginConfig()));
    storage =
        new Storage(
            Map.of("journal", ownJournal, "snapshot-store", ownSnapshots),
            own.recovery().equals(Recovery.create()),
            own.snapshotAdapter()::toJournal,
            own.snapshotAdapter()::fromJournal,
            !own.retention().equals(RetentionCriteria$.MODULE$.disabled()));
    Plugin journal = stores.journal(ownJournal, ownSnapshots);
    Plugin snapshots = stores.snapshotStore(ownSnapshots);
    Function2 noCommands = (state, command) -> PersistNothing$.MODULE$;
    Function2 events =
        (state, event) ->
            watch.apply(
                replayed.add(EventSourcedBehavior$.MODULE$.lastSequenceNumber(context.asScala())),
                state,
                event,
                () -> own.eventHandler().apply(state, event));
    return (Behavior<Object>)
        ((EventSourcedBehaviorImpl<Object, Object, Object>)
                WrappedHandlers.copy(own, noCommands, events))
            // The actor is stopped long before it would restart.
            .onPersistFailure(
                SupervisorStrategy.restartWithBackoff(MAX_TIME, MAX_TIME, 0)
                    .withLoggingEnabled(stores.logsFailures()))
            .withRetention(RetentionCriteria$.MODULE$.disabled())
            .withRecovery(new Limited(own.recovery(), limit))
            .withJournalPluginId(journal.id())
            .withJournalPluginConfig(OptionConverters.toScala(journal.config()))
            .withSnapshotPluginId(snapshots.id())
            .withSnapshotPluginConfig(OptionConverters.toScala(snapshots.config()))
            .receiveSignal(
                PartialFunction.<Tuple2<Object, Signal>, BoxedUnit>fromFunction(it -> {
                  onSignal(it._1(), it._2(), context);
                  return BoxedUnit.UNIT;
                }));
  }

  private void onSignal(@Nullable Object state, Signal signal, ActorContext<Object> context) {
    switch (signal) {
      case RecoveryCompleted _ -> {
        long number = EventSourcedBehavior$.MODULE$.lastSequenceNumber(context.asScala());
        result.complete(replayed.end(state, number, limit, Optional.ofNullable(storage)));
      }
      case RecoveryFailed failed -> result.completeExceptionally(failed.failure());
      default -> {}
    }
  }

  /**
   * The recovery of a durable state is one read and the adapter. The behavior is not started, as it
   * could use only a store of the node's configuration, and Troupe's store takes the id over.
   */
  private Behavior<Object> read(DurableStateBehaviorImpl<Object, Object> own) {
    requireId(own.persistenceId());
    Plugin store =
        new Plugin(own.durableStateStorePluginId().getOrElse(() -> ""), Optional.empty());
    storage =
        new Storage(
            Map.of("state", store),
            true,
            own.snapshotAdapter()::toJournal,
            own.snapshotAdapter()::fromJournal,
            true);
    return Behaviors.setup(context -> {
      context.pipeToSelf(stores.state(id), Read::new);
      return Behaviors.receive((_, message) -> {
        if (message instanceof Read read) {
          end(own, read);
        }
        return Behaviors.same();
      });
    });
  }

  private record Read(@Nullable GetObjectResult<Object> stored, @Nullable Throwable failure)
      implements org.apache.pekko.actor.NoSerializationVerificationNeeded {}

  private void end(DurableStateBehaviorImpl<Object, Object> own, Read read) {
    GetObjectResult<Object> stored = read.stored();
    if (stored == null) {
      result.completeExceptionally(read.failure());
    } else if (stored.value().isEmpty()) {
      result.complete(Recovered.ofState(own.emptyState(), 0, Optional.ofNullable(storage)));
    } else {
      Object state = own.snapshotAdapter().fromJournal(stored.value().get());
      result.complete(Recovered.ofState(state, stored.revision(), Optional.ofNullable(storage)));
    }
  }

  private void requireId(PersistenceId own) {
    if (!own.id().equals(id)) {
      throw new UnfitBehaviorException(
          "its behavior has the persistence id %s: make the behavior from the id after the prefix"
              .formatted(own.id()));
    }
  }

  /** Notes the snapshot, and ends the recovery on the failures for which Pekko gives no signal. */
  private final class Failures extends BehaviorInterceptor<Object, Object> {
    private Failures() {
      super(Object.class);
    }

    @Override
    public Behavior<Object> aroundStart(
        TypedActorContext<Object> context, PreStartTarget<Object> target) {
      return guarded(() -> target.start(context));
    }

    @Override
    public Behavior<Object> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
      if (message instanceof SnapshotProtocol.LoadSnapshotResult loaded
          && loaded.snapshot().isDefined()) {
        replayed = new Replayed(loaded.snapshot().get().metadata().sequenceNr());
      }
      return guarded(() -> target.apply(context, message));
    }

    @Override
    public Behavior<Object> aroundSignal(
        TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
      if (signal instanceof PostStop && !result.isDone()) {
        result.completeExceptionally(
            new IllegalStateException("its actor has stopped: see this node's log"));
      }
      return guarded(() -> target.apply(context, signal));
    }

    private Behavior<Object> guarded(Supplier<Behavior<Object>> step) {
      try {
        return step.get();
      } catch (Throwable failure) { // Pekko would end the JVM for a missing class
        result.completeExceptionally(failure);
        return Behaviors.stopped();
      }
    }
  }
}
