package io.troupe.sharding.internal.pekko;

import java.lang.reflect.Field;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SuperviseBehavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.BehaviorImpl;
import scala.Function1;

/**
 * Finds the persistent behavior inside another, without starting it. A supervisor or interceptor
 * would start it, so these are left out: Pekko defers each in a function that holds what it wraps.
 */
final class InnerBehavior {
  private static final int MAX_LAYERS = 100;

  private InnerBehavior() {}

  /** Runs the {@code setup}s around a persistent behavior, and returns that if there is one. */
  @SuppressWarnings("unchecked") // no command reaches any of them
  static Optional<Behavior<?>> of(Behavior<?> outer, TypedActorContext<Object> context) {
    Behavior<?> inner = outer;
    for (int layer = 0; layer < MAX_LAYERS; layer++) {
      if (EventSourcedHandlers.fits(inner) || DurableStateHandlers.fits(inner)) {
        return Optional.of(inner);
      } else if (inner instanceof SuperviseBehavior<?> supervised) {
        inner = supervised.wrapped();
      } else if (inner instanceof BehaviorImpl.DeferredBehavior<?> deferred) {
        inner =
            intercepted(deferred)
                .orElseGet(() -> ((BehaviorImpl.DeferredBehavior<Object>) deferred).apply(context));
      } else {
        break;
      }
    }
    return Optional.empty();
  }

  /** Scala inlines the function into several classes, so any of Pekko's own counts. */
  private static Optional<Behavior<?>> intercepted(Behavior<?> deferred) {
    return Optional.of(deferred)
        .filter(it -> it.getClass().getName().startsWith(BehaviorImpl.class.getName()))
        .flatMap(it -> fieldOf(it, Function1.class))
        .filter(factory -> factory.getClass().getName().startsWith(Behavior.class.getPackageName()))
        .flatMap(factory -> fieldOf(factory, Behavior.class))
        .map(it -> (Behavior<?>) it);
  }

  private static Optional<Object> fieldOf(Object owner, Class<?> type) {
    try {
      for (Field field : owner.getClass().getDeclaredFields()) {
        if (field.getType() == type && field.trySetAccessible()) {
          return Optional.ofNullable(field.get(owner));
        }
      }
      return Optional.empty();
    } catch (IllegalAccessException e) {
      throw new AssertionError(
          "a field of Pekko cannot be read, although it was made accessible", e);
    }
  }
}
