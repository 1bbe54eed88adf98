package io.troupe.rig.samples;

import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectFactories;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Describes an event-sourced entity for a test that needs commands, events or a state of its own.
 * All that the test does not name is Pekko's default. Not thread-safe; make a script for each
 * entity.
 *
 * <pre>{@code
 * EventScript.<Add, Integer, Integer>from(0)
 *     .onCommand((effect, sum, add) -> effect.persist(add.amount()))
 *     .onEvent(Integer::sum)
 *     .storedAs(id);
 * }</pre>
 */
public final class EventScript<C, E, S> {

  /** A command handler, which also gets Pekko's {@code Effect()}. */
  public interface Commands<C, E, S> {
    Effect<E, S> handle(EffectFactories<E, S> effect, S state, C command);
  }

  /** Says whether a snapshot follows an event. */
  public interface Snapshots<E> {
    boolean follow(E event, long sequenceNr);
  }

  private final S empty;
  private final SignalHandlerBuilder<S> signals = SignalHandlerBuilder.builder();
  private Commands<C, E, S> commands = (effect, state, command) -> effect.unhandled();
  private EventHandler<S, E> events = (state, event) -> state;
  private Snapshots<E> snapshots = (event, sequenceNr) -> false;
  private RetentionCriteria retention = RetentionCriteria.disabled();
  private String journal = "";
  private String snapshotStore = "";
  private Optional<Integer> stashCapacity = Optional.empty();
  private @Nullable SnapshotAdapter<S> adapter;
  private @Nullable BackoffSupervisorStrategy backoff;

  private EventScript(S empty) {
    this.empty = empty;
  }

  /** Begins with the empty state. It handles no command, and no event changes its state. */
  public static <C, E, S> EventScript<C, E, S> from(S empty) {
    return new EventScript<>(empty);
  }

  public EventScript<C, E, S> onCommand(Commands<C, E, S> handler) {
    commands = handler;
    return this;
  }

  public EventScript<C, E, S> onEvent(EventHandler<S, E> handler) {
    events = handler;
    return this;
  }

  public <T extends Signal> EventScript<C, E, S> onSignal(Class<T> type, BiConsumer<S, T> handler) {
    signals.onSignal(type, handler);
    return this;
  }

  public EventScript<C, E, S> onPersistFailure(BackoffSupervisorStrategy strategy) {
    backoff = strategy;
    return this;
  }

  public EventScript<C, E, S> snapshotWhen(Snapshots<E> condition) {
    snapshots = condition;
    return this;
  }

  public EventScript<C, E, S> snapshotAdapter(SnapshotAdapter<S> ofState) {
    adapter = ofState;
    return this;
  }

  public EventScript<C, E, S> retention(RetentionCriteria criteria) {
    retention = criteria;
    return this;
  }

  public EventScript<C, E, S> journal(String pluginId) {
    journal = pluginId;
    return this;
  }

  public EventScript<C, E, S> snapshotStore(String pluginId) {
    snapshotStore = pluginId;
    return this;
  }

  public EventScript<C, E, S> stashCapacity(int commands) {
    stashCapacity = Optional.of(commands);
    return this;
  }

  /** Returns the entity, which is an {@link EventSourcedBehavior} of Pekko's Java API. */
  public Behavior<C> storedAs(PersistenceId id) {
    return backoff == null ? new Scripted(id) : new Scripted(id, backoff);
  }

  private final class Scripted extends EventSourcedBehavior<C, E, S> {

    Scripted(PersistenceId id) {
      super(id);
    }

    Scripted(PersistenceId id, BackoffSupervisorStrategy onPersistFailure) {
      super(id, onPersistFailure);
    }

    @Override
    public S emptyState() {
      return empty;
    }

    @Override
    public CommandHandler<C, E, S> commandHandler() {
      return (state, command) -> commands.handle(Effect(), state, command);
    }

    @Override
    public EventHandler<S, E> eventHandler() {
      return events;
    }

    @Override
    public SignalHandler<S> signalHandler() {
      return signals.build();
    }

    @Override
    public boolean shouldSnapshot(S state, E event, long sequenceNr) {
      return snapshots.follow(event, sequenceNr);
    }

    @Override
    public SnapshotAdapter<S> snapshotAdapter() {
      return adapter == null ? super.snapshotAdapter() : adapter;
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return retention;
    }

    @Override
    public String journalPluginId() {
      return journal;
    }

    @Override
    public String snapshotPluginId() {
      return snapshotStore;
    }

    @Override
    public Optional<Integer> stashCapacity() {
      return stashCapacity;
    }
  }
}
