package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.AskFailure;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.entity.once.CallOutcomes;
import io.troupe.sharding.internal.entity.once.WriteOutbox;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Takes a stored call through its function, and makes a {@link CallResult} of the answer. */
final class CallSteps implements CallAttempt.Steps {
  private static final int MAX_CAUSES = 20;
  static final String UNREADABLE = "its request cannot be read: ";

  private final Delivery call;
  private final CallPolicy policy;
  private final @Nullable ServedCall<?, ?> served;
  private final @Nullable CallOutcomes<?, ?, ?> outcomes;
  private final PayloadCodec codec;
  private final LongSupplier timeOfDay;

  private final BooleanSupplier hasLease;
  private final CallStages.Hold hold;
  private final FirstStackTraces traces;
  private @Nullable Object request;

  /**
   * @param served empty if the call is given up
   * @param outcomes empty if the entity awaits none
   */
  CallSteps(
      Delivery call,
      CallPolicy policy,
      Optional<ServedCall<?, ?>> served,
      Optional<CallOutcomes<?, ?, ?>> outcomes,
      PayloadCodec codec,
      LongSupplier timeOfDay,
      BooleanSupplier hasLease,
      CallStages.Hold hold,
      FirstStackTraces traces) {
    this.traces = traces;
    this.hold = hold;
    this.hasLease = hasLease;
    this.call = call;
    this.policy = policy;
    this.served = served.orElse(null);
    this.outcomes = outcomes.orElse(null);
    this.codec = codec;
    this.timeOfDay = timeOfDay;
  }

  /** Returns the message of the failure of a call that is given up. */
  static String whyGivenUp(Delivery call, CallPolicy policy) {
    String limit =
        CallTimes.hasNoAttemptLeft(call, policy, 0)
            ? "it has had all its attempts"
            : "its time is over";
    String why = CallRows.isGivenUp(call) ? call.getCall().getGivenUp() : limit;
    return "the call is given up, and may have taken effect: "
        + why
        + (call.getFailures() == 0 ? "" : ". Its last failure: " + call.getLastFailure());
  }

  /**
   * Returns a retry after the pause of a timer, for a failure that the other system has no part in.
   */
  static CallResult.Retry retrySoon(Delivery call, String why, boolean isUnusable, long nowMillis) {
    long pause = ShardDeliveries.PAUSES.pause(call.getFailures()).toMillis();
    return new CallResult.Retry(cut(why), nowMillis + pause, CallResult.Pause.OF_TIMER, isUnusable);
  }

  @Override
  public void begin(CompletableFuture<@Nullable Object> answer) {
    try {
      Object read = codec.deserialize(call.getCommand());
      // A wrong class must show before the other system does any work.
      request = outcomes == null ? read : outcomes.call().requestClass().cast(read);
      if (served == null) {
        throw new DurableCall.FinalFailure(AskFailure.Effect.UNKNOWN, whyGivenUp(call, policy));
      } else if (!hasLease.getAsBoolean()) { // the node may have been frozen since the turn began
        answer.complete(new CallResult.NotBegun());
        return;
      }
      CompletionStage<?> begun = null;
      try {
        begun = served.begin(read, call);
        forward(begun, hold, answer);
      } finally {
        hold.take(begun);
      }
    } catch (Throwable thrown) { // whatever users' code throws costs only this attempt
      answer.completeExceptionally(new CompletionException("", thrown));
    }
  }

  /** Is static, so that a stage that never completes keeps nothing of the call. */
  private static void forward(
      CompletionStage<?> stage, CallStages.Hold hold, CompletableFuture<@Nullable Object> answer) {
    stage.whenCompleteAsync( // a stage of Scala would else go on in the common pool
        (result, failure) -> {
          hold.stageCompleted();
          if (failure == null) {
            answer.complete(result);
          } else {
            answer.completeExceptionally(new CompletionException("", failure));
          }
        },
        Runnable::run);
  }

  @Override
  public CallResult finish(CompletableFuture<@Nullable Object> answer) {
    Object result;
    try {
      result = answer.join();
    } catch (RuntimeException failed) {
      return ofFailure(unwrapped(failed));
    }
    return result instanceof CallResult.NotBegun notBegun ? notBegun : outcomeOf(result, null);
  }

  @Override
  public void cancel() {
    hold.release();
  }

  private CallResult ofFailure(Throwable cause) {
    long now = timeOfDay.getAsLong();
    if (request == null) {
      return retrySoon(call, UNREADABLE + logged(cause), false, now);
    }
    return switch (cause) {
      case DurableCall.FinalFailure last -> {
        String message = String.valueOf(last.getMessage());
        String key = call.getCall().getKey();
        CallResult whole = outcomeOf(null, new DurableCall.Failure(last.effect(), message, key));
        yield whole instanceof CallResult.Retry && message.length() > RowLimits.MAX_REASON_CHARS
            ? outcomeOf(null, new DurableCall.Failure(last.effect(), cut(message), key))
            : whole;
      }
      case DurableCall.RetryAfter named -> {
        long next = CallTimes.afterNamedPause(call, policy, named.pause(), now);
        yield new CallResult.Retry(cut(textOf(cause)), next, CallResult.Pause.NAMED, false);
      }
      default -> retryByPolicy(call, policy, logged(cause), now);
    };
  }

  static CallResult.Retry retryByPolicy(
      Delivery call, CallPolicy policy, String why, long nowMillis) {
    return new CallResult.Retry(
        cut(why),
        CallTimes.afterFailure(call, policy, nowMillis),
        CallResult.Pause.OF_POLICY,
        false);
  }

  private CallResult outcomeOf(@Nullable Object result, DurableCall.@Nullable Failure failure) {
    if (outcomes == null) {
      return new CallResult.Ended(Optional.ofNullable(failure).map(it -> cut(it.message())));
    }
    Object read = Objects.requireNonNull(request);
    try {
      Object command =
          failure == null ? outcomes.ofResult(read, result) : outcomes.ofFailure(read, failure);
      return new CallResult.Outcome(
          WriteOutbox.serialize(command, "command", "an outcome", codec::serialize),
          failure != null);
    } catch (Throwable thrown) {
      return retrySoon(
          call,
          "its %s has come, but onResult makes no command of it: %s"
              .formatted(failure == null ? "result" : "failure", logged(thrown)),
          true,
          timeOfDay.getAsLong());
    }
  }

  /** Returns the text of a failure. An outage of the other system needs no stack trace. */
  private String logged(Throwable thrown) {
    if (!(thrown instanceof IOException
        || thrown instanceof TimeoutException
        || thrown instanceof CancellationException)) {
      traces.log(call.getCall().getKind(), thrown);
    }
    return textOf(thrown);
  }

  private static Throwable unwrapped(Throwable failure) {
    Throwable cause = failure.getCause();
    boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
    return wraps && cause != null ? unwrapped(cause) : failure;
  }

  /** Names the root cause too, and leaves room for it. */
  private static String textOf(Throwable thrown) {
    try {
      Throwable root = thrown;
      for (int i = 0; i < MAX_CAUSES && root.getCause() != null; i++) {
        root = root.getCause();
      }
      String text = thrown.toString();
      return cut(text).contains(cut(root.toString()))
          ? text
          : text.substring(0, Math.min(text.length(), RowLimits.MAX_REASON_CHARS / 2))
              + "; caused by "
              + root;
    } catch (Throwable alsoThrown) {
      return thrown.getClass().getName();
    }
  }

  private static String cut(String why) {
    return why.substring(0, Math.min(why.length(), RowLimits.MAX_REASON_CHARS));
  }
}
