package io.troupe.sharding.internal.entity.once;

import io.troupe.persistence.internal.tracing.Trace;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Gives a command with a key its own trace when it comes out of Pekko's stash, which keeps none.
 * Pekko sends the write after the command handler has returned, so the trace lasts until the next
 * command, or to the end of the actor's message. Belongs to the entity's actor.
 */
final class CommandTraces extends BehaviorInterceptor<Object, Object> {
  private Trace.@Nullable Scope scope;

  CommandTraces() {
    super(Object.class);
  }

  /** Lies inside all other interceptors, whose scopes must end after this one's. */
  Behavior<Object> around(Behavior<Object> persistent) {
    return Trace.isOn() ? Behaviors.intercept(() -> this, persistent) : persistent;
  }

  /** The command handler is about to get a message. */
  void begin(Object message) {
    end();
    if (Trace.isOn() && message instanceof KeyedEnvelope envelope) {
      scope = envelope.ticket.sent.message().trace().enter();
    }
  }

  private void end() {
    if (scope != null) {
      scope.close();
      scope = null;
    }
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    try {
      return target.apply(context, message);
    } finally {
      end();
    }
  }

  @Override
  public Behavior<Object> aroundSignal(
      TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
    try {
      return target.apply(context, signal);
    } finally {
      end();
    }
  }
}
