package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.actor.typed.internal.adapter.ActorContextAdapter;
import org.apache.pekko.persistence.typed.internal.Running.WithSeqNrAccessible;
import org.apache.pekko.persistence.typed.state.internal.Running.WithRevisionAccessible;
import org.jspecify.annotations.Nullable;

/**
 * Lets a reply that is made before its write see the {@code lastSequenceNumber} after that write.
 * Pekko asks the actor's present behavior for that number, so another behavior stands in for it
 * while the reply is made. Belongs to the actor.
 */
public final class SequenceNumbers {
  private static final Field BEHAVIOR = behaviorField();

  private final ActorContextAdapter<?> context;

  public SequenceNumbers(TypedActorContext<?> context) {
    this.context = (ActorContextAdapter<?>) context;
  }

  private static Field behaviorField() {
    Field field =
        Stream.of(ActorAdapter.class.getDeclaredFields())
            .filter(it -> it.getType() == Behavior.class && it.getName().endsWith("behavior"))
            .findAny()
            .orElseThrow(() -> new NoSuchFieldError("ActorAdapter.behavior"));
    field.setAccessible(true);
    return field;
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() {
    PekkoFeature.expect(
        !Modifier.isFinal(BEHAVIOR.getModifiers()), "the behavior of an actor cannot be set");
  }

  /**
   * Returns a function that runs as if more events or states were stored. Call this from a command
   * handler. Where Pekko knows no number, the function stays as it is.
   */
  public Function<@Nullable Object, @Nullable Object> after(
      int stored, Function<@Nullable Object, @Nullable Object> function) {
    Object inner = context.currentBehavior();
    while (inner instanceof InterceptorImpl<?, ?> interceptor) {
      inner = interceptor.nestedBehavior();
    }
    return switch (inner) {
      case WithSeqNrAccessible events -> at(events.currentSequenceNumber() + stored, function);
      case WithRevisionAccessible state -> at(state.currentRevision() + stored, function);
      case null, default -> function;
    };
  }

  private Function<@Nullable Object, @Nullable Object> at(
      long number, Function<@Nullable Object, @Nullable Object> function) {
    return state -> {
      Behavior<?> present = context.currentBehavior();
      setBehavior(new AtNumber(number));
      try {
        return function.apply(state);
      } finally {
        setBehavior(present);
      }
    };
  }

  private void setBehavior(Behavior<?> behavior) {
    try {
      BEHAVIOR.set(((ActorCell) context.classicActorContext()).actor(), behavior);
    } catch (IllegalAccessException e) {
      throw new AssertionError("a field of Pekko cannot be set, although it is accessible", e);
    }
  }

  private static final class AtNumber extends Behavior<Object>
      implements WithSeqNrAccessible, WithRevisionAccessible {
    /** Pekko reads the tag of a behavior only to give it a message, and this one gets none. */
    private static final int NO_TAG = 0;

    private final long number;

    private AtNumber(long number) {
      super(NO_TAG);
      this.number = number;
    }

    @Override
    public long currentSequenceNumber() {
      return number;
    }

    @Override
    public long currentRevision() {
      return number;
    }
  }
}
