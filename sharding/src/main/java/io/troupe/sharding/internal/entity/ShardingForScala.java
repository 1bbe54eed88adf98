package io.troupe.sharding.internal.entity;

import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.scaladsl.Entity;
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey;

/** A sharding with the Java API, as Scala uses it. */
public final class ShardingForScala extends JavaAndScala.ScalaSharding {
  private final ClusterSharding sharding;

  public ShardingForScala(ClusterSharding sharding) {
    super(sharding);
    this.sharding = sharding;
  }

  @Override
  public <M, E> ActorRef<E> init(Entity<M, E> entity) {
    return sharding.init(asJava(entity));
  }

  @SuppressWarnings("unchecked") // without an extractor, messages come in Pekko's envelope
  public static <M, E> org.apache.pekko.cluster.sharding.typed.javadsl.Entity<M, E> asJava(
      Entity<M, E> entity) {
    org.apache.pekko.cluster.sharding.typed.javadsl.Entity<M, ShardingEnvelope<M>> converted =
        org.apache.pekko.cluster.sharding.typed.javadsl.Entity.of(
                JavaAndScala.asJava(entity.typeKey()),
                context -> entity.createBehavior().apply(asScala(context)))
            .withEntityProps(entity.entityProps());
    if (entity.stopMessage().isDefined()) {
      converted = converted.withStopMessage(entity.stopMessage().get());
    }
    if (entity.settings().isDefined()) {
      converted = converted.withSettings(entity.settings().get());
    }
    if (entity.allocationStrategy().isDefined()) {
      converted = converted.withAllocationStrategy(entity.allocationStrategy().get());
    }
    if (entity.role().isDefined()) {
      converted = converted.withRole(entity.role().get());
    }
    if (entity.dataCenter().isDefined()) {
      converted = converted.withDataCenter(entity.dataCenter().get());
    }
    return entity.messageExtractor().isDefined()
        ? converted.withMessageExtractor(entity.messageExtractor().get())
        : (org.apache.pekko.cluster.sharding.typed.javadsl.Entity<M, E>) converted;
  }

  private static <M> org.apache.pekko.cluster.sharding.typed.scaladsl.EntityContext<M> asScala(
      EntityContext<M> context) {
    return new org.apache.pekko.cluster.sharding.typed.scaladsl.EntityContext<>(
        JavaAndScala.asScala(context.getEntityTypeKey()),
        context.getEntityId(),
        context.getShard().unsafeUpcast());
  }

  @Override
  public <M> EntityRef<M> entityRefFor(EntityTypeKey<M> typeKey, String entityId) {
    return JavaAndScala.asScala(sharding.entityRefFor(JavaAndScala.asJava(typeKey), entityId));
  }

  @Override
  public <M> EntityRef<M> entityRefFor(
      EntityTypeKey<M> typeKey, String entityId, String dataCenter) {
    return JavaAndScala.asScala(
        sharding.entityRefFor(JavaAndScala.asJava(typeKey), entityId, dataCenter));
  }

  @Override
  public ActorRef<ClusterShardingQuery> shardState() {
    return sharding.shardState();
  }

  @Override
  public ShardAllocationStrategy defaultShardAllocationStrategy(ClusterShardingSettings settings) {
    return sharding.defaultShardAllocationStrategy(settings);
  }
}
