package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/**
 * The function and the policy that the application has given for a kind of call.
 *
 * @param <Q> the request
 * @param <R> the result
 */
public record ServedCall<Q, R>(
    DurableCall<Q, R> call, DurableCall.Function<Q, R> function, CallPolicy policy) {

  public ServedCall {
    Objects.requireNonNull(call, "call");
    Objects.requireNonNull(function, "function");
    Objects.requireNonNull(policy, "policy");
  }

  /** Runs users' code. */
  CompletionStage<R> begin(Object request, String key) throws Exception {
    return Objects.requireNonNull(
        function.call(call.requestClass().cast(request), key),
        "the function has returned null in place of a CompletionStage");
  }
}
