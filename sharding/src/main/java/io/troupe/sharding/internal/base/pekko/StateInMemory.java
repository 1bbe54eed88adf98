package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.LocalActorRef;
import org.apache.pekko.actor.LocalRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the state of a running {@code EventSourcedBehavior}. Every actor answers {@code
 * Identify} on its own thread, between two messages, and without its behavior; the receiver of that
 * answer reads the state there. Pekko's own {@code GetState} would fail other behaviors, and one
 * that is stashed last keeps a passivating entity from stopping.
 */
public final class StateInMemory {
  private static final String INTERNAL = "org.apache.pekko.persistence.typed.internal.";
  private static final String VISIBLE = "visibleState";

  /** A state, and the number of the last event in it. */
  public record Found(@Nullable Object state, long sequenceNr) {}

  private StateInMemory() {}

  /**
   * Returns a view of an actor's state; empty if the actor has ended, is recovering, or has another
   * behavior. Does not complete while the actor takes no messages.
   *
   * @param view runs on the actor's thread, so that the state does not change meanwhile
   */
  public static <T> CompletionStage<Optional<T>> read(
      ActorSystem<?> system, ActorPath path, Function<Found, T> view) {
    ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
    if (!(classic.provider().resolveActorRef(path) instanceof LocalActorRef actor)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    CompletableFuture<Object> answer = new CompletableFuture<>();
    // Before the message is sent, so that it runs on the thread that answers.
    CompletionStage<Optional<T>> result =
        answer.thenApply(it ->
            it instanceof ActorIdentity identity && identity.getActorRef().isPresent()
                ? stateOf(actor).map(view)
                : Optional.empty());
    actor.tell(
        new Identify(0), new Receiver((InternalActorRef) classic.provider().ignoreRef(), answer));
    return result;
  }

  private static Optional<Found> stateOf(LocalActorRef actor) {
    if (!(actor.underlying().actor() instanceof ActorAdapter<?> typed)) {
      return Optional.empty();
    }
    Object behavior = typed.currentBehavior();
    while (behavior instanceof InterceptorImpl<?, ?> interceptor) {
      behavior = interceptor.nestedBehavior();
    }
    return behavior.getClass().getName().startsWith(INTERNAL + "Running$")
        ? Optional.of(stateIn(behavior))
        : Optional.empty();
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() throws ReflectiveOperationException {
    for (String phase : List.of("HandlingCommands", "PersistingEvents", "StoringSnapshot")) {
      Field field =
          stateField(
              Class.forName(
                  INTERNAL + "Running$" + phase, false, StateInMemory.class.getClassLoader()));
      PekkoFeature.expect(
          !phase.equals("PersistingEvents") || field.getName().endsWith(VISIBLE),
          "the state before a write is not found");
      PekkoFeature.expect(
          field.getType().getMethod("state").getReturnType() == Object.class
              && field.getType().getMethod("seqNr").getReturnType() == long.class,
          "RunningState has other types");
    }
  }

  /** During a write, the behavior has two states. The visible one is without the new events. */
  private static Field stateField(Class<?> behavior) throws NoSuchFieldException {
    Field found =
        Stream.of(behavior.getDeclaredFields())
            .filter(it -> it.getType().getName().equals(INTERNAL + "Running$RunningState"))
            .max(Comparator.comparing(it -> it.getName().endsWith(VISIBLE)))
            .orElseThrow(() -> new NoSuchFieldException("the state of " + behavior.getName()));
    found.setAccessible(true);
    return found;
  }

  private static Found stateIn(Object behavior) {
    try {
      Field field = stateField(behavior.getClass());
      Object running = field.get(behavior);
      return new Found(
          field.getType().getMethod("state").invoke(running),
          (Long) field.getType().getMethod("seqNr").invoke(running));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "this version of Pekko does not show the state of a running entity: use a supported one",
          e);
    }
  }

  /** Takes the answer on the thread of its sender. */
  private static final class Receiver extends ForwardingRef implements LocalRef {
    private final InternalActorRef nobody;
    private final CompletableFuture<Object> answer;

    private Receiver(InternalActorRef nobody, CompletableFuture<Object> answer) {
      this.nobody = nobody;
      this.answer = answer;
    }

    @Override
    InternalActorRef target() {
      return nobody;
    }

    @Override
    public void $bang(Object message, @Nullable ActorRef sender) {
      answer.complete(message);
    }
  }
}
