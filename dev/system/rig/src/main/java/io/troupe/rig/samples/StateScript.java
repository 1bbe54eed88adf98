package io.troupe.rig.samples;

import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.Effect;
import org.apache.pekko.persistence.typed.state.javadsl.EffectFactories;
import org.jspecify.annotations.Nullable;

/** Describes a durable state, as an {@link EventScript} describes an event-sourced entity. */
public final class StateScript<C, S> {

  /** A command handler, which also gets Pekko's {@code Effect()}. */
  public interface Commands<C, S> {
    Effect<S> handle(EffectFactories<S> effect, S state, C command);
  }

  private final S empty;
  private Commands<C, S> commands = (effect, state, command) -> effect.unhandled();
  private @Nullable SnapshotAdapter<S> adapter;
  private @Nullable BackoffSupervisorStrategy backoff;

  private StateScript(S empty) {
    this.empty = empty;
  }

  /** Begins with the empty state. It handles no command. */
  public static <C, S> StateScript<C, S> from(S empty) {
    return new StateScript<>(empty);
  }

  public StateScript<C, S> onCommand(Commands<C, S> handler) {
    commands = handler;
    return this;
  }

  public StateScript<C, S> onPersistFailure(BackoffSupervisorStrategy strategy) {
    backoff = strategy;
    return this;
  }

  public StateScript<C, S> snapshotAdapter(SnapshotAdapter<S> ofState) {
    adapter = ofState;
    return this;
  }

  /** Returns the entity, which is a {@link DurableStateBehavior} of Pekko's Java API. */
  public Behavior<C> storedAs(PersistenceId id) {
    return backoff == null ? new Scripted(id) : new Scripted(id, backoff);
  }

  private final class Scripted extends DurableStateBehavior<C, S> {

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
    public CommandHandler<C, S> commandHandler() {
      return (state, command) -> commands.handle(Effect(), state, command);
    }

    @Override
    public SnapshotAdapter<S> snapshotAdapter() {
      return adapter == null ? super.snapshotAdapter() : adapter;
    }
  }
}
