package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.internal.entity.Extractor;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.hosting.EntityType;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.ShardRegion.MessageExtractor;
import scala.Function1;
import scala.Option;
import scala.PartialFunction;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * Classic Cluster Sharding on the shards of {@link ReplicatedSharding}, with the same guarantees.
 * It is Pekko's {@link ClusterSharding}, for Java and Scala; only this line changes:
 *
 * <pre>{@code
 * ClusterSharding sharding = ClassicReplicatedSharding.get(system);
 * }</pre>
 *
 * <p>Start each type on every node that holds shards. {@code startProxy} is for the other nodes.
 * Pekko's own {@code shardRegion} finds the regions, too.
 *
 * <p>A persistent actor whose {@code persistenceId} is {@code typeName + "|" + entityId} reads and
 * writes on its own node; with any other id it works as well, over the network.
 *
 * <p>Settings that have no effect, such as an allocation strategy, are logged once at start. As in
 * Pekko, {@code pekko.actor.provider} must be {@code cluster}. Thread-safe.
 */
public final class ClassicReplicatedSharding extends ClusterSharding {
  private final Regions regions;

  private ClassicReplicatedSharding(ExtendedActorSystem system) {
    super(system);
    this.regions = Regions.get(Adapter.toTyped(system));
  }

  /**
   * Returns the sharding of {@code system}, and starts this node's shards if need be.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if a setting is missing or wrong; the
   *     message names it
   */
  public static ClassicReplicatedSharding get(ActorSystem system) {
    requireNonNull(system, "system");
    return Id.INSTANCE.get(system);
  }

  /** Returns the sharding of a typed ActorSystem. */
  public static ClassicReplicatedSharding get(ClassicActorSystemProvider system) {
    requireNonNull(system, "system");
    return get(system.classicSystem());
  }

  /**
   * Starts a type of entity with a Java extractor. Pekko's shorter forms call this one.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if this node holds shards and lacks the
   *     role of {@code settings}
   */
  @Override
  public ActorRef start(
      String typeName,
      Props entityProps,
      ClusterShardingSettings settings,
      MessageExtractor messageExtractor,
      ShardAllocationStrategy allocationStrategy,
      Object handOffStopMessage) {
    regions.differences().checkStrategy(Optional.of(allocationStrategy));
    return regions.start(
        EntityType.classic(typeName, id -> entityProps, handOffStopMessage, settings),
        Extractor.classic(
            typeName,
            messageExtractor::entityId,
            messageExtractor::entityMessage,
            messageExtractor::shardId));
  }

  /** Starts a type of entity with Scala's extractor functions. */
  @Override
  public ActorRef start(
      String typeName,
      Props entityProps,
      ClusterShardingSettings settings,
      PartialFunction<Object, Tuple2<String, Object>> extractEntityId,
      Function1<Object, String> extractShardId,
      ShardAllocationStrategy allocationStrategy,
      Object handOffStopMessage) {
    regions.differences().checkStrategy(Optional.of(allocationStrategy));
    return regions.start(
        EntityType.classic(typeName, id -> entityProps, handOffStopMessage, settings),
        extractor(typeName, extractEntityId, extractShardId));
  }

  /**
   * Starts a region that only sends. Pekko's other forms call this one.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if this node holds shards and lacks the
   *     role
   */
  @Override
  public ActorRef startProxy(
      String typeName,
      Option<String> role,
      Option<String> dataCenter,
      PartialFunction<Object, Tuple2<String, Object>> extractEntityId,
      Function1<Object, String> extractShardId) {
    regions.differences().checkDataCenter(OptionConverters.toJava(dataCenter));
    return regions.startProxy(
        typeName,
        OptionConverters.toJava(role),
        extractor(typeName, extractEntityId, extractShardId));
  }

  private static Extractor extractor(
      String typeName,
      PartialFunction<Object, Tuple2<String, Object>> extract,
      Function1<Object, String> shardId) {
    return Extractor.classic(
        typeName,
        message -> extract.isDefinedAt(message) ? extract.apply(message)._1() : null,
        message -> extract.apply(message)._2(),
        shardId::apply);
  }

  @Override
  public ActorRef shardRegion(String typeName) {
    return regions.shardRegion(typeName);
  }

  /** Returns the type's only proxy: entities run once for all data centers. */
  @Override
  public ActorRef shardRegionProxy(String typeName, String dataCenter) {
    return regions.proxy(typeName);
  }

  @Override
  public Set<String> getShardTypeNames() {
    return regions.typeNames();
  }

  @Override
  public scala.collection.immutable.Set<String> shardTypeNames() {
    return CollectionConverters.asScala(regions.typeNames()).toSet();
  }

  /** Returns one of Pekko's strategies. Troupe ignores allocation strategies. */
  @Override
  public ShardAllocationStrategy defaultShardAllocationStrategy(ClusterShardingSettings settings) {
    return regions.differences().defaultStrategy();
  }

  private static final class Id extends AbstractExtensionId<ClassicReplicatedSharding> {
    private static final Id INSTANCE = new Id();

    @Override
    public ClassicReplicatedSharding createExtension(ExtendedActorSystem system) {
      return new ClassicReplicatedSharding(system);
    }
  }
}
