package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.util.Map;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.sharding.ClusterSharding;

/**
 * Enters Troupe's regions into the private maps of Pekko's own extension. Its health check, Pekko
 * Management and the rest of an application look for regions there, by {@code shardRegion} and
 * {@code entityRefFor}.
 */
public final class PekkoRegions {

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
      Field field = mapOf(isProxy);
      @SuppressWarnings("unchecked") // as Pekko declares both
      Map<String, ActorRef> regions =
          (Map<String, ActorRef>) field.get(ClusterSharding.get(system));
      regions.merge(
          isProxy ? type + "Proxy" : type,
          region,
          (earlier, now) -> isOfPekko(system, earlier) ? earlier : now);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(
          "the regions of Pekko were found at the start, and are not any more", e);
    }
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() throws NoSuchFieldException {
    mapOf(true);
    mapOf(false);
  }

  private static Field mapOf(boolean isProxy) throws NoSuchFieldException {
    Field field = ClusterSharding.class.getDeclaredField(isProxy ? "proxies" : "regions");
    PekkoFeature.expect(
        Map.class.isAssignableFrom(field.getType()), "ClusterSharding keeps its regions in no Map");
    field.setAccessible(true);
    return field;
  }
}
