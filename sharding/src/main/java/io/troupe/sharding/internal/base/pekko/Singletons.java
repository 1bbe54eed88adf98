package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.ClassFile;
import io.troupe.persistence.internal.pekko.PekkoFeature;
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

  /** Throws if this version of Pekko does not fit. */
  static void check(ActorSystem system) throws ReflectiveOperationException {
    PekkoFeature.expect(
        tasksIn(
                system,
                CoordinatedShutdown.PhaseActorSystemTerminate(),
                CoordinatedShutdown.class.getName())
            > 0,
        "Pekko's own task of the coordinated shutdown is not found");
    ClassFile.of(
            PEKKO_CLUSTER + "singleton.ClusterSingletonManager", Cluster.class.getClassLoader())
        .requireNames("PhaseClusterExiting", "addTask");
  }

  private static boolean hasSingletonManager(ActorSystem system) {
    try {
      return tasksIn(system, CoordinatedShutdown.PhaseClusterExiting(), PEKKO_CLUSTER)
          != TASKS_WITHOUT_SINGLETON;
    } catch (ReflectiveOperationException | RuntimeException otherVersion) {
      // A node refuses such a version. A member on which Troupe never starts takes the safe side.
      return true;
    }
  }

  /** Counts the tasks of a phase whose code is in classes with a prefix. */
  private static int tasksIn(ActorSystem system, String phaseName, String prefix)
      throws ReflectiveOperationException {
    Object tasks = call(CoordinatedShutdown.get(system), "tasks");
    Method get = tasks.getClass().getMethod("get", String.class);
    Option<?> phase = (Option<?>) get.invoke(tasks, phaseName);
    int count = 0;
    if (phase.isDefined()) {
      for (Object task : CollectionConverters.asJava((Iterable<?>) call(phase.get(), "tasks"))) {
        count += functionOf(task).getClass().getName().startsWith(prefix) ? 1 : 0;
      }
    }
    return count;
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
