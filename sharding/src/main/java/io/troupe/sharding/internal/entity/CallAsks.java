package io.troupe.sharding.internal.entity;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.entity.once.AskKeys;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;

/** Makes the functions of calls that ask another entity. */
public final class CallAsks {
  private CallAsks() {}

  /**
   * Returns a function that asks an entity.
   *
   * @param receiver finds the entity for a request and the call's key
   */
  public static <Q, R, M> DurableCall.Function<Q, R> function(
      BiFunction<Q, String, EntityRef<M>> receiver,
      BiFunction<? super Q, ActorRef<R>, ? extends M> command,
      CallPolicy policy) {
    Objects.requireNonNull(command, "command");
    return (request, key) ->
        finalIfRepeatIsUseless(
            receiver
                .apply(request, key)
                .<R>ask(replyTo -> command.apply(request, replyTo), policy.timeout()));
  }

  private static <R> CompletionStage<R> finalIfRepeatIsUseless(CompletionStage<R> ask) {
    CompletableFuture<R> reply = new CompletableFuture<>();
    ask.whenCompleteAsync( // the stage of an ask would else go on in the common pool
        (result, failure) -> {
          if (failure == null) {
            reply.complete(result);
            return;
          }
          AskFailure meaning = AskFailure.of(failure);
          reply.completeExceptionally(
              meaning.repeat() == AskFailure.Repeat.NEVER
                  ? new DurableCall.FinalFailure(
                      meaning.effect(), String.valueOf(Stages.causeOf(failure).getMessage()))
                  : failure);
        },
        Runnable::run);
    return reply;
  }

  /**
   * Checks that the receiver of an ask with a key remembers the key in each attempt.
   *
   * @throws IllegalArgumentException if it may not
   */
  public static void requireKeyToLast(
      DurableCall<?, ?> call, CallPolicy policy, Duration keyRetention) {
    if (policy.timeout().compareTo(AskKeys.MAX_TIMEOUT) > 0) {
      throw new IllegalArgumentException(
          "%s asks with a key, and has a timeout of %s: give at most %s"
              .formatted(call, policy.timeout(), AskKeys.MAX_TIMEOUT));
    }
    Duration longest = keyRetention.minus(policy.timeout());
    if (policy.giveUpAfter().filter(time -> time.compareTo(longest) <= 0).isEmpty()) {
      throw new IllegalArgumentException(
          ("%s could be repeated after its key has expired, and would then count twice: let its"
                  + " policy give up after at most %s, which is"
                  + " troupe.sharding.entities.key-retention less the timeout")
              .formatted(call, longest));
    }
  }
}
