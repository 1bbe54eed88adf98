package io.troupe.sharding.internal.entity.hosting;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.cluster.sharding.internal.EntityPassivationStrategy;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings$;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Says which entities of a shard must stop because too many are awake. Cluster Sharding's own
 * passivation strategy chooses them. That class is internal to Pekko, and only this file uses it.
 */
final class EntityLimit {
  private final ClusterShardingSettings settings;
  private final Set<String> surplus = new LinkedHashSet<>();

  /** Is null as long as there is no limit. */
  private @Nullable EntityPassivationStrategy strategy;

  private int most;

  EntityLimit(ClusterShardingSettings settings) {
    this.settings = settings;
  }

  /** So many entities may be awake. If there is a limit, it is set before the first one starts. */
  void set(int most) {
    if (most == this.most) {
      return; // a strategy would forget how often entities were used
    }
    this.most = most;
    if (strategy == null) {
      strategy =
          EntityPassivationStrategy.apply(
              ClusterShardingSettings$.MODULE$.toClassicSettings(withPolicy(settings)));
    }
    surplus.addAll(CollectionConverters.asJava(strategy.limitUpdated(most)));
  }

  /** Pekko would ignore a limit that has no replacement policy. */
  private static ClusterShardingSettings withPolicy(ClusterShardingSettings settings) {
    ClusterShardingSettings.PassivationStrategySettings given =
        settings.passivationStrategySettings();
    return given.replacementPolicySettings().isEmpty()
        ? settings.withPassivationStrategy(given.withLeastRecentlyUsedReplacement())
        : settings;
  }

  /** An entity has got a message. */
  void used(String entityId) {
    if (strategy != null) {
      surplus.remove(entityId);
      surplus.addAll(CollectionConverters.asJava(strategy.entityTouched(entityId)));
    }
  }

  /** The actor of an entity has ended. */
  void ended(String entityId) {
    if (strategy != null) {
      strategy.entityTerminated(entityId);
    }
  }

  /** Returns the entities that must stop, each once. */
  List<String> takeSurplus() {
    List<String> taken = List.copyOf(surplus);
    surplus.clear();
    return taken;
  }
}
