package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.client.HostedEntities;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.RecoveryPermitter;

/**
 * Tells {@link HostedEntities} which entity begins to recover on this thread. A {@code
 * DurableStateBehavior} reads its state when it gets its recovery permit, which is one of Pekko's
 * internal messages.
 *
 * @param <M> the entity's messages
 */
final class RecoveryInterceptor<M> extends BehaviorInterceptor<Object, M> {
  private final HostedEntities hosted;
  private final String key;

  @SuppressWarnings("unchecked") // all other messages pass by
  private RecoveryInterceptor(HostedEntities hosted, String key) {
    super((Class<Object>) (Class<?>) RecoveryPermitter.RecoveryPermitGranted$.class);
    this.hosted = hosted;
    this.key = key;
  }

  static <M> Behavior<M> around(Behavior<M> entity, HostedEntities hosted, String key) {
    return Behaviors.intercept(() -> new RecoveryInterceptor<M>(hosted, key), entity).narrow();
  }

  @Override
  @SuppressWarnings("unchecked") // the entity's own interceptor takes the permit
  public Behavior<M> aroundReceive(
      TypedActorContext<Object> context, Object permit, ReceiveTarget<M> entity) {
    return hosted.beginRecovery(key, () -> entity.apply(context, (M) permit));
  }
}
