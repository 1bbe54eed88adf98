package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoVersion;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.internal.EntityPassivationStrategy;
import org.jspecify.annotations.Nullable;
import scala.Function0;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Chooses the entities of a shard that must be passivated because too many are active. Cluster
 * Sharding's own passivation strategy does that, which is internal to Pekko. Not thread-safe.
 */
public final class EntityLimit {
  private final ClusterShardingSettings settings;
  private final Set<String> excess = new LinkedHashSet<>();

  /** Null as long as there is no limit. */
  private @Nullable EntityPassivationStrategy strategy;

  private int limit;

  public EntityLimit(ClusterShardingSettings settings) {
    this.settings = settings;
  }

  /** Sets the limit of active entities. If there is one, set it before the first entity starts. */
  public void set(int limit) {
    if (limit == this.limit) {
      return; // a strategy would forget how often entities were used
    }
    this.limit = limit;
    if (strategy == null) {
      strategy = strategyFor(withPolicy(settings));
    }
    excess.addAll(CollectionConverters.asJava(strategy.limitUpdated(limit)));
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() throws ReflectiveOperationException {
    if (factory().getParameterCount() > 1) {
      clocks();
    }
  }

  private static Method factory() throws NoSuchMethodException {
    return PekkoVersion.isAtLeast2()
        ? EntityPassivationStrategy.class.getMethod(
            "apply", ClusterShardingSettings.class, Function0.class)
        : EntityPassivationStrategy.class.getMethod("apply", ClusterShardingSettings.class);
  }

  /** Pekko 2 asks for a clock. This is the one that Pekko 1 uses. */
  private static Function0<Object> clocks() throws ReflectiveOperationException {
    Object clock = Class.forName("org.apache.pekko.util.NanoClock").getConstructor().newInstance();
    return () -> clock;
  }

  private static EntityPassivationStrategy strategyFor(ClusterShardingSettings settings) {
    try {
      return (EntityPassivationStrategy)
          (PekkoVersion.isAtLeast2()
              ? factory().invoke(null, settings, clocks())
              : factory().invoke(null, settings));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a passivation strategy cannot be made: " + e, e);
    }
  }

  /** Pekko would ignore a limit that has no replacement policy. */
  private static ClusterShardingSettings withPolicy(ClusterShardingSettings settings) {
    ClusterShardingSettings.PassivationStrategySettings given =
        settings.passivationStrategySettings();
    return given.replacementPolicySettings().isEmpty()
        ? settings.withPassivationStrategy(given.withLeastRecentlyUsedReplacement())
        : settings;
  }

  /** Notes that an entity has got a message. */
  public void used(String entityId) {
    if (strategy != null) {
      excess.remove(entityId);
      excess.addAll(CollectionConverters.asJava(strategy.entityTouched(entityId)));
    }
  }

  /** Notes that the actor of an entity has terminated. */
  public void terminated(String entityId) {
    if (strategy != null) {
      strategy.entityTerminated(entityId);
    }
  }

  /** Returns the entities that must be passivated, each once. */
  public List<String> takeExcess() {
    if (excess.isEmpty()) {
      return List.of();
    }
    List<String> taken = List.copyOf(excess);
    excess.clear();
    return taken;
  }
}
