package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.RecoveryPermitter;
import org.apache.pekko.persistence.typed.internal.BehaviorSetup;
import org.apache.pekko.persistence.typed.internal.EventSourcedBehaviorImpl;
import org.apache.pekko.persistence.typed.state.internal.DurableStateBehaviorImpl;
import scala.Function0;

/**
 * A persistent behavior that the application has just started itself, with {@code
 * EventSourcedBehavior.start(behavior, context)}. It has only asked for a permit to recover, so
 * another behavior can still take its place.
 *
 * @param persistent as it was before the start
 * @param hasLayers whether supervisors or interceptors of the application were started with it
 */
record StartedBehavior(Behavior<Object> persistent, int stashCapacity, boolean hasLayers) {
  /** Pekko starts a persistent behavior as a supervisor, and an interceptor with its settings. */
  private static final int OWN_LAYERS = 2;

  /**
   * Throws if this version of Pekko does not fit. Only an actor can start a behavior, so the other
   * steps are tried on each entity, which is refused if {@link #in} finds nothing.
   */
  static void check() {
    for (Class<?> setup :
        List.of(
            BehaviorSetup.class,
            org.apache.pekko.persistence.typed.state.internal.BehaviorSetup.class)) {
      PekkoFeature.expect(
          Stream.of(setup.getDeclaredFields()).anyMatch(it -> it.getType() == Function0.class),
          setup.getName() + " has no function that leads to its behavior");
    }
  }

  static boolean isStarted(Behavior<?> behavior) {
    return behavior instanceof InterceptorImpl;
  }

  static Optional<StartedBehavior> in(Behavior<?> outer) {
    Object innermost = null;
    int layers = 0;
    for (Object each = outer;
        each instanceof InterceptorImpl<?, ?> layer;
        each = layer.nestedBehavior()) {
      innermost = layer.interceptor();
      layers++;
    }
    return innermost == null ? Optional.empty() : of(innermost, layers > OWN_LAYERS);
  }

  private static Optional<StartedBehavior> of(Object interceptor, boolean hasLayers) {
    return CapturedValues.of(interceptor, BehaviorSetup.class)
        .flatMap(
            it -> of(it, EventSourcedBehaviorImpl.class, it.settings().stashCapacity(), hasLayers))
        .or(() ->
            CapturedValues.of(
                    interceptor,
                    org.apache.pekko.persistence.typed.state.internal.BehaviorSetup.class)
                .flatMap(it ->
                    of(
                        it,
                        DurableStateBehaviorImpl.class,
                        it.settings().stashCapacity(),
                        hasLayers)));
  }

  /** The function that makes the logger is the only way back from the settings to the behavior. */
  private static Optional<StartedBehavior> of(
      Object setup, Class<?> type, int stashCapacity, boolean hasLayers) {
    return CapturedValues.of(setup, Function0.class)
        .flatMap(loggers -> CapturedValues.of(loggers, type))
        .map(it -> new StartedBehavior(((Behavior<?>) it).unsafeCast(), stashCapacity, hasLayers));
  }

  /**
   * Returns a behavior that waits for the permit, gives it back, and becomes {@code next}. Pekko
   * would lose a permit for ever if an actor stopped after asking for two.
   */
  Behavior<Object> replacedBy(Behavior<Object> next) {
    return Behaviors.withStash(
        Integer.MAX_VALUE, // the signal to stop needs room also behind stashCapacity commands
        stash ->
            Behaviors.receive(
                (context, message) -> onMessage(context, message, stash, next),
                (context, signal) -> {
                  if (signal instanceof PostStop || signal instanceof PreRestart) {
                    return Behaviors.unhandled();
                  }
                  stash.stash(signal);
                  return Behaviors.same();
                }));
  }

  private Behavior<Object> onMessage(
      ActorContext<Object> context,
      Object message,
      StashBuffer<Object> stash,
      Behavior<Object> next) {
    ActorRef self = Adapter.toClassic(context.getSelf());
    if (message instanceof RecoveryPermitter.RecoveryPermitGranted$) {
      Persistence.get(context.getSystem())
          .recoveryPermitter()
          .tell(RecoveryPermitter.ReturnRecoveryPermit$.MODULE$, self);
      return stash.unstashAll(next);
    } else if (stash.size() < stashCapacity) {
      stash.stash(message);
    } else {
      context
          .getSystem()
          .classicSystem()
          .eventStream()
          .publish(Dropped.apply(message, "Stash buffer is full", self));
    }
    return Behaviors.same();
  }
}
