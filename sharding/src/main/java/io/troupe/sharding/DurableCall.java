package io.troupe.sharding;

import io.troupe.sharding.spi.DeliveryFilter;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * A kind of call to another system, such as charging a card. An entity makes a call with {@link
 * Outbox#call}, each node says with {@link ReplicatedSharding#serve} how the call is carried out,
 * and {@link DurableEffects#onResult} gives the entity the outcome.
 *
 * <pre>{@code
 * static final DurableCall<Charge, Receipt> CHARGE =
 *     DurableCall.of("charge", Charge.class, Receipt.class);
 * }</pre>
 *
 * <p>A call is stored if, and only if, its event is stored. Its function runs at least once, unless
 * the call is cancelled or given up before, and always with the same key. The entity gets exactly
 * one outcome, as a command that counts once. Calls have no order. Immutable.
 *
 * @param <Q> the request, which needs a Pekko serializer
 * @param <R> the result, which is never stored
 */
public final class DurableCall<Q, R> {
  /**
   * Carries out one attempt of a call. It runs on a thread of its own, and may block: at the {@link
   * CallPolicy#timeout(Duration) timeout} or when the call is cancelled, that thread is
   * interrupted. The stage is cancelled when its call ends, or when the next attempt returns
   * another stage or throws, unless another call holds it. So attempts and calls may share a stage.
   * Any failure but a {@link FinalFailure} leads to another attempt.
   *
   * @param <Q> the request
   * @param <R> the result
   */
  @FunctionalInterface
  public interface Function<Q, R> {
    /**
     * Begins an attempt. Attempts of one call may overlap, and one may follow a success.
     *
     * @param key a UUID, the same in each attempt of this call. Give it to the other system, for
     *     example as the {@code Idempotency-Key} of an HTTP request
     */
    CompletionStage<R> call(Q request, String key) throws Exception;
  }

  /**
   * The outcome of a call that has no result.
   *
   * @param effect whether the other system has done the work. Only a {@link FinalFailure} can tell:
   *     for a call that was given up it is always {@code UNKNOWN}
   * @param key the one that each attempt has had, by which the other system may know the call
   */
  public record Failure(AskFailure.Effect effect, String message, String key) {
    public Failure {
      Objects.requireNonNull(effect, "effect");
      Objects.requireNonNull(message, "message");
      Objects.requireNonNull(key, "key");
    }
  }

  /** Ends a call without another attempt. A {@link Function} throws it, or fails with it. */
  public static final class FinalFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final AskFailure.Effect effect;

    /** Says that the other system has not done the work, in this attempt or in an earlier one. */
    public FinalFailure(String message) {
      this(AskFailure.Effect.NO, message);
    }

    /** Says what is known of the work, in all attempts together. */
    public FinalFailure(AskFailure.Effect effect, String message) {
      super(Objects.requireNonNull(message, "message"));
      this.effect = Objects.requireNonNull(effect, "effect");
    }

    public AskFailure.Effect effect() {
      return effect;
    }
  }

  /**
   * Fails an attempt, and names the pause before the next one, as HTTP's {@code Retry-After} does.
   * A {@link Function} throws it, or fails with it.
   */
  public static final class RetryAfter extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Duration pause;

    /**
     * Names the pause.
     *
     * @param pause counts only if it is longer than the policy's pause. It may exceed the policy's
     *     longest, but does not put off giving up
     */
    public RetryAfter(Duration pause, String message) {
      super(message);
      this.pause = Objects.requireNonNull(pause, "pause");
    }

    public Duration pause() {
      return pause;
    }
  }

  private final String name;
  private final Class<Q> requestClass;
  private final Class<R> resultClass;
  private final java.util.function.@Nullable Function<? super Q, String> grouping;

  private DurableCall(
      String name,
      Class<Q> requestClass,
      Class<R> resultClass,
      java.util.function.@Nullable Function<? super Q, String> grouping) {
    this.grouping = grouping;
    this.name = name;
    this.requestClass = requestClass;
    this.resultClass = resultClass;
  }

  /**
   * Names a kind of call.
   *
   * @param name is stored with each call, so keep it while calls wait
   * @param result {@code Void.class} if the call has none
   * @throws IllegalArgumentException unless the name has 1 to 64 ASCII letters, digits, dots,
   *     hyphens and underscores
   */
  public static <Q, R> DurableCall<Q, R> of(String name, Class<Q> request, Class<R> result) {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(request, "request");
    Objects.requireNonNull(result, "result");
    if (!DeliveryFilter.KIND_OF_CALL.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "the name of a call is invalid: give 1 to 64 ASCII letters, digits, dots, hyphens and"
              + " underscores");
    }
    return new DurableCall<>(name, boxed(request), boxed(result), null);
  }

  /**
   * Does the same as {@link #of}, for an ask whose reply is a {@code StatusReply} of a value. An
   * error in that reply is a result, and is not tried again.
   */
  @SuppressWarnings("unchecked") // a class has no type arguments
  public static <Q, V> DurableCall<Q, StatusReply<V>> ofStatus(
      String name, Class<Q> request, Class<V> value) {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(request, "request");
    Objects.requireNonNull(value, "value");
    return of(name, request, (Class<StatusReply<V>>) (Class<?>) StatusReply.class);
  }

  /**
   * Returns this kind with groups of your own, such as tenants. Groups take turns, and one whose
   * calls fail leaves room for the others. By default a group is the calling entity, or the
   * receiver of an ask.
   *
   * @param group runs in {@link Outbox#call}, which throws an {@link IllegalArgumentException} if
   *     the name is null, blank, or longer than 1,024 bytes. The name is stored with the call
   */
  public DurableCall<Q, R> groupedBy(java.util.function.Function<? super Q, String> group) {
    return new DurableCall<>(
        name, requestClass, resultClass, Objects.requireNonNull(group, "group"));
  }

  /** Returns the function of {@link #groupedBy}, if there is one. */
  public Optional<java.util.function.Function<? super Q, String>> grouping() {
    return Optional.ofNullable(grouping);
  }

  @SuppressWarnings("unchecked") // int.class is a Class<Integer>
  private static <T> Class<T> boxed(Class<T> type) {
    return (Class<T>) MethodType.methodType(type).wrap().returnType();
  }

  public String name() {
    return name;
  }

  public Class<Q> requestClass() {
    return requestClass;
  }

  public Class<R> resultClass() {
    return resultClass;
  }

  @Override
  public String toString() {
    return "the call " + name;
  }
}
