package io.troupe.sharding.spi;

import io.troupe.sharding.internal.backup.mend.EntityHistory;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Job;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Recovers separate instances of entities with the application's present code, which neither starts
 * nor disturbs the entities. Results come within ten seconds, on internal threads. Thread-safe.
 */
public final class RecoveredStates {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** A recovery counts until it has ended, also if its event handler blocks beyond the limit. */
  private static final int MAX_OPEN = 8;

  /**
   * A state, or the reason why there is none.
   *
   * @param number its sequence number or revision
   */
  public record State(@Nullable Object value, long number, Optional<String> problem) {
    private static State missing(String why) {
      return new State(null, 0, Optional.of(why));
    }
  }

  private final ActorSystem<?> system;
  private final Semaphore open = new Semaphore(MAX_OPEN);

  public RecoveredStates(ActorSystem<?> system) {
    this.system = system;
  }

  public CompletionStage<State> present(String persistenceId) {
    return recover(persistenceId, EntityHistory::present);
  }

  /** Returns the state to which an event was applied. Events count from 1. */
  public CompletionStage<State> before(String persistenceId, long event) {
    return recover(persistenceId, it -> it.before(event));
  }

  /** Returns the state that an event has made, also if a repair has taken that event back. */
  public CompletionStage<State> after(String persistenceId, long event) {
    return recover(persistenceId, it -> it.after(event));
  }

  private CompletionStage<State> recover(
      String id, Function<EntityHistory, CompletionStage<Recovered>> which) {
    if (!open.tryAcquire()) {
      return CompletableFuture.completedStage(
          State.missing("this node is recovering too many other states: ask again"));
    }
    CompletableFuture<State> state =
        StoreNode.get(system)
            .shards()
            .open()
            .thenCompose(shards ->
                EntityHistory.recover(system, shards.of(id), id, LIMIT.plusSeconds(1), which))
            .handle((it, failure) -> {
              open.release();
              return failure == null
                  ? new State(it.state(), it.number(), Optional.empty())
                  : State.missing(Job.reasonOf(failure));
            })
            .toCompletableFuture();
    State late =
        State.missing(
            "it has not recovered within %d s: see `troupe status`, or choose an event nearer to a snapshot"
                .formatted(LIMIT.toSeconds()));
    return Steps.of(system).atMost(LIMIT, state).thenApply(waited -> state.getNow(late));
  }
}
