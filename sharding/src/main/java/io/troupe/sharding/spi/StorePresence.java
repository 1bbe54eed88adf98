package io.troupe.sharding.spi;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.node.StoreNode;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** Tells whether an application uses the sharded store, without starting it. */
public final class StorePresence {
  private static final String FOUNDERS = "troupe.sharding.founding-nodes";

  private StorePresence() {}

  /** Returns whether a configuration names founding nodes, or makes the store a default plugin. */
  public static boolean isConfigured(Config config) {
    Object founders = config.hasPath(FOUNDERS) ? config.getAnyRef(FOUNDERS) : "";
    return !(founders.equals("") || founders.equals(List.of()))
        || Stream.of("pekko.persistence.journal.plugin", "pekko.persistence.state.plugin")
            .filter(config::hasPath)
            .anyMatch(key -> config.getString(key).startsWith("troupe.sharding."));
  }

  /** Returns whether the store runs in {@code system}. Waits if it is just being started. */
  public static boolean isStarted(ActorSystem<?> system) {
    return StoreNode.isStarted(system);
  }
}
