package io.troupe.sharding.internal.base.pekko;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import scala.Function1;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/**
 * The effect that a command handler has returned, taken apart. Effects are internal to Pekko, and
 * event sourced behaviors and durable states each have classes of their own for them.
 */
public final class CommandEffect {
  private static final String PEKKO = "org.apache.pekko.persistence.typed.";

  /** The work of an effect, apart from its side effects. */
  public enum Kind {
    PERSIST,
    DELETE,
    NONE,
    STASH,
    UNHANDLED
  }

  /** Pekko's classes for the effects of one kind of behavior. */
  interface Classes {
    /** Returns the effect below all side effects, which it adds in the order in which they run. */
    Object takeApart(Object effect, List<Object> sideEffects);

    /** Returns the kind of an effect without side effects; empty for one that is not known. */
    Optional<Kind> kindOf(Object effect);

    /** Returns the events, or the one state, that an effect without side effects persists. */
    List<?> persisted(Object effect);

    /** Returns the function that a side effect calls with the state, if it is such a one. */
    Optional<Object> functionOf(Object sideEffect);

    Object sideEffect(Function1<Object, BoxedUnit> function);

    Object compose(Object effect, Seq<Object> sideEffects);

    Object none();
  }

  /** The fields of a closure of Pekko that sends a reply. */
  private record ReplyFields(Field replyTo, Field function) {}

  private static final ClassValue<Optional<ReplyFields>> REPLY_FIELDS =
      new ClassValue<>() {
        @Override
        protected Optional<ReplyFields> computeValue(Class<?> closure) {
          return replyFieldsOf(closure);
        }
      };

  private final Classes classes;
  private final List<Object> sideEffects = new ArrayList<>(2);
  private final Kind kind;
  private Object core;

  /**
   * @throws IllegalStateException if the effect is of a kind that Troupe does not know
   */
  CommandEffect(Classes classes, Object effect) {
    this.classes = classes;
    this.core = classes.takeApart(effect, sideEffects);
    this.kind =
        classes
            .kindOf(core)
            .orElseThrow(() ->
                new IllegalStateException(
                    "a type with DurableEffects cannot use the effect "
                        + core.getClass().getName()));
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the events, or the one state, that it persists. */
  public List<?> persisted() {
    return classes.persisted(core);
  }

  /**
   * Finds the first {@code reply} or {@code thenReply} for an asker, and puts a task in its place.
   *
   * @return the function that makes the reply of the state; empty if there is no such reply
   */
  public Optional<Function<@Nullable Object, @Nullable Object>> takeReply(
      org.apache.pekko.actor.ActorRef asker, Runnable instead) {
    for (int i = 0; i < sideEffects.size(); i++) {
      Object closure = classes.functionOf(sideEffects.get(i)).orElse(null);
      ReplyFields fields =
          closure == null ? null : REPLY_FIELDS.get(closure.getClass()).orElse(null);
      if (closure != null
          && fields != null
          && read(fields.replyTo(), closure) instanceof ActorRef<?> replyTo
          && replyTo.path().equals(asker.path())) {
        sideEffects.set(
            i,
            classes.sideEffect(state -> {
              instead.run();
              return BoxedUnit.UNIT;
            }));
        Object function = Objects.requireNonNull(read(fields.function(), closure));
        return Optional.of(state -> apply(function, state));
      }
    }
    return Optional.empty();
  }

  /** Turns a stash into an effect that only runs the side effects. */
  public void leaveUnstashed() {
    core = classes.none();
  }

  void replaceCore(Object other) {
    core = other;
  }

  /** Returns the effect for Pekko, with all changes. */
  Object toPekko() {
    return sideEffects.isEmpty()
        ? core
        : classes.compose(core, CollectionConverters.asScala(sideEffects).toList());
  }

  /** Pekko keeps the receiver and the function of a reply only in a closure of its own. */
  private static Optional<ReplyFields> replyFieldsOf(Class<?> closure) {
    if (!closure.getName().startsWith(PEKKO)) {
      return Optional.empty();
    }
    Field replyTo = null;
    Field function = null;
    for (Field field : closure.getDeclaredFields()) {
      if (field.getType() == ActorRef.class) {
        replyTo = field;
      } else if (field.getType() == Function1.class
          || field.getType() == org.apache.pekko.japi.function.Function.class) {
        function = field;
      }
    }
    return replyTo != null
            && function != null
            && replyTo.trySetAccessible()
            && function.trySetAccessible()
        ? Optional.of(new ReplyFields(replyTo, function))
        : Optional.empty();
  }

  private static @Nullable Object read(Field field, Object closure) {
    try {
      return field.get(closure);
    } catch (IllegalAccessException e) {
      throw new AssertionError("a field of Pekko cannot be read, although it is accessible", e);
    }
  }

  /** Throws what the user's function throws, also a checked exception, as Pekko does. */
  @SuppressWarnings({"unchecked", "NullAway"}) // a state may be null
  private static <E extends Exception> @Nullable Object apply(
      Object function, @Nullable Object state) throws E {
    try {
      return function instanceof Function1<?, ?> scala
          ? ((Function1<Object, Object>) scala).apply(state)
          : ((org.apache.pekko.japi.function.Function<Object, Object>) function).apply(state);
    } catch (Exception thrown) {
      throw (E) thrown;
    }
  }
}
