package io.troupe.sharding.internal.entity.daemon;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.entity.daemon.Predecessors.Fate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a worker on this node, from the wait for its predecessor until its shard knows that it
 * has ended. The worker may start when a read shows this node alone in the {@link RunnerList}. A
 * node enters itself before that read, so of two nodes at least one sees the other.
 *
 * <p>The steps follow each other, on any threads.
 */
final class Turn {
  private static final Logger LOG = LoggerFactory.getLogger(Turn.class);
  private static final Backoff PAUSES = new Backoff(Duration.ofMillis(25), Duration.ofSeconds(1));

  /** A shorter wait is that of a hand-over, and no problem. */
  private static final Duration USUAL_WAIT = Duration.ofSeconds(5);

  private final RunnerList runners;
  private final Predecessors predecessors;
  private final LongSupplier clock;
  private final Runner self;
  private final long sinceNanos;
  private final CompletableFuture<Done> granted = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final Map<Runner, Long> removedSinceNanos = new HashMap<>();
  private long pauses;
  private boolean mayBeListed;
  private volatile @Nullable NodeId awaited;

  Turn(RunnerList runners, Predecessors predecessors, LongSupplier clock) {
    this.runners = runners;
    this.predecessors = predecessors;
    this.clock = clock;
    this.self = predecessors.self();
    this.sinceNanos = clock.getAsLong();
  }

  /** Completes when the worker may start. */
  CompletionStage<Done> granted() {
    return granted;
  }

  /** Completes when the worker has ended, and its shard does not list this node. */
  CompletionStage<Void> released() {
    return released;
  }

  /** Returns the node for which the worker has waited unusually long. */
  Optional<NodeId> awaited() {
    return Optional.ofNullable(awaited)
        .filter(node -> clock.getAsLong() - sinceNanos > USUAL_WAIT.toNanos());
  }

  /** The worker has stopped, or has given up waiting. What it has begun ends within a time. */
  void end(Duration rest) {
    if (rest.isZero()) {
      ended.complete(null);
    } else {
      runners.shard().schedule(rest, () -> ended.complete(null));
    }
  }

  /** Call it once, when this node's previous turn of the worker is released. */
  void begin() {
    if (ended.isDone()) {
      awaited = null;
      release();
    } else {
      runners.read().thenCompose(this::onRead).whenComplete(this::onStep);
    }
  }

  /** Returns whether the list has changed, or needs no change. */
  private CompletionStage<Boolean> onRead(List<Runner> listed) {
    removedSinceNanos.keySet().retainAll(listed);
    Optional<Runner> other = listed.stream().filter(runner -> !runner.equals(self)).findFirst();
    awaited = other.map(Runner::node).orElse(null);
    if (other.isPresent()) {
      return predecessors.fateOf(other.get()).thenCompose(fate -> removeIfEnded(other.get(), fate));
    }
    mayBeListed = true;
    if (listed.isEmpty()) {
      return runners.add(self).thenApply(added -> true);
    }
    granted.complete(Done.getInstance());
    return CompletableFuture.completedStage(true);
  }

  private CompletionStage<Boolean> removeIfEnded(Runner other, Fate fate) {
    long now = clock.getAsLong();
    if (fate == Fate.MAY_RUN) {
      removedSinceNanos.remove(other);
    } else if (fate == Fate.ENDED
        || now - removedSinceNanos.computeIfAbsent(other, first -> now)
            >= predecessors.marginNanos()) {
      return runners.remove(other).thenApply(removed -> true);
    }
    return CompletableFuture.completedStage(false);
  }

  private void onStep(@Nullable Boolean hasAdvanced, @Nullable Throwable failure) {
    if (granted.isDone()) {
      ended.minimalCompletionStage().thenRun(this::release);
    } else if (Boolean.TRUE.equals(hasAdvanced)) {
      begin();
    } else {
      later(this::begin, failure);
    }
  }

  /** Tries for as long as this node runs, as the successor waits for nothing else. */
  private void release() {
    if (!mayBeListed) {
      released.complete(null);
      return;
    }
    runners
        .remove(self)
        .whenComplete((removed, failure) -> {
          if (failure == null) {
            released.complete(null);
          } else {
            later(this::release, failure);
          }
        });
  }

  private void later(Runnable step, @Nullable Throwable failure) {
    if (failure != null) {
      LOG.debug("the shard of worker {} has not answered", runners.worker(), failure);
    }
    runners.shard().schedule(PAUSES.pause(pauses++), step);
  }
}
