package io.troupe.sharding.spi;

import io.troupe.sharding.internal.base.pekko.StateInMemory;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.entity.Regions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Looks into the entities that run on this node. It starts none, and keeps none from being idle.
 */
public final class RunningEntities {
  /** Turns a state into what is shown of it. Runs on the entity's thread, between two messages. */
  public interface StateView<T> {
    /** Returns the view of the state after the event with a sequence number. */
    T of(@Nullable Object state, long sequenceNr);
  }

  private RunningEntities() {}

  /**
   * Returns a view of an entity's present state; empty unless the entity runs on this node, is an
   * {@code EventSourcedBehavior}, and has recovered. The request waits in the entity's mailbox: the
   * caller must limit its wait, and a full mailbox may block the call.
   */
  public static <T> CompletionStage<Optional<T>> state(
      ActorSystem<?> system, String type, String entityId, StateView<T> view) {
    StoreContract.RUNNING_STATES.require(system.classicSystem());
    return Regions.ifStarted(system)
        .flatMap(regions -> regions.pathOf(type, entityId))
        .map(path -> StateInMemory.read(system, path, it -> view.of(it.state(), it.sequenceNr())))
        .orElse(CompletableFuture.completedStage(Optional.empty()));
  }
}
