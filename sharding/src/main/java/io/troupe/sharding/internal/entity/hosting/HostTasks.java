package io.troupe.sharding.internal.entity.hosting;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Runs the later steps of a host's parts inside its actor. None runs once the host leaves. */
interface HostTasks {
  /** The pause before a request to the shard is repeated. */
  Duration RETRY = Duration.ofMillis(20);

  /** Runs {@code next} with the result of a request, which is empty if that failed. */
  <T> void whenDone(CompletionStage<T> request, Consumer<Optional<T>> next);

  /** Runs a task after {@link #RETRY}, also while a test has stopped the application's timers. */
  void retry(Runnable task);

  /** Runs a task after a delay, in place of one with an equal key that still waits. */
  void schedule(Object key, Duration delay, Runnable task);
}
