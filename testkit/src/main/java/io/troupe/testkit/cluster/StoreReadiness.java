package io.troupe.testkit.cluster;

import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Asks a node's sharded store whether it is ready. The store is called by name, because {@code
 * troupe-sharding} is tested with this kit, and an application with groups alone does not have it.
 */
final class StoreReadiness {
  private static final String SHARDING = "io.troupe.sharding.";

  private StoreReadiness() {}

  /** Returns why a node is not ready; nothing if it is ready, or runs no store. */
  static List<?> objections(ActorSystem<?> system) {
    try {
      if (!system.settings().config().hasPath("troupe.sharding")
          || !(Boolean) callStatic("spi.StorePresence", "isStarted", system)) {
        return List.of();
      }
      return (List<?>)
          call(call(callStatic("ShardingAdmin", "get", system), "readiness"), "reasons");
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "the store cannot be asked: use troupe-testkit and troupe-sharding of one version", e);
    }
  }

  private static Object callStatic(String type, String method, ActorSystem<?> system)
      throws ReflectiveOperationException {
    return Class.forName(SHARDING + type).getMethod(method, ActorSystem.class).invoke(null, system);
  }

  private static Object call(Object owner, String method) throws ReflectiveOperationException {
    return owner.getClass().getMethod(method).invoke(owner);
  }
}
