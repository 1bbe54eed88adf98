package io.troupe.sharding.internal.entity;

import io.troupe.sharding.internal.entity.routing.Asks;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.internal.InternalRecipientRef;
import org.apache.pekko.cluster.sharding.typed.internal.EntityRefImpl;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.pattern.StatusReply$;
import org.apache.pekko.util.Timeout;
import org.jspecify.annotations.Nullable;
import scala.Function1;
import scala.Option;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * Pekko's own reference to an entity, for Java and Scala, whose asks pass {@link Asks}.
 *
 * @param <M> the entity's messages
 */
final class LimitedEntityRef<M> extends EntityRef<M>
    implements org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef<M>,
        InternalRecipientRef<M> {
  private final EntityRefImpl<M> entity;
  private final Asks asks;

  LimitedEntityRef(EntityRefImpl<M> entity, Asks asks) {
    this.entity = entity;
    this.asks = asks;
  }

  @Override
  public void tell(M message) {
    entity.tell(message);
  }

  @Override
  public <R> Future<R> ask(Function1<ActorRef<R>, M> message, Timeout timeout) {
    return asks.send(timeout.duration().toNanos(), () -> entity.ask(message, timeout));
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
    return StatusReply$.MODULE$.flattenStatusFuture(ask(message, timeout));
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
    return other instanceof LimitedEntityRef<?> ref && entity.equals(ref.entity);
  }

  @Override
  public int hashCode() {
    return entity.hashCode();
  }

  @Override
  public String toString() {
    return entity.toString();
  }
}
