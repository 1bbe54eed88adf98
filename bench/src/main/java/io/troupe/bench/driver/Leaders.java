package io.troupe.bench.driver;

import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.ring.Placement;
import java.util.stream.IntStream;

/** Tells whether the leaders of a store have come to rest. */
public final class Leaders {
  private Leaders() {}

  /** Returns whether each shard is led by the node that the table prefers. */
  public static boolean areSpread(ShardingStatus status) {
    Placement placement = status.placement();
    return IntStream.range(0, placement.table().keys().shards())
        .allMatch(shard -> placement.nodesOf(shard).get(0).equals(status.leaders().get(shard)));
  }
}
