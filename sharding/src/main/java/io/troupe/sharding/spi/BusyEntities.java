package io.troupe.sharding.spi;

import java.util.List;
import java.util.Map;

/**
 * The messages that a node has given to its entities during one count.
 *
 * @param nanos how long the node has counted
 * @param shards the exact number of messages in each shard that had any
 * @param entities the busiest first. An entity that is left out had at most {@code maxError}
 *     messages
 * @param maxError by how many messages the count of an entity may be too low: less than a
 *     thousandth of all
 */
public record BusyEntities(
    long nanos, Map<Integer, Long> shards, List<Counted> entities, long maxError) {

  /** An entity, and the least number of messages that it had. */
  public record Counted(String type, String id, int shard, long messages) {}

  public BusyEntities {
    shards = Map.copyOf(shards);
    entities = List.copyOf(entities);
  }
}
