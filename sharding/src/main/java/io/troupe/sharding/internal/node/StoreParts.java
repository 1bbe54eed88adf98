package io.troupe.sharding.internal.node;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * Starts and holds the parts that run wherever the store runs, but that the store does not know,
 * such as backups. Thread-safe.
 */
public final class StoreParts implements Extension {
  private static final ExtensionId<StoreParts> ID =
      new ExtensionId<>() {
        @Override
        public StoreParts createExtension(ActorSystem<?> system) {
          return new StoreParts();
        }
      };

  private final Map<Class<?>, Function<StoreNode, ?>> starters = new ConcurrentHashMap<>();
  private final Map<Class<?>, Object> started = new ConcurrentHashMap<>();

  private StoreParts() {}

  /**
   * Has a part started with the store, before the store hears of the ring group. Call it from
   * {@link io.troupe.actors.spi.NodeModule#attach}. Parts are started in no particular order.
   *
   * @param start must not call {@link StoreNode#get}, which waits for the part
   */
  public static <T> void add(ActorSystem<?> system, Class<T> type, Function<StoreNode, T> start) {
    ID.apply(system).starters.put(type, start);
  }

  /** Returns a part that was added, and starts the store if need be. */
  public static <T> T get(ActorSystem<?> system, Class<T> type) {
    StoreNode.get(system);
    return type.cast(Objects.requireNonNull(ID.apply(system).started.get(type), type.getName()));
  }

  static void start(ActorSystem<?> system, StoreNode store) {
    StoreParts parts = ID.apply(system);
    parts.starters.forEach((type, start) -> parts.started.put(type, start.apply(store)));
  }
}
