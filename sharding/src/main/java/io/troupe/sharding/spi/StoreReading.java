package io.troupe.sharding.spi;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The levels of one node at one moment.
 *
 * @param placement empty until this node knows it
 * @param leaders by shard; one is missing if this node knows none
 * @param unreachable the nodes of the placement that this node does not hear
 * @param lag for each other node, the committed entries that it has not acknowledged in the shards
 *     that this node leads
 * @param entities in memory on this node, for each type that was started here
 * @param heldMessages that wait on this node for their shard's leader, for the same types
 * @param backupAge of the cluster's last good backup; empty if there was none
 * @param deliveries the outbox messages and timers of the shards that this node leads
 */
public record StoreReading(
    Optional<Placement> placement,
    Map<Integer, NodeId> leaders,
    Set<NodeId> unreachable,
    Map<NodeId, Long> lag,
    Map<String, Integer> entities,
    Map<String, Integer> heldMessages,
    Optional<Duration> backupAge,
    DeliveryLevels deliveries) {
  public StoreReading {
    leaders = Map.copyOf(leaders);
    unreachable = Set.copyOf(unreachable);
    lag = Map.copyOf(lag);
    entities = Map.copyOf(entities);
    heldMessages = Map.copyOf(heldMessages);
  }
}
