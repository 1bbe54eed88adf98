package io.troupe.sharding.internal.entity;

import io.troupe.actors.Troupe;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.StoreNode.Shards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.ShardRegion.ShardRegionStats;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.GetClusterShardingStats;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.pattern.Patterns;
import scala.collection.immutable.Set$;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.DurationConverters;

/** Says which entities are in memory, of this node or of all nodes that hold shards. */
final class ShardStateActor {
  private final ActorSystem<?> system;
  private final StoreNode store;

  private ShardStateActor(ActorSystem<?> system, StoreNode store) {
    this.system = system;
    this.store = store;
  }

  static Behavior<ClusterShardingQuery> create(ActorSystem<?> system, StoreNode store) {
    ShardStateActor actor = new ShardStateActor(system, store);
    return Behaviors.receive(ClusterShardingQuery.class)
        .onMessage(GetShardRegionState.class, actor::onGetState)
        .onMessage(GetClusterShardingStats.class, actor::onGetStats)
        .build();
  }

  /** Returns the shards that this node leads, with the ids of a type's entities there. */
  static Map<String, Set<String>> shards(StoreNode store, String type) {
    Map<String, Set<String>> found = new HashMap<>();
    store.shardsNow().ifPresent(shards -> count(store, shards, type, found));
    return found;
  }

  private static void count(
      StoreNode store, Shards shards, String type, Map<String, Set<String>> found) {
    shards.all().stream()
        .filter(shard -> shard.leader().equals(Optional.of(store.self())))
        .forEach(shard -> found.put(String.valueOf(shard.number()), new HashSet<>()));
    for (String id : store.hosted().startingWith(type + "|")) {
      Set<String> there = found.get(String.valueOf(shards.numberOf(id)));
      if (there != null) {
        there.add(id.substring(type.length() + 1));
      }
    }
  }

  /** Returns the same as the numbers of entities. */
  static ShardRegionStats stats(StoreNode store, String type) {
    Map<String, Object> counts = new HashMap<>();
    shards(store, type).forEach((shard, ids) -> counts.put(shard, ids.size()));
    return new ShardRegionStats(immutable(counts));
  }

  private static <K, V> scala.collection.immutable.Map<K, V> immutable(Map<K, V> all) {
    return scala.collection.immutable.Map.from(CollectionConverters.asScala(all));
  }

  private Behavior<ClusterShardingQuery> onGetState(GetShardRegionState query) {
    List<ShardRegion.ShardState> shards = new ArrayList<>();
    shards(store, query.entityTypeKey().name())
        .forEach((shard, ids) -> shards.add(new ShardRegion.ShardState(shard, immutable(ids))));
    query.replyTo().tell(new ShardRegion.CurrentShardRegionState(immutable(shards)));
    return Behaviors.same();
  }

  private static <T> scala.collection.immutable.Set<T> immutable(Iterable<T> all) {
    return Set$.MODULE$.from(CollectionConverters.asScala(all));
  }

  /** Asks the regions of all nodes. One that does not answer in time has no shards in the reply. */
  private Behavior<ClusterShardingQuery> onGetStats(GetClusterShardingStats query) {
    Duration timeout = DurationConverters.toJava(query.timeout());
    Map<Address, CompletableFuture<ShardRegionStats>> asked = new HashMap<>();
    for (NodeId node : nodes()) {
      addressOf(node)
          .ifPresent(
              address ->
                  asked.put(
                      AddressFromURIString.parse(address),
                      ask(address, query.entityTypeKey().name(), timeout).toCompletableFuture()));
    }
    CompletionStage<Void> all =
        CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new));
    all.thenRun(
        () -> {
          Map<Address, ShardRegionStats> stats = new HashMap<>();
          asked.forEach((address, answer) -> stats.put(address, answer.join()));
          query.replyTo().tell(new ShardRegion.ClusterShardingStats(immutable(stats)));
        });
    return Behaviors.same();
  }

  private List<NodeId> nodes() {
    return store.placement().stream().flatMap(placement -> placement.nodes().stream()).toList();
  }

  private Optional<String> addressOf(NodeId node) {
    return node.equals(store.self())
        ? Optional.of(ReplicaHost.get(system).surroundings().address().toString())
        : Troupe.get(system).addressOf(node);
  }

  private CompletionStage<ShardRegionStats> ask(String address, String type, Duration timeout) {
    ActorSelection region =
        Adapter.toClassic(system).actorSelection(address + "/system/" + Regions.actorName(type));
    return Patterns.ask(region, ShardRegion.getRegionStatsInstance(), timeout)
        .handle(
            (stats, failure) ->
                stats instanceof ShardRegionStats known
                    ? known
                    : new ShardRegionStats(immutable(new HashMap<>())));
  }
}
