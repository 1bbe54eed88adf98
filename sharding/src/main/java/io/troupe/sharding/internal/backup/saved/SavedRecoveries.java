package io.troupe.sharding.internal.backup.saved;

import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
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
  /** Says why an entity has no recovered state. */
  public static final String NO_BEHAVIOR =
      "this node has started no typed entities of its type: ask a node that has. Classic actors,"
          + " and entities with another persistence id than TYPE|ID, have no recovered state";

  private static final ExtensionId<SavedRecoveries> ID =
      new ExtensionId<>() {
        @Override
        public SavedRecoveries createExtension(ActorSystem<?> system) {
          return new SavedRecoveries(system);
        }
      };

  /** An entity, and the actor that recovers it. */
  record Running(
      SavedEntity entity, CompletableFuture<ActorRef> actor, CompletableFuture<Boolean> ended) {}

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
   * Begins a recovery, as {@link TrialRecovery#run} does. The plugins find an entity by its id, so
   * a recovery waits for another one of the same id. Callers bound their open recoveries.
   */
  public CompletableFuture<Recovered> recover(SavedEntity entity, Supplier<Behavior<?>> behavior) {
    return recover(entity, behavior, TrialRecovery.UNWATCHED);
  }

  /** Does the same, and shows each event to a watch. */
  @SuppressWarnings("unchecked") // the behavior gets no command
  public CompletableFuture<Recovered> recover(
      SavedEntity entity, Supplier<Behavior<?>> behavior, TrialRecovery.EventWatch watch) {
    Running recovery = new Running(entity, new CompletableFuture<>(), new CompletableFuture<>());
    Running other = running.putIfAbsent(entity.id(), recovery);
    if (other != null) {
      return other.ended().thenCompose(ended -> recover(entity, behavior, watch));
    }
    Behavior<Object> noted =
        Behaviors.setup(context -> {
          recovery.actor().complete(Adapter.toClassic(context.getSelf()));
          return (Behavior<Object>) behavior.get();
        });
    try {
      return TrialRecovery.run(system, entity.id(), () -> noted, stores, watch)
          .whenComplete((recovered, failure) -> end(recovery));
    } catch (RuntimeException e) {
      end(recovery);
      throw e;
    }
  }

  private void end(Running recovery) {
    running.remove(recovery.entity().id());
    recovery.ended().complete(true);
  }

  Running of(String id) {
    return Optional.ofNullable(running.get(id))
        .orElseThrow(() -> new IllegalStateException("its recovery has ended"));
  }
}
