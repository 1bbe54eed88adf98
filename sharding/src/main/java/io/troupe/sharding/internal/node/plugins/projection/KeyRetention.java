package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells up to which time the receipts of events' keys may expire: the time of the oldest event that
 * waits for any projection. A key's text does not say whose it is. The receipt of an event that may
 * come again was made after that time, and ends a whole {@code key-retention} later, which covers
 * any difference between clocks. An old answer only keeps receipts for longer. Thread-safe.
 */
final class KeyRetention {
  private static final Logger LOG = LoggerFactory.getLogger(KeyRetention.class);

  /** All shards of this node share an answer for so long. */
  private static final Duration SHARED_FOR = Duration.ofSeconds(30);

  /** Other receipts wait no longer for the projections. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  /** Nobody has asked for so long: no receipt is held here any more. */
  private static final Duration HOLDER_COUNTS_FOR = Duration.ofMinutes(30);

  /**
   * @param askedMillis when the question began
   * @param holder has not passed an event of {@code passedMillis}
   */
  private record Answer(long askedMillis, long passedMillis, Optional<KnownWorker> holder) {}

  private final Positions positions;
  private final FirstWaiting waiting;
  private final NodeRun run;
  private volatile Answer last = new Answer(0, 0, Optional.empty());
  private CompletableFuture<?> question = CompletableFuture.completedFuture(false);
  private long askedMillis;

  KeyRetention(Positions positions, FirstWaiting waiting) {
    this.positions = positions;
    this.waiting = waiting;
    this.run = positions.states().run();
  }

  /** Returns a time of day before which all projections have passed all events. */
  CompletionStage<Long> passedMillis() {
    return positions.steps().atMost(MAX_WAIT, ask()).thenApply(_ -> last.passedMillis());
  }

  /** Returns the worker that has long held receipts, if there is one. */
  List<KnownWorker> holders() {
    Answer answer = last;
    return answer.passedMillis() < answer.askedMillis() - KnownWorker.LONG_LAG.toMillis()
            && run.currentMillis() - answer.askedMillis() < HOLDER_COUNTS_FOR.toMillis()
        ? answer.holder().stream().toList()
        : List.of();
  }

  private synchronized CompletionStage<?> ask() {
    long now = run.currentMillis();
    if (question.isDone() && Math.abs(now - askedMillis) >= SHARED_FOR.toMillis()) {
      askedMillis = now;
      question =
          positions
              .states()
              .access()
              .open()
              .thenCompose(shards ->
                  KnownWorker.all(positions)
                      .thenCompose(all -> oldest(shards, all.iterator(), now)))
              .whenComplete(this::note)
              .toCompletableFuture();
    }
    return question;
  }

  private void note(@Nullable Answer answer, @Nullable Throwable failure) {
    if (answer != null) {
      last = answer;
    } else {
      LOG.debug("the keys of events expire later", failure);
    }
  }

  private CompletionStage<Answer> oldest(Shards shards, Iterator<KnownWorker> left, long now) {
    Answer[] oldest = {new Answer(now, now, Optional.empty())};
    return positions
        .steps()
        .repeat(() -> {
          if (!left.hasNext()) {
            return CompletableFuture.completedStage(false);
          }
          KnownWorker worker = left.next();
          return passedMillisOf(shards, worker.position())
              .thenApply(millis -> {
                if (millis < oldest[0].passedMillis()) {
                  oldest[0] = new Answer(now, millis, Optional.of(worker));
                }
                return true;
              });
        })
        .thenApply(_ -> oldest[0]);
  }

  /** Without a known query, the only sign of a lag is that the worker does not run. */
  private CompletionStage<Long> passedMillisOf(Shards shards, Position position) {
    if (position.hasFeed()) {
      return waiting.in(shards, position).thenApply(Backlog::oldestMillis).exceptionally(_ -> 0L);
    }
    boolean runs = position.getOwner() != 0 && position.getFailure().isEmpty();
    return CompletableFuture.completedStage(
        position.getUsesEventKeys() && !runs ? 0 : Long.MAX_VALUE);
  }
}
