package io.troupe.sharding.internal.entity;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.pekko.RegionStatus;
import io.troupe.sharding.internal.node.RingView;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.ShardRegion.ClusterShardingStats;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.ShardRegion.ShardRegionQuery;
import org.apache.pekko.cluster.sharding.ShardRegion.ShardRegionStats;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.GetClusterShardingStats;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.pattern.Patterns;
import scala.collection.immutable.Set$;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.DurationConverters;

/** Answers the queries to the region of one type: which regions, shards and entities run. */
final class RegionQueries {
  private final ActorSystem<?> system;
  private final NodeRun run;
  private final ShardAccess access;
  private final RingView ring;
  private final String type;

  RegionQueries(ActorSystem<?> system, RegionActor.Setup setup) {
    this.system = system;
    this.run = setup.run();
    this.access = setup.shards();
    this.ring = setup.ring();
    this.type = setup.type();
  }

  /** Returns an actor that passes the typed queries on to the region of their type, if any. */
  static Behavior<ClusterShardingQuery> typed(Function<String, Optional<ActorRef>> regions) {
    return Behaviors.receive((_, query) -> {
      switch (query) {
        case GetShardRegionState get ->
            passOn(
                regions.apply(get.entityTypeKey().name()),
                ShardRegion.getShardRegionStateInstance(),
                new CurrentShardRegionState(immutable(List.of())),
                Adapter.toClassic(get.replyTo()));
        case GetClusterShardingStats get ->
            passOn(
                regions.apply(get.entityTypeKey().name()),
                new ShardRegion.GetClusterShardingStats(get.timeout()),
                new ClusterShardingStats(immutable(Map.of())),
                Adapter.toClassic(get.replyTo()));
        default -> {}
      }
      return Behaviors.same();
    });
  }

  private static void passOn(
      Optional<ActorRef> region, Object query, Object withoutRegion, ActorRef replyTo) {
    region.ifPresentOrElse(
        started -> started.tell(query, replyTo),
        () -> replyTo.tell(withoutRegion, ActorRef.noSender()));
  }

  /**
   * Answers as Pekko's region does.
   *
   * @param running the shards in which this node runs entities of the type
   */
  void answer(ShardRegionQuery query, Set<Integer> running, ActorRef replyTo, ActorRef region) {
    switch (query) {
      case ShardRegion.GetClusterShardingStats get ->
          clusterStats(DurationConverters.toJava(get.timeout()))
              .thenAccept(stats -> replyTo.tell(stats, region));
      case ShardRegion.GetShardRegionStats$ _ -> {
        Map<String, Object> counts = new HashMap<>();
        entities(running).forEach((shard, ids) -> counts.put(shard, ids.size()));
        replyTo.tell(new ShardRegionStats(immutable(counts)), region);
      }
      case ShardRegion.GetShardRegionState$ _ -> {
        List<ShardRegion.ShardState> shards =
            entities(running).entrySet().stream()
                .map(shard ->
                    new ShardRegion.ShardState(shard.getKey(), immutable(shard.getValue())))
                .toList();
        replyTo.tell(new CurrentShardRegionState(immutable(shards)), region);
      }
      case ShardRegion.GetCurrentRegions$ _ ->
          replyTo.tell(new ShardRegion.CurrentRegions(immutable(nodes())), region);
      case ShardRegionQuery _ when RegionStatus.isQuery(query) ->
          replyTo.tell(
              RegionStatus.reply(type, access.open().toCompletableFuture().isDone()), region);
      default -> {}
    }
  }

  /** Returns the ids of the entities that are in memory, by shard. */
  private Map<String, Set<String>> entities(Set<Integer> running) {
    Map<String, Set<String>> found = new HashMap<>();
    running.forEach(shard -> found.put(String.valueOf(shard), new HashSet<>()));
    for (String key : access.hosted().startingWith(type + "|")) {
      Shards shards = access.placedNow().orElseThrow();
      Set<String> ids = found.get(String.valueOf(shards.numberOf(key)));
      if (ids != null) {
        ids.add(key.substring(type.length() + 1));
      }
    }
    return found;
  }

  /** Asks the regions of all nodes. One that does not answer in time has no shards in the reply. */
  private CompletionStage<ClusterShardingStats> clusterStats(Duration timeout) {
    Map<Address, CompletableFuture<ShardRegionStats>> asked = new HashMap<>();
    nodes().forEach(node -> asked.put(node, askStats(node, timeout).toCompletableFuture()));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> {
          Map<Address, ShardRegionStats> stats = new HashMap<>();
          asked.forEach((node, answer) -> stats.put(node, answer.join()));
          return new ClusterShardingStats(immutable(stats));
        });
  }

  private CompletionStage<ShardRegionStats> askStats(Address node, Duration timeout) {
    return Patterns.ask(
            system.classicSystem().actorSelection(node + "/system/" + Regions.actorName(type)),
            ShardRegion.getRegionStatsInstance(),
            timeout)
        .handleAsync(
            (stats, failure) ->
                stats instanceof ShardRegionStats known
                    ? known
                    : new ShardRegionStats(immutable(Map.of())),
            Runnable::run);
  }

  /** Returns the nodes that hold shards and can be reached. Each of them must run the type. */
  private List<Address> nodes() {
    return ring.placement().stream()
        .flatMap(placement -> placement.nodes().stream())
        .flatMap(node -> addressOf(node).stream())
        .toList();
  }

  private Optional<Address> addressOf(NodeId node) {
    ReplicaHost host = ReplicaHost.get(system);
    return node.equals(run.self())
        ? Optional.of(host.surroundings().address())
        : host.addressOf(node)
            .filter(address -> host.isReachable(node))
            .map(AddressFromURIString::parse);
  }

  private static <K, V> scala.collection.immutable.Map<K, V> immutable(Map<K, V> all) {
    return scala.collection.immutable.Map.from(CollectionConverters.asScala(all));
  }

  private static <T> scala.collection.immutable.Set<T> immutable(Iterable<T> all) {
    return Set$.MODULE$.from(CollectionConverters.asScala(all));
  }
}
