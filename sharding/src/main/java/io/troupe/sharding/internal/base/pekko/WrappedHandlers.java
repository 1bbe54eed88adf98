package io.troupe.sharding.internal.base.pekko;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import scala.Function2;
import scala.Option;
import scala.Product;

/**
 * Copies a persistent behavior, so that its handlers are called through a {@link Wrapper}. A
 * mailbox cannot tell which command has caused a write, as Pekko unstashes commands without it; the
 * command handler can. The behaviors are case classes that are internal to Pekko.
 */
public final class WrappedHandlers {
  static final int COMMAND_HANDLER = 2;

  /**
   * A behavior as the application has made it.
   *
   * @param plugin the id of its journal or state store; empty for the default one
   * @param stashCapacity empty if the configuration decides
   */
  public record Found(
      boolean isEventSourced,
      String persistenceId,
      String plugin,
      boolean isReplicated,
      OptionalInt stashCapacity) {}

  /** Takes part in each command of one behavior, on the actor's thread. */
  public interface Wrapper {
    /** A message begins. Returns its command; empty if the application must not get one. */
    Optional<Object> open(Object message);

    /** Returns whether the present command has no key, and can have no sends or timers. */
    boolean isPlain();

    /** The command handler has returned. An event sourced behavior applies its events next. */
    void decided(@Nullable Object state, CommandEffect effect);

    /** An event has led to a state, also in a replay. For a durable state, the command has. */
    void applied(@Nullable Object state, Object event);

    /** Returns what the plugin gets for an adapted event or state. */
    Object toPlugin(Object adapted);

    /** Returns what the state store gets in place of a state, to delete the state. */
    Object deletion();

    /** A handler or an adapter has thrown, so that nothing is written. */
    void threw(Throwable thrown);
  }

  /** A command handler that calls a wrapper. */
  abstract static class CommandHandler implements Function2<Object, Object, Object> {
    private final CommandEffect.Classes classes;
    private final Function2<Object, Object, ?> handler;
    private final Wrapper wrapper;

    CommandHandler(
        CommandEffect.Classes classes, Function2<Object, Object, ?> handler, Wrapper wrapper) {
      this.classes = classes;
      this.handler = handler;
      this.wrapper = wrapper;
    }

    @Override
    public final Object apply(Object state, Object message) {
      Object command = wrapper.open(message).orElse(null);
      if (command == null) {
        return classes.none();
      } else if (wrapper.isPlain()) {
        return handler.apply(state, command);
      }
      return reported(
          wrapper,
          () -> {
            CommandEffect effect = new CommandEffect(classes, handler.apply(state, command));
            wrapper.decided(state, effect);
            afterDecision(command, effect);
            return effect.toPekko();
          });
    }

    void afterDecision(Object command, CommandEffect effect) {}
  }

  private WrappedHandlers() {}

  /** Returns whether a persistent behavior is a copy with wrapped handlers. */
  public static boolean isWrapped(Behavior<Object> persistent) {
    return ((Product) persistent).productElement(COMMAND_HANDLER) instanceof CommandHandler;
  }

  /**
   * Returns a copy of a behavior that {@link InnerBehavior} has found, with wrapped handlers.
   *
   * @param wrappers makes the wrapper, or throws if the behavior is unfit
   */
  @SuppressWarnings("unchecked") // a copy takes the same commands
  public static Behavior<Object> wrap(
      Behavior<Object> persistent, Function<Found, Wrapper> wrappers) {
    return (Behavior<Object>)
        (EventSourcedHandlers.fits(persistent)
            ? EventSourcedHandlers.wrap(persistent, wrappers)
            : DurableStateHandlers.wrap(persistent, wrappers));
  }

  /** Checks that the reply of an effect is found, and is the state itself. */
  static void checkReply(CommandEffect.Classes classes, Object effect, ActorRef<Object> replyTo) {
    CommandEffect read = new CommandEffect(classes, effect);
    Optional<Object> reply =
        read.takeReply(Adapter.toClassic(replyTo), () -> {}).map(it -> it.apply("state"));
    if (!reply.equals(Optional.of("state"))
        || new CommandEffect(classes, read.toPekko()).kind() != CommandEffect.Kind.NONE) {
      throw new IllegalStateException("the reply in an effect of thenReply is not found");
    }
  }

  static <T> T reported(Wrapper wrapper, Supplier<T> usersCode) {
    try {
      return usersCode.get();
    } catch (Throwable thrown) { // Scala code throws checked exceptions, too
      wrapper.threw(thrown);
      throw thrown;
    }
  }

  /** Returns a behavior's own capacity. Not every version of Pekko has that field. */
  static OptionalInt stashCapacityOf(Object persistent) {
    Product fields = (Product) persistent;
    for (int i = 0; i < fields.productArity(); i++) {
      if (fields.productElementName(i).equals("customStashCapacity")
          && fields.productElement(i) instanceof Option<?> capacity
          && capacity.isDefined()) {
        return OptionalInt.of((Integer) capacity.get());
      }
    }
    return OptionalInt.empty();
  }

  /** Copies a case class, with other handlers from {@link #COMMAND_HANDLER} on. */
  static Object copy(Product behavior, Object... handlers) {
    Object[] fields = new Object[behavior.productArity()];
    Arrays.setAll(fields, behavior::productElement);
    System.arraycopy(handlers, 0, fields, COMMAND_HANDLER, handlers.length);
    try {
      for (Constructor<?> constructor : behavior.getClass().getConstructors()) {
        if (constructor.getParameterCount() == fields.length) {
          return constructor.newInstance(fields);
        }
      }
      throw new NoSuchMethodException("a constructor with all fields");
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(behavior.getClass().getName() + " cannot be copied", e);
    }
  }
}
