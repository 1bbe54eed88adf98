package io.troupe.sharding.internal.pekko;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterSharding$;
import scala.Function0;
import scala.Option;
import scala.collection.Iterable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Finds out whether a member runs actors that Pekko starts elsewhere once it is removed. Pekko
 * lists no singletons, but each singleton manager adds tasks to one phase of the coordinated
 * shutdown. The tasks whose code belongs to Pekko's cluster modules are counted, and so not those
 * of the application. Unless exactly Pekko Cluster's own task is found, a manager is assumed.
 */
public final class Singletons {
  /** Pekko Cluster itself has one task in the phase. */
  private static final int TASKS_WITHOUT_SINGLETON = 1;

  private static final String PEKKO_CLUSTER = "org.apache.pekko.cluster.";

  private Singletons() {}

  /** Returns whether this member may run a singleton, or entities of Pekko's Cluster Sharding. */
  public static boolean mayRunOn(Cluster cluster) {
    return hasRegionOfPekko(cluster.system())
        || (hasSingletonManager(cluster.system()) && mayBeOldest(cluster));
  }

  /** Troupe's regions are listed there as well, and have another parent. */
  private static boolean hasRegionOfPekko(ActorSystem system) {
    if (!system.hasExtension(ClusterSharding$.MODULE$)) {
      return false;
    }
    ClusterSharding sharding = ClusterSharding.get(system);
    String guardian = system.settings().config().getString("pekko.cluster.sharding.guardian-name");
    return sharding.getShardTypeNames().stream()
        .anyMatch(type -> sharding.shardRegion(type).path().parent().name().equals(guardian));
  }

  private static boolean hasSingletonManager(ActorSystem system) {
    try {
      Object tasks = call(CoordinatedShutdown.get(system), "tasks");
      Method get = tasks.getClass().getMethod("get", String.class);
      Object phase =
          ((Option<?>) get.invoke(tasks, CoordinatedShutdown.PhaseClusterExiting())).get();
      int ofPekko = 0;
      for (Object task : CollectionConverters.asJava((Iterable<?>) call(phase, "tasks"))) {
        ofPekko += functionOf(task).getClass().getName().startsWith(PEKKO_CLUSTER) ? 1 : 0;
      }
      return ofPekko != TASKS_WITHOUT_SINGLETON;
    } catch (ReflectiveOperationException | RuntimeException otherVersion) {
      return true;
    }
  }

  private static Object call(Object target, String name) throws ReflectiveOperationException {
    Method method = target.getClass().getDeclaredMethod(name);
    method.setAccessible(true);
    return method.invoke(target);
  }

  private static Object functionOf(Object task) throws ReflectiveOperationException {
    for (Field field : task.getClass().getDeclaredFields()) {
      if (field.getType().equals(Function0.class)) {
        field.setAccessible(true);
        return field.get(task);
      }
    }
    throw new NoSuchFieldException("the function of " + task.getClass());
  }

  /** Each member has the role of its data center. An older one that is leaving may hand over. */
  private static boolean mayBeOldest(Cluster cluster) {
    Member self = cluster.selfMember();
    List<Member> older =
        StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
            .filter(other -> other.dataCenter().equals(self.dataCenter()))
            .filter(other -> other.status().equals(MemberStatus.up()) && other.isOlderThan(self))
            .toList();
    return self.getRoles().stream()
        .anyMatch(role -> older.stream().noneMatch(other -> other.hasRole(role)));
  }
}
