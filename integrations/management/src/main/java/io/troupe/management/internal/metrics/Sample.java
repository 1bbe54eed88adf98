package io.troupe.management.internal.metrics;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.StoreReading;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * All that a node knows of its store at one moment.
 *
 * @param health empty until the node knows the placement
 */
public record Sample(
    NodeId self, StoreReading reading, Optional<Health> health, HealthAnswer readiness) {

  public Optional<Placement> placement() {
    return reading.placement();
  }

  /** Returns the number of shards; 0 until it is known. */
  public int shards() {
    return placement().map(now -> now.table().keys().shards()).orElse(0);
  }

  /** Returns the nodes that are members or hold shards. */
  public List<NodeId> nodes() {
    return placement().map(Placement::nodes).orElse(List.of());
  }

  public List<Finding> findings() {
    return health.map(Health::findings).orElse(List.of());
  }

  public List<String> problems() {
    return health.map(Health::problems).orElse(List.of());
  }

  /** Returns the leader of a shard, unless that is unknown or does not answer. */
  public Optional<NodeId> leaderOf(int shard) {
    return Optional.ofNullable(reading.leaders().get(shard))
        .filter(node -> !reading.unreachable().contains(node));
  }

  /** Returns the shards that were on other nodes in an earlier sample. */
  public List<Integer> movedSince(Sample earlier) {
    if (placement().equals(earlier.placement())) {
      return List.of();
    }
    return IntStream.range(0, Math.min(shards(), earlier.shards()))
        .filter(shard -> !holdersOf(shard).equals(earlier.holdersOf(shard)))
        .boxed()
        .toList();
  }

  /** Returns the nodes that hold a shard. */
  public Set<NodeId> holdersOf(int shard) {
    return Set.copyOf(placement().orElseThrow().nodesOf(shard));
  }
}
