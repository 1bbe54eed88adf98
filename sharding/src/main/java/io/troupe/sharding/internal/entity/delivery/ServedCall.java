package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.internal.entity.once.CallGroups;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import troupe.shaded.protobuf.ByteString;

/**
 * The function and the policy that the application has given for a kind of call.
 *
 * @param function is made for the seed that a command gets if the call asks an entity with its key
 * @param receiver if the function asks an entity: finds its persistence id
 * @param <Q> the request
 * @param <R> the result
 */
public record ServedCall<Q, R>(
    DurableCall<Q, R> call,
    Function<ByteString, DurableCall.Function<Q, R>> function,
    CallPolicy policy,
    Optional<Function<Q, String>> receiver) {

  public ServedCall {
    Objects.requireNonNull(call, "call");
    Objects.requireNonNull(function, "function");
    Objects.requireNonNull(policy, "policy");
  }

  public static <Q, R> ServedCall<Q, R> of(
      DurableCall<Q, R> call, DurableCall.Function<Q, R> function, CallPolicy policy) {
    Objects.requireNonNull(function, "function");
    return new ServedCall<>(call, seed -> function, policy, Optional.empty());
  }

  public static <Q, R> ServedCall<Q, R> ofAsks(
      DurableCall<Q, R> call,
      Function<ByteString, DurableCall.Function<Q, R>> function,
      CallPolicy policy,
      String type,
      Function<Q, String> entityId) {
    return new ServedCall<>(
        call,
        function,
        policy,
        Optional.of(entityId.andThen(id -> CallGroups.ofReceiver(type, id))));
  }

  /** Runs users' code. A request without a receiver fails its attempts, and not its write. */
  Optional<String> groupOf(Object request) {
    return call.requestClass().isInstance(request)
        ? CallGroups.named(call, request).or(() -> receiverOf(request))
        : Optional.empty();
  }

  private Optional<String> receiverOf(Object request) {
    try {
      return receiver.map(it -> it.apply(call.requestClass().cast(request)));
    } catch (Exception none) { // Scala code throws checked exceptions, too
      return Optional.empty();
    }
  }

  /** Runs users' code. */
  CompletionStage<R> begin(Object request, Delivery row) throws Exception {
    return Objects.requireNonNull(
        function
            .apply(Seeds.ofAsk(row))
            .call(call.requestClass().cast(request), row.getCall().getKey()),
        "the function has returned null in place of a CompletionStage");
  }
}
