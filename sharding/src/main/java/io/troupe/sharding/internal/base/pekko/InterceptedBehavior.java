package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.internal.AbstractSupervisor;
import org.apache.pekko.actor.typed.internal.BehaviorImpl;
import org.apache.pekko.actor.typed.internal.LogMessagesInterceptor;
import org.apache.pekko.actor.typed.internal.MonitorInterceptor;
import org.apache.pekko.actor.typed.internal.TransformMessagesInterceptor;
import org.apache.pekko.actor.typed.internal.WithMdcBehaviorInterceptor;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import scala.Function0;
import scala.Function1;

/**
 * A supervisor or an interceptor that has not started, and the behavior inside it. Pekko defers
 * each in a function that holds both.
 */
@SuppressWarnings({"unchecked", "rawtypes"}) // fields do not know their type arguments
record InterceptedBehavior(
    Function0<BehaviorInterceptor<Object, Object>> interceptors, Behavior<Object> nested) {

  /** Scala inlines the function into several classes, so any of Pekko's own counts. */
  static Optional<InterceptedBehavior> of(Behavior<?> deferred) {
    Object factory =
        deferred.getClass().getName().startsWith(BehaviorImpl.class.getName())
            ? CapturedValues.of(deferred, Function1.class).orElse(null)
            : null;
    if (factory == null
        || !factory.getClass().getName().startsWith(Behavior.class.getPackageName())) {
      return Optional.empty();
    }
    Function0 interceptors = CapturedValues.of(factory, Function0.class).orElse(null);
    Behavior nested = CapturedValues.of(factory, Behavior.class).orElse(null);
    return interceptors == null || nested == null
        ? Optional.empty()
        : Optional.of(new InterceptedBehavior(interceptors, nested));
  }

  /** Returns whether an interceptor is known to pass each message on at once, or never. */
  static boolean keepsNoMessage(Object interceptor) {
    return interceptor instanceof WithMdcBehaviorInterceptor
        || interceptor instanceof LogMessagesInterceptor
        || interceptor instanceof MonitorInterceptor
        || interceptor instanceof TransformMessagesInterceptor;
  }

  /**
   * Returns a behavior under a copy of a supervisor; empty for any other interceptor. The
   * supervisor itself would restart with the behavior for which it was made.
   */
  static Optional<Behavior<Object>> supervisedLike(Object interceptor, Behavior<Object> behavior) {
    if (!(interceptor instanceof AbstractSupervisor)) {
      return Optional.empty();
    }
    Class<Throwable> failures =
        CapturedValues.of(interceptor, Class.class)
            .filter(Throwable.class::isAssignableFrom)
            .orElse(null);
    return failures == null
        ? Optional.empty()
        : CapturedValues.of(interceptor, SupervisorStrategy.class)
            .map(strategy -> Behaviors.supervise(behavior).onFailure(failures, strategy));
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() {
    Behavior<Object> inner = Behaviors.ignore();
    Behavior<Object> supervised =
        Behaviors.supervise(inner)
            .onFailure(IllegalStateException.class, SupervisorStrategy.restart())
            .wrapped();
    PekkoFeature.expect(
        of(supervised)
            .filter(it -> it.nested().equals(inner))
            .flatMap(it -> supervisedLike(it.interceptors().apply(), inner))
            .isPresent(),
        "a supervisor does not show its behavior and strategy");
    PekkoFeature.expect(
        of(Behaviors.logMessages(inner)).filter(it -> it.nested().equals(inner)).isPresent(),
        "an interceptor does not show its behavior");
  }
}
