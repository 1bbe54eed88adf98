package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.DurableCall;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The commands that one type of entity gets for the outcomes of one kind of call. Both methods run
 * users' code, and throw what that throws.
 *
 * @param <Q> the request
 * @param <R> the result
 * @param <M> the entity's commands
 */
public record CallOutcomes<Q, R, M>(
    DurableCall<Q, R> call,
    BiFunction<? super Q, ? super R, ? extends M> onResult,
    BiFunction<? super Q, DurableCall.Failure, ? extends M> onFailure) {

  @SuppressWarnings("NullAway") // the result of a Void call is null
  public M ofResult(Object request, @Nullable Object result) {
    R typed =
        call.resultClass() == Void.class
            ? null
            : call.resultClass().cast(Objects.requireNonNull(result, "the result is null"));
    return checked(onResult.apply(call.requestClass().cast(request), typed));
  }

  public M ofFailure(Object request, DurableCall.Failure failure) {
    return checked(onFailure.apply(call.requestClass().cast(request), failure));
  }

  private M checked(M command) {
    return Objects.requireNonNull(command, "a function of onResult has returned null");
  }
}
