package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.sharding.internal.base.pekko.FailedRecovery.Position;
import io.troupe.sharding.internal.base.pekko.FailedRecovery.Step;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.UnstashException;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.typed.state.internal.BehaviorSetup;
import org.apache.pekko.persistence.typed.state.internal.InternalProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Sees how one recovery of a typed persistent behavior ends. The behavior's own supervisor swallows
 * the exception if it restarts, so this interceptor is put inside that supervisor. It changes no
 * message or exception, and Pekko removes it when the recovery has ended.
 */
final class TypedRecovery extends BehaviorInterceptor<Object, Object> {

  private static final String PERSISTENCE = "org.apache.pekko.persistence.typed.";

  /** The field with an actor's present behavior. Null, and nothing is watched, unless all fits. */
  private static volatile @Nullable Field present;

  /** Pekko's own interceptor, which has the behavior's settings. */
  private final Object inner;

  private final RecoveryListener listener;
  private boolean hasRecovered;

  private TypedRecovery(Object inner, RecoveryListener listener) {
    super(Object.class);
    this.inner = inner;
    this.listener = listener;
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() {
    List<Field> fields =
        Stream.of(ActorAdapter.class.getDeclaredFields())
            .filter(it -> it.getType() == Behavior.class && !Modifier.isFinal(it.getModifiers()))
            .toList();
    PekkoFeature.expect(
        fields.size() == 1 && fields.get(0).trySetAccessible(),
        "an actor does not show its behavior");
    present = fields.get(0);
  }

  /**
   * Watches the recovery that an actor is about to begin, and removes its {@link StaleAnswers}.
   * Call it between two of its messages.
   */
  static void watch(ActorAdapter<?> actor, RecoveryListener listener) {
    Field field = present;
    try {
      if (field != null) {
        field.set(actor, watched(actor.currentBehavior().unsafeCast(), listener));
      } else {
        listener.unwatched();
      }
    } catch (IllegalAccessException e) {
      throw new AssertionError(
          "a field of Pekko cannot be set, although it was made accessible", e);
    }
  }

  @SuppressWarnings("unchecked") // each message is passed on as it is
  private static Behavior<Object> watched(Behavior<Object> behavior, RecoveryListener listener) {
    if (!(behavior instanceof InterceptorImpl)) {
      listener.unwatched();
      return behavior;
    }
    InterceptorImpl<Object, Object> layer = (InterceptorImpl<Object, Object>) behavior;
    if (!layer.interceptor().getClass().getName().startsWith(PERSISTENCE)) {
      return layer.replaceNested(watched(layer.nestedBehavior(), listener));
    }
    StaleAnswers.remove(layer.interceptor());
    return new InterceptorImpl<>(new TypedRecovery(layer.interceptor(), listener), layer);
  }

  /** Pekko drops an interceptor that calls itself the same as one inside it. */
  @Override
  public boolean isSame(BehaviorInterceptor<Object, Object> other) {
    return hasRecovered;
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    Behavior<Object> next;
    try {
      next = target.apply(context, message);
    } catch (Throwable thrown) {
      onThrown(message, thrown);
      throw thrown;
    }
    if (isLast(RecoveryMessages.outOfBatch(message)) && !Behavior.isUnhandled(next)) {
      onRecovered();
    }
    return next;
  }

  private static boolean isLast(Object message) {
    return message instanceof JournalProtocol.RecoverySuccess
        || message instanceof InternalProtocol.GetSuccess;
  }

  private void onRecovered() {
    hasRecovered = true;
    listener.recovered();
  }

  /** With its last message, a recovery also runs the commands that have waited. They may throw. */
  private void onThrown(Object message, Throwable thrown) {
    if (thrown instanceof UnstashException) {
      onRecovered();
    } else if (!hasRecovered) {
      positionOf(message)
          .map(it ->
              new FailedRecovery(persistenceId(), it, FailedRecovery.describe(unwrapped(thrown))))
          .ifPresentOrElse(listener::failed, listener::unwatched);
    }
  }

  private static Optional<Position> positionOf(Object message) {
    return switch (message) {
      case InternalProtocol.GetSuccess<?> read ->
          Optional.of(new Position(Step.STATE, read.result().revision()));
      case InternalProtocol.GetFailure failed -> FailedRecovery.unreadableIn(failed.cause());
      default -> FailedRecovery.positionOf(message);
    };
  }

  private static Throwable unwrapped(Throwable thrown) {
    Throwable cause = thrown.getCause();
    return cause != null && thrown.getClass().getName().startsWith(PERSISTENCE)
        ? unwrapped(cause)
        : thrown;
  }

  private String persistenceId() {
    return CapturedValues.of(inner, org.apache.pekko.persistence.typed.internal.BehaviorSetup.class)
        .map(setup -> setup.persistenceId().id())
        .or(() ->
            CapturedValues.of(inner, BehaviorSetup.class).map(setup -> setup.persistenceId().id()))
        .orElse("");
  }
}
