package io.troupe.sharding.internal.shard.client;

import io.troupe.actors.Outcome;
import io.troupe.actors.Outcome.Reason;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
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
    Staged staged = new Staged(this, request);
    staged.run();
    return staged.result;
  }

  /** A request with all its attempts. It ends with one call of onReply or onFailure. */
  abstract static class Held implements Runnable, Consumer<Outcome<Reply>> {
    private final Retries retries;
    private final long startedNanos;

    Held(Retries retries) {
      this.retries = retries;
      this.startedNanos = retries.clock.getAsLong();
    }

    /** Makes an attempt, whose outcome goes to {@link #accept}. */
    @Override
    public abstract void run();

    abstract void onReply(Reply reply);

    abstract void onFailure(Throwable failure);

    @Override
    public final void accept(Outcome<Reply> outcome) {
      switch (outcome) {
        case Outcome.Committed<Reply>(Reply reply, _) -> {
          if (reply.hasRefused() && reply.getRefused().getReason() == Refused.Reason.RESTORING) {
            repeat(reply.getRefused().getMessage());
          } else {
            onReply(reply);
          }
        }
        case Outcome.Unknown<Reply>(String message) -> repeat(message);
        case Outcome.Rejected<Reply>(Reason reason, String message)
            when reason == Reason.TOO_LARGE || reason == Reason.DESTROYED ->
            fail("cannot answer this request: " + message);
        case Outcome.Rejected<Reply>(_, String message) -> repeat(message);
      }
    }

    /** Makes another attempt after a pause, or fails if the time is over. */
    final void repeat(String why) {
      long waitedNanos = retries.clock.getAsLong() - startedNanos;
      if (waitedNanos > retries.holdTimeout.toNanos()) {
        fail(
            String.format(
                "did not answer within troupe.sharding.hold-timeout (%d s): %s",
                retries.holdTimeout.toSeconds(), why));
        return;
      }
      try {
        retries.scheduler.scheduleOnce(
            waitedNanos < FAILOVER_NANOS ? SHORT_PAUSE : LONG_PAUSE, this, retries.executor);
      } catch (IllegalStateException terminated) {
        onFailure(terminated);
      }
    }

    private void fail(String why) {
      onFailure(new JournalException.Unavailable("shard " + retries.shard + " " + why));
    }
  }

  /** All attempts complete the same future: a chain of them would overflow the stack. */
  private static final class Staged extends Held {
    private final CompletableFuture<Reply> result = new CompletableFuture<>();
    private final Supplier<CompletionStage<Outcome<Reply>>> request;

    private Staged(Retries retries, Supplier<CompletionStage<Outcome<Reply>>> request) {
      super(retries);
      this.request = request;
    }

    @Override
    public void run() {
      request
          .get()
          .whenComplete((outcome, failure) -> {
            if (failure == null) {
              accept(outcome);
            } else {
              onFailure(failure);
            }
          });
    }

    @Override
    void onReply(Reply reply) {
      result.complete(reply);
    }

    @Override
    void onFailure(Throwable failure) {
      result.completeExceptionally(failure);
    }
  }
}
