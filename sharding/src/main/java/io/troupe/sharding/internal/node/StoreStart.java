package io.troupe.sharding.internal.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/**
 * Starts the work that runs wherever the store runs, but that the store does not know, such as
 * backups. Thread-safe.
 */
public final class StoreStart implements Extension {
  private static final ExtensionId<StoreStart> ID =
      new ExtensionId<>() {
        @Override
        public StoreStart createExtension(ActorSystem<?> system) {
          return new StoreStart();
        }
      };

  private final List<Consumer<StoreNode>> tasks = new CopyOnWriteArrayList<>();

  private StoreStart() {}

  /**
   * Runs a task when the store starts, before the store hears of the ring group. Call it from
   * {@link io.troupe.actors.spi.NodeModule#attach}.
   *
   * @param task must not call {@link StoreNode#get}, which waits for the task
   */
  public static void add(ActorSystem<?> system, Consumer<StoreNode> task) {
    ID.apply(system).tasks.add(task);
  }

  static void run(ActorSystem<?> system, StoreNode store) {
    ID.apply(system).tasks.forEach(task -> task.accept(store));
  }
}
