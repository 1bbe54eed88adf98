package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.cluster.sharding.ShardRegion;

/** The internal messages with which Pekko's health check asks a region whether it is ready. */
public final class RegionStatus {
  private RegionStatus() {}

  public static boolean isQuery(Object message) {
    return message instanceof ShardRegion.GetShardRegionStatus$;
  }

  public static Object reply(String type, boolean isReady) {
    return new ShardRegion.ShardRegionStatus(type, isReady);
  }
}
