package io.troupe.projection.internal.pekko;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The actor of an {@code ActorHandler}, which all attempts of a running projection share. Pekko
 * Projections 1.0.0 would start the actor with a method that only Pekko 1.0 has. Thread-safe.
 */
final class HandlerActor {
  private static final AtomicLong ACTORS = new AtomicLong();

  private final ActorSystem<?> system;
  private @Nullable Life life;
  private @Nullable ActorRef<Object> actor;
  private boolean isStopped;

  HandlerActor(ActorSystem<?> system) {
    this.system = system;
  }

  /** Starts the actor unless it runs, and returns it after its setup. Fails if the setup throws. */
  synchronized CompletionStage<ActorRef<Object>> start(Behavior<Object> behavior) {
    if (isStopped) {
      return CompletableFuture.failedStage(new IllegalStateException("the projection has stopped"));
    } else if (life == null || life.hasEnded) {
      stopActor();
      Life next = new Life();
      actor =
          system.systemActorOf(
              Behaviors.supervise(Behaviors.intercept(() -> next, behavior))
                  .onFailure(SupervisorStrategy.restart()),
              "troupe-projection-handler-" + ACTORS.incrementAndGet(),
              Props.empty());
      life = next;
    }
    return life.started;
  }

  /** Stops the actor, and lets no other start. */
  synchronized void stop() {
    isStopped = true;
    stopActor();
  }

  private void stopActor() {
    if (actor != null) {
      system.classicSystem().stop(Adapter.toClassic(actor));
      actor = null;
    }
  }

  /** Notes the start and the end of one actor, and runs its behavior as {@link UsersCode}. */
  private static final class Life extends BehaviorInterceptor<Object, Object> {
    private final CompletableFuture<ActorRef<Object>> started = new CompletableFuture<>();
    private volatile boolean hasEnded;

    private Life() {
      super(Object.class);
    }

    @Override
    public Behavior<Object> aroundStart(
        TypedActorContext<Object> context, PreStartTarget<Object> target) {
      try {
        Behavior<Object> first = UsersCode.call(() -> target.start(context));
        hasEnded = !Behavior.isAlive(first);
        started.complete(context.asJava().getSelf());
        return first;
      } catch (Throwable failure) {
        hasEnded = true;
        started.completeExceptionally(failure);
        throw failure;
      }
    }

    @Override
    public Behavior<Object> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
      return UsersCode.call(() -> target.apply(context, message));
    }

    @Override
    public Behavior<Object> aroundSignal(
        TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
      if (signal instanceof PostStop) {
        hasEnded = true;
      }
      return UsersCode.call(() -> target.apply(context, signal));
    }
  }
}
