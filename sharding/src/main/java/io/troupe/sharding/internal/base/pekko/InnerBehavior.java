package io.troupe.sharding.internal.base.pekko;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.SuperviseBehavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.BehaviorImpl;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Finds the persistent behavior inside another before it recovers, and puts a copy in its place.
 * The {@code setup}s around it run as they would in Pekko.
 */
public final class InnerBehavior {
  private static final int MAX_SETUPS = 100;

  /** Changes the parts of an entity's behavior, each time that they start. */
  public interface Changes {
    /** Runs a search, which throws if a {@code setup} of the application does. */
    Behavior<Object> search(Supplier<Behavior<Object>> search);

    /** Returns what runs in place of the persistent behavior. */
    Behavior<Object> persistent(Behavior<Object> found);

    /** Does the same for an interceptor that passes each message on at once, or never. */
    BehaviorInterceptor<Object, Object> interceptor(BehaviorInterceptor<Object, Object> found);

    /**
     * Does the same for a started behavior in which the search has ended.
     *
     * @param why says what hides the persistent behavior, and the fix
     */
    Behavior<Object> other(Behavior<Object> started, String why);
  }

  private InnerBehavior() {}

  /**
   * Returns what {@code replace} makes of the persistent behavior, without the supervisors and
   * interceptors around it; empty if there is no persistent behavior.
   */
  static Optional<Behavior<Object>> alone(
      Behavior<?> outer,
      TypedActorContext<Object> context,
      Function<Object, Behavior<Object>> replace) {
    Behavior<Object> inner = afterSetups(outer.unsafeCast(), context);
    if (isPersistent(inner)) {
      return Optional.of(replace.apply(inner));
    }
    return InterceptedBehavior.of(inner)
        .flatMap(layer -> alone(layer.nested(), context, replace))
        .or(() ->
            StartedBehavior.in(inner).map(it -> it.replacedBy(replace.apply(it.persistent()))));
  }

  /** Returns a behavior with the same supervisors and interceptors, and with changes. */
  public static Behavior<Object> changed(Behavior<Object> outer, Changes changes) {
    return Behaviors.setup(
        context -> changes.search(() -> change(afterSetups(outer, context), context, changes)));
  }

  private static Behavior<Object> change(
      Behavior<Object> inner, TypedActorContext<Object> context, Changes changes) {
    if (isPersistent(inner)) {
      return changes.persistent(inner);
    }
    InterceptedBehavior layer = InterceptedBehavior.of(inner).orElse(null);
    if (layer != null) {
      return changeLayer(layer, context, changes);
    }
    StartedBehavior started = StartedBehavior.in(inner).orElse(null);
    if (started != null && !started.hasLayers()) {
      return started.replacedBy(changes.persistent(started.persistent()));
    }
    return changes.other(
        Behavior.start(inner, context),
        StartedBehavior.isStarted(inner)
            ? "its behavior was started before Troupe got it: in place of start(behavior, context),"
                + " return the behavior itself"
            : "it does not begin as an EventSourcedBehavior or DurableStateBehavior: return one at"
                + " once, as in Behaviors.setup(context -> new Account(id)), and let commands wait"
                + " with Effect().stash()");
  }

  private static Behavior<Object> changeLayer(
      InterceptedBehavior layer, TypedActorContext<Object> context, Changes changes) {
    BehaviorInterceptor<Object, Object> interceptor = layer.interceptors().apply();
    Behavior<Object> nested = changed(layer.nested(), changes);
    if (interceptor.interceptMessageClass() == null) { // it is for signals only
      return Behaviors.intercept(() -> interceptor, nested);
    } else if (InterceptedBehavior.keepsNoMessage(interceptor)) {
      return Behaviors.intercept(() -> changes.interceptor(interceptor), nested);
    }
    return InterceptedBehavior.supervisedLike(interceptor, nested)
        .orElseGet(() ->
            changes.other(
                Behavior.start(Behaviors.intercept(() -> interceptor, layer.nested()), context),
                ("its interceptor %s would not see commands with a key, outbox messages and timers."
                        + " If it need not, write Behaviors.intercept(interceptor,"
                        + " DurableEffects.around(behavior)); else move its work into the command"
                        + " handler")
                    .formatted(interceptor.getClass().getName())));
  }

  private static Behavior<Object> afterSetups(
      Behavior<Object> outer, TypedActorContext<Object> context) {
    Behavior<Object> inner = outer;
    for (int setups = 0; setups < MAX_SETUPS && !isPersistent(inner); setups++) {
      if (inner instanceof SuperviseBehavior<Object> supervised) {
        inner = supervised.wrapped();
      } else if (inner instanceof BehaviorImpl.DeferredBehavior<Object> deferred
          && InterceptedBehavior.of(deferred).isEmpty()) {
        inner = deferred.apply(context);
      } else {
        break;
      }
    }
    return inner;
  }

  private static boolean isPersistent(Behavior<?> behavior) {
    return EventSourcedHandlers.fits(behavior) || DurableStateHandlers.fits(behavior);
  }
}
