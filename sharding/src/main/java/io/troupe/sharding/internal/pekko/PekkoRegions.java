package io.troupe.sharding.internal.pekko;

import io.troupe.persistence.Printable;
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

  /** Returns whether Pekko's own Cluster Sharding has a region of a type on this node. */
  public static boolean isRunByPekko(ActorSystem system, String type) {
    if (!system.settings().HasCluster()) {
      return false;
    }
    ClusterSharding sharding = ClusterSharding.get(system);
    return sharding.getShardTypeNames().contains(type)
        && isOfPekko(system, sharding.shardRegion(type));
  }

  private static boolean isOfPekko(ActorSystem system, ActorRef region) {
    String guardian = system.settings().config().getString("pekko.cluster.sharding.guardian-name");
    return region.path().parent().name().equals(guardian);
  }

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
      regions.merge(
          isProxy ? type + "Proxy" : type,
          region,
          (earlier, now) -> isOfPekko(system, earlier) ? earlier : now);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn(
          "with this version of Pekko, ClusterSharding.shardRegion and"
              + " pekko.cluster.sharding.healthcheck do not find entity type {}: {}",
          Printable.of(type),
          e.toString());
    }
  }
}
