package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.tracing.Trace;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.internal.InternalRecipientRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.internal.EntityRefImpl;
import org.apache.pekko.cluster.sharding.typed.internal.EntityTypeKeyImpl;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.AskTimeoutException;
import org.apache.pekko.pattern.PromiseActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.pattern.StatusReply$;
import org.apache.pekko.util.Timeout;
import org.jspecify.annotations.Nullable;
import scala.Function1;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.jdk.javaapi.FutureConverters;
import scala.jdk.javaapi.OptionConverters;
import scala.runtime.BoxedUnit;

/**
 * Pekko's own reference to an entity, for Java and Scala, whose asks pass a {@link Limit}. It sends
 * Pekko's envelope to any region, by a class that is internal to Pekko.
 *
 * @param <M> the entity's messages
 */
public final class LimitedEntityRef<M> extends EntityRef<M>
    implements org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M>,
        InternalRecipientRef<M> {
  /** Decides whether an ask is sent. */
  public interface Limit {
    /** Returns what {@code ask} returns, or fails without calling it. */
    <T> Future<T> send(long timeoutNanos, Supplier<Future<T>> ask);
  }

  /** Gives the commands of a reference their keys. */
  public interface Keys {
    /** Returns what the region gets for a command. Throws if it cannot be sent. */
    Object forTell(Object command);

    /** Does the same for an ask. */
    Object forAsk(Object command, long timeoutNanos);

    /**
     * Returns the reply that an answer stands for. Does not block.
     *
     * @param sent what {@link #forAsk} has returned
     * @param isRepeated whether the command was sent more than once
     */
    Future<Object> replyIn(Object answer, Object sent, boolean isRepeated);
  }

  /**
   * The ways in which references to one entity differ.
   *
   * @param isUnderLease whether the leader's lease is enough for its messages
   */
  public record Options(Optional<String> dataCenter, boolean isUnderLease, Optional<Keys> keys) {}

  /** A message for the region with more than Pekko's envelope can say. */
  public record Marked(ShardingEnvelope<?> envelope, boolean isUnderLease, @Nullable OpenAsk ask)
      implements NoSerializationVerificationNeeded {}

  private final org.apache.pekko.actor.ActorRef region;
  private final EntityRefImpl<M> entity;
  private final boolean isUnderLease;
  private final @Nullable Keys keys;
  private final Limit asks;

  public LimitedEntityRef(
      org.apache.pekko.actor.ActorRef region,
      org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey<M> type,
      String entityId,
      Options options,
      Limit asks) {
    this.region = region;
    this.isUnderLease = options.isUnderLease();
    this.keys = options.keys().orElse(null);
    this.entity =
        new EntityRefImpl<>(
            region,
            entityId,
            (EntityTypeKeyImpl<M>) type,
            OptionConverters.toScala(options.dataCenter()));
    this.asks = asks;
  }

  @Override
  public void tell(M message) {
    ShardingEnvelope<?> envelope =
        new ShardingEnvelope<>(entityId(), keys == null ? message : keys.forTell(message));
    region.tell(
        isUnderLease ? new Marked(envelope, true, null) : envelope,
        org.apache.pekko.actor.ActorRef.noSender());
  }

  @Override
  public <R> Future<R> ask(Function1<ActorRef<R>, M> message, Timeout timeout) {
    Future<R> reply = askWithinLimit(message, timeout);
    return Trace.isOn() ? inTrace(Trace.current(), reply) : reply;
  }

  /** The reply may come in a batch or from a receipt, and a failure from the region. */
  private static <R> Future<R> inTrace(Trace trace, Future<R> reply) {
    Promise<R> traced = Promise.apply();
    reply.onComplete(
        result -> {
          trace.run(() -> traced.complete(result));
          return BoxedUnit.UNIT;
        },
        ExecutionContext.parasitic$.MODULE$);
    return traced.future();
  }

  private <R> Future<R> askWithinLimit(Function1<ActorRef<R>, M> message, Timeout timeout) {
    if (keys == null) {
      return asks.send(
          timeout.duration().toNanos(), () -> askNow(message, timeout, null, content -> {}));
    }
    AtomicBoolean isRepeated = new AtomicBoolean();
    AtomicReference<Object> sent = new AtomicReference<>();
    Future<R> answer =
        asks.send(
            timeout.duration().toNanos(), () -> askNow(message, timeout, isRepeated, sent::set));
    return replyIn(keys, answer, sent, isRepeated);
  }

  @SuppressWarnings("unchecked") // the type of replyTo says what the reply is
  private static <R> Future<R> replyIn(
      Keys keys, Future<R> answer, AtomicReference<Object> sent, AtomicBoolean isRepeated) {
    return (Future<R>)
        answer
            .flatMap(
                it -> keys.replyIn(it, Objects.requireNonNull(sent.get()), isRepeated.get()),
                ExecutionContext.parasitic$.MODULE$)
            .map(RepliedErrors::marked, ExecutionContext.parasitic$.MODULE$);
  }

  @SuppressWarnings("unchecked") // the type of replyTo says what the answer is
  private <R> Future<R> askNow(
      Function1<ActorRef<R>, M> message,
      Timeout timeout,
      @Nullable AtomicBoolean isRepeated,
      Consumer<Object> beforeSending) {
    if (timeout.duration().length() <= 0 || isTerminated()) {
      return entity.ask(message, timeout); // fails at once
    }
    PromiseActorRef replyTo =
        PromiseActorRef.apply(
            provider(),
            timeout,
            this,
            "unknown",
            refPrefix(),
            org.apache.pekko.actor.ActorRef.noSender(),
            AskTimeoutException::new);
    AskReplies.ReplyTo asker = new AskReplies.ReplyTo(replyTo);
    M made = message.apply(Adapter.toTyped(asker));
    replyTo.messageClassName_$eq(made.getClass().getName());
    OpenAsk ask = new OpenAsk(replyTo, isRepeated);
    try {
      Object content = keys == null ? made : keys.forAsk(made, timeout.duration().toNanos());
      beforeSending.accept(content);
      region.tell(
          new Marked(new ShardingEnvelope<>(entityId(), content), isUnderLease, ask),
          keys == null ? org.apache.pekko.actor.ActorRef.noSender() : asker);
    } catch (RuntimeException refused) {
      ask.fail(refused);
    }
    return (Future<R>)
        replyTo
            .result()
            .future()
            .transform(it -> RepliedErrors.marked(it, ask), ExecutionContext.parasitic$.MODULE$);
  }

  @Override
  public <R> CompletionStage<R> ask(Function<ActorRef<R>, M> message, Duration timeout) {
    return FutureConverters.asJava(
        ask(
            (Function1<ActorRef<R>, M>) replyTo -> make(message, replyTo),
            Timeout.create(timeout)));
  }

  /** Throws what the user's function throws, also a checked exception, as Pekko does. */
  @SuppressWarnings("unchecked")
  private static <R, M, E extends Exception> M make(
      Function<ActorRef<R>, M> message, ActorRef<R> replyTo) throws E {
    try {
      return message.apply(replyTo);
    } catch (Exception thrown) {
      throw (E) thrown;
    }
  }

  @Override
  public <R> Future<R> askWithStatus(
      Function1<ActorRef<StatusReply<R>>, M> message, Timeout timeout) {
    Future<StatusReply<R>> reply = ask(message, timeout);
    return StatusReply$.MODULE$.flattenStatusFuture(reply);
  }

  @Override
  public <R> CompletionStage<R> askWithStatus(
      Function1<ActorRef<StatusReply<R>>, M> message, Duration timeout) {
    return FutureConverters.asJava(askWithStatus(message, Timeout.create(timeout)));
  }

  @Override
  public String entityId() {
    return entity.entityId();
  }

  @Override
  public EntityTypeKey<M> typeKey() {
    return entity.typeKey();
  }

  @Override
  public Option<String> dataCenter() {
    return entity.dataCenter();
  }

  @Override
  public EntityRef<M> asJava() {
    return this;
  }

  @Override
  public ActorRefProvider provider() {
    return entity.provider();
  }

  @Override
  public boolean isTerminated() {
    return entity.isTerminated();
  }

  @Override
  public String refPrefix() {
    return entity.refPrefix();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LimitedEntityRef<?> ref
        && entity.equals(ref.entity)
        && isUnderLease == ref.isUnderLease
        && Objects.equals(keys, ref.keys);
  }

  @Override
  public int hashCode() {
    return entity.hashCode();
  }

  @Override
  public String toString() {
    return Printable.of(entity.toString());
  }
}
