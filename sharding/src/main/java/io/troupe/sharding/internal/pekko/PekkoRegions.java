package io.troupe.sharding.internal.pekko;

import java.lang.reflect.Field;
import java.util.Map;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enters Troupe's regions into the private maps of Pekko's own extension. Its health check, Pekko
 * Management and the rest of an application look for regions there, by {@code shardRegion} and
 * {@code entityRefFor}.
 */
public final class PekkoRegions {
  private static final Logger LOG = LoggerFactory.getLogger(PekkoRegions.class);

  private PekkoRegions() {}

  /** Does nothing without Pekko Cluster, or if Pekko runs a region of that name itself. */
  public static void add(ActorSystem system, String type, ActorRef region, boolean isProxy) {
    if (!system.settings().HasCluster()) {
      return;
    }
    try {
      Field field = ClusterSharding.class.getDeclaredField(isProxy ? "proxies" : "regions");
      field.setAccessible(true);
      @SuppressWarnings("unchecked") // as Pekko declares both
      Map<String, ActorRef> regions =
          (Map<String, ActorRef>) field.get(ClusterSharding.get(system));
      regions.putIfAbsent(isProxy ? type + "Proxy" : type, region);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn(
          "with this version of Pekko, ClusterSharding.shardRegion and"
              + " pekko.cluster.sharding.healthcheck do not find entity type {}: {}",
          type,
          e.toString());
    }
  }
}
