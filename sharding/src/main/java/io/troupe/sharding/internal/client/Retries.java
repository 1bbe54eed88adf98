package io.troupe.sharding.internal.client;

import io.troupe.actors.Outcome;
import io.troupe.actors.Outcome.Reason;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContext;

/**
 * Repeats requests to one shard until they have an outcome, for {@code hold-timeout} at most.
 * Thread-safe.
 */
final class Retries {
  /** The pause during a failover. */
  private static final Duration SHORT_PAUSE = Duration.ofMillis(20);

  /** The pause during a longer outage, when many requests may wait. */
  private static final Duration LONG_PAUSE = Duration.ofMillis(200);

  private static final long FAILOVER_NANOS = Duration.ofSeconds(2).toNanos();

  private final int shard;
  private final Duration holdTimeout;
  private final LongSupplier clock;
  private final Scheduler scheduler;
  private final ExecutionContext executor;

  /**
   * @param executor runs the repetitions; the application must not be able to block it
   */
  Retries(
      int shard,
      Duration holdTimeout,
      LongSupplier clock,
      Scheduler scheduler,
      ExecutionContext executor) {
    this.shard = shard;
    this.holdTimeout = holdTimeout;
    this.clock = clock;
    this.scheduler = scheduler;
    this.executor = executor;
  }

  /**
   * Returns the reply to a request. Fails with {@link JournalException.Unavailable} if there is
   * none in time, and at once if there never can be one.
   */
  CompletionStage<Reply> untilAnswered(Supplier<CompletionStage<Outcome<Reply>>> request) {
    Held held = new Held(request);
    held.run();
    return held.result;
  }

  /** All attempts complete the same future: a chain of them would overflow the stack. */
  private final class Held implements Runnable {
    private final CompletableFuture<Reply> result = new CompletableFuture<>();
    private final long startedNanos = clock.getAsLong();
    private final Supplier<CompletionStage<Outcome<Reply>>> request;

    private Held(Supplier<CompletionStage<Outcome<Reply>>> request) {
      this.request = request;
    }

    @Override
    public void run() {
      request
          .get()
          .thenAccept(this::onOutcome)
          .exceptionally(
              failure -> {
                result.completeExceptionally(failure);
                return null;
              });
    }

    private void onOutcome(Outcome<Reply> outcome) {
      if (outcome instanceof Outcome.Committed<Reply> committed) {
        Refused refused = committed.reply().getRefused();
        if (refused.getReason() == Refused.Reason.RESTORING) {
          repeat(refused.getMessage());
        } else {
          result.complete(committed.reply());
        }
      } else if (outcome instanceof Outcome.Unknown<Reply> unknown) {
        repeat(unknown.message());
      } else if (outcome instanceof Outcome.Rejected<Reply> rejected) {
        if (rejected.reason() == Reason.TOO_LARGE || rejected.reason() == Reason.DESTROYED) {
          fail("cannot answer this request: " + rejected.message());
        } else {
          repeat(rejected.message());
        }
      }
    }

    private void repeat(String why) {
      long waitedNanos = clock.getAsLong() - startedNanos;
      if (waitedNanos > holdTimeout.toNanos()) {
        fail(
            String.format(
                "did not answer within troupe.sharding.hold-timeout (%d s): %s",
                holdTimeout.toSeconds(), why));
      } else {
        scheduler.scheduleOnce(
            waitedNanos < FAILOVER_NANOS ? SHORT_PAUSE : LONG_PAUSE, this, executor);
      }
    }

    private void fail(String why) {
      result.completeExceptionally(new JournalException.Unavailable("shard " + shard + " " + why));
    }
  }
}
