package io.troupe.sharding.internal.cluster.health;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContextExecutor;

/** Waits for stages for a limited time, on the node's own clock. Thread-safe. */
record Timeouts(Scheduler scheduler, ExecutionContextExecutor executor) {
  /** Completes on the executor when {@code stage} has, in whatever way, or the time is up. */
  CompletableFuture<Void> atMost(Duration limit, CompletionStage<?> stage) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    try {
      Cancellable timer = scheduler.scheduleOnce(limit, () -> ended.complete(false), executor);
      stage.whenComplete(
          (value, failure) -> {
            timer.cancel();
            ended.complete(true);
          });
    } catch (IllegalStateException systemHasEnded) {
      return CompletableFuture.failedFuture(systemHasEnded);
    }
    return ended.thenRunAsync(() -> {}, executor);
  }

  CompletableFuture<Void> after(Duration pause) {
    return atMost(pause, new CompletableFuture<>());
  }
}
