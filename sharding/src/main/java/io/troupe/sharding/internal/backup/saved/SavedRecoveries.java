package io.troupe.sharding.internal.backup.saved;

import io.troupe.sharding.internal.pekko.TrialRecovery;
import io.troupe.sharding.internal.pekko.TrialRecovery.Recovered;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Recovers entities of a backup with the application's behaviors, adapters and serializers. It
 * needs no store, and does not touch the one of its node. Thread-safe.
 */
public final class SavedRecoveries implements Extension {
  private static final ExtensionId<SavedRecoveries> ID =
      new ExtensionId<>() {
        @Override
        public SavedRecoveries createExtension(ActorSystem<?> system) {
          return new SavedRecoveries(system);
        }
      };

  /** An entity, and the actor that recovers it. */
  record Running(SavedEntity entity, CompletableFuture<ActorRef> actor) {}

  private final ActorSystem<?> system;
  private final TrialRecovery.Stores stores;
  private final Map<String, Running> running = new ConcurrentHashMap<>();

  private SavedRecoveries(ActorSystem<?> system) {
    this.system = system;
    this.stores = new SavedStores(system.classicSystem());
  }

  public static SavedRecoveries get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /**
   * Begins a recovery, as {@link TrialRecovery#run} does.
   *
   * @throws IllegalStateException if that id is being recovered from a backup already
   */
  public CompletableFuture<Recovered> recover(SavedEntity entity, Supplier<Behavior<?>> behavior) {
    return recover(entity, behavior, TrialRecovery.UNWATCHED);
  }

  /** Does the same, and shows each event to a watch. */
  @SuppressWarnings("unchecked") // the behavior gets no command
  public CompletableFuture<Recovered> recover(
      SavedEntity entity, Supplier<Behavior<?>> behavior, TrialRecovery.EventWatch watch) {
    Running recovery = new Running(entity, new CompletableFuture<>());
    if (running.putIfAbsent(entity.id(), recovery) != null) {
      throw new IllegalStateException("it is being recovered from a backup already: try again");
    }
    Behavior<Object> noted =
        Behaviors.setup(
            context -> {
              recovery.actor().complete(Adapter.toClassic(context.getSelf()));
              return (Behavior<Object>) behavior.get();
            });
    try {
      return TrialRecovery.run(system, entity.id(), () -> noted, stores, watch)
          .whenComplete((recovered, failure) -> running.remove(entity.id()));
    } catch (RuntimeException e) {
      running.remove(entity.id());
      throw e;
    }
  }

  Running of(String id) {
    return Optional.ofNullable(running.get(id))
        .orElseThrow(() -> new IllegalStateException("its recovery has ended"));
  }
}
