package io.troupe.sharding.internal.admin;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Placement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what this node knows of the store. */
final class StatusQuery {
  private StatusQuery() {}

  static CompletionStage<ShardingStatus> run(
      StoreNode store, List<Shard> shards, Predicate<NodeId> isReachable) {
    Stream<CompletionStage<Optional<GroupStatus>>> replicas =
        Stream.concat(
                Stream.of(store.ring().client().replica()), store.shards().replicas().stream())
            .filter(LocalReplica::exists)
            .map(replica -> replica.group().status())
            .map(status -> status.handle((running, stopped) -> Optional.ofNullable(running)));
    return Stages.all(replicas)
        .thenApply(statuses -> {
          Placement placement = store.ring().placement().orElseThrow();
          Map<Integer, NodeId> leaders = new HashMap<>();
          shards.forEach(shard -> shard.leader().ifPresent(it -> leaders.put(shard.number(), it)));
          return new ShardingStatus(
              store.run().self(),
              placement,
              leaders,
              Stream.of(placement.nodes(), placement.drained(), placement.ringVoters())
                  .flatMap(List::stream)
                  .filter(isReachable.negate())
                  .collect(Collectors.toSet()),
              store.health().of(placement),
              statuses.stream().flatMap(Optional::stream).toList());
        });
  }
}
