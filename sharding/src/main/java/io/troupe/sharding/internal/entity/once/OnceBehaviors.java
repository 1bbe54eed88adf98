package io.troupe.sharding.internal.entity.once;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.pekko.InnerBehavior;
import io.troupe.sharding.internal.base.pekko.SequenceNumbers;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers.Found;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the persistent behavior of an entity, and gives it a {@link CommandWrapper}. A supervisor
 * may start the behavior again with any message or signal. So an interceptor around the whole
 * entity shows {@link #around} which entity runs on the thread.
 */
public final class OnceBehaviors {
  private static final ScopedValue<Running> RUNNING = ScopedValue.newInstance();

  private OnceBehaviors() {}

  @SuppressWarnings("unchecked") // the interceptor passes each message on as it is
  static <M> Behavior<M> wrap(OnceHost host, String entityId, Behavior<M> behavior) {
    return (Behavior<M>)
        Behaviors.intercept(() -> new Running(host, entityId), (Behavior<Object>) around(behavior));
  }

  /** Returns a behavior with its handlers wrapped, if it starts in an entity that needs that. */
  @SuppressWarnings("unchecked") // the copy takes the same commands
  public static <M> Behavior<M> around(Behavior<M> behavior) {
    return Behaviors.setup(context -> {
      if (!RUNNING.isBound() || !context.getSelf().equals(RUNNING.get().self)) {
        return behavior;
      }
      return (Behavior<M>) InnerBehavior.changed((Behavior<Object>) behavior, RUNNING.get());
    });
  }

  private static final class Running extends BehaviorInterceptor<Object, Object>
      implements InnerBehavior.Changes {
    private final OnceHost host;
    private final String entityId;
    private @Nullable Object self;
    private @Nullable SequenceNumbers numbers;
    private boolean isFound;

    /** True if the last search has thrown. A supervisor that keeps the entity alive repeats it. */
    private boolean hasSearchFailed;

    /** The reason to stop the entity, whatever its supervisors would do. */
    private @Nullable IllegalStateException refusal;

    /** The reason why the entity runs as it is, and takes no command with a key. */
    private @Nullable String whyPlain;

    private Running(OnceHost host, String entityId) {
      super(Object.class);
      this.host = host;
      this.entityId = entityId;
    }

    @Override
    public Behavior<Object> search(Supplier<Behavior<Object>> search) {
      hasSearchFailed = false;
      try {
        return search.get();
      } catch (Throwable thrown) { // Scala code throws checked exceptions, too
        hasSearchFailed = true;
        throw thrown;
      }
    }

    @Override
    public Behavior<Object> persistent(Behavior<Object> found) {
      if (WrappedHandlers.isWrapped(found)) {
        return found;
      }
      CommandTraces traces = new CommandTraces();
      Behavior<Object> wrapped = WrappedHandlers.wrap(found, it -> wrapperFor(it, traces));
      return whyPlain == null ? traces.around(wrapped) : found;
    }

    @Override
    public BehaviorInterceptor<Object, Object> interceptor(
        BehaviorInterceptor<Object, Object> found) {
      return new OpeningInterceptor(found, host);
    }

    /** Such a behavior will do if {@link #around} has found the persistent one, or still may. */
    @Override
    public Behavior<Object> other(Behavior<Object> started, String why) {
      if (isFound || hasSearchFailed || !Behavior.isAlive(started)) {
        return started;
      }
      refuse(why);
      return refusal == null ? started : Behaviors.stopped();
    }

    /** A behavior that starts again has lost the commands in its stashes. */
    private CommandWrapper wrapperFor(Found found, CommandTraces traces) {
      boolean isRestart = isFound;
      isFound = true;
      host.type().unfitness(found, entityId).ifPresent(this::refuse);
      if (refusal != null) {
        throw refusal;
      } else if (isRestart) {
        host.tickets().restarted(entityId);
      }
      host.tickets().wake(entityId);
      return new CommandWrapper(
          host,
          entityId,
          traces,
          Objects.requireNonNull(numbers),
          new StashedTimers(host.type().stashCapacityOf(found)));
    }

    private void refuse(String why) {
      String message =
          "an entity of type %s cannot have DurableEffects, as %s"
              .formatted(Printable.of(host.type().name()), why);
      host.tickets().failAll(entityId, message);
      if (host.type().runsWithoutRows(entityId, why)) {
        whyPlain = message;
      } else {
        refusal = new IllegalStateException(message);
      }
    }

    @Override
    public Behavior<Object> aroundStart(
        TypedActorContext<Object> context, PreStartTarget<Object> target) {
      self = context.asJava().getSelf();
      numbers = new SequenceNumbers(context);
      return run(() -> target.start(context));
    }

    @Override
    public Behavior<Object> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
      if (whyPlain != null && message instanceof KeyedEnvelope keyed) {
        if (keyed.take()) {
          keyed.fail(whyPlain);
        }
        return Behaviors.same();
      }
      return run(() -> target.apply(context, message));
    }

    @Override
    public Behavior<Object> aroundSignal(
        TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
      return run(() -> target.apply(context, signal));
    }

    private Behavior<Object> run(Supplier<Behavior<Object>> step) {
      Behavior<Object> next = ScopedValue.where(RUNNING, this).call(step::get);
      if (refusal != null) {
        throw refusal;
      }
      return next;
    }
  }
}
