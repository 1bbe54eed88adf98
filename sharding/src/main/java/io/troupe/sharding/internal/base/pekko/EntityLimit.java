package io.troupe.sharding.internal.base.pekko;

import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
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
  static void check(ActorSystem system) {
    new EntityLimit(ClusterShardingSettings.create(system)).set(1);
  }

  /** Pekko 2 also asks for a clock. Pekko 1 uses the one that is given here. */
  private static EntityPassivationStrategy strategyFor(ClusterShardingSettings settings) {
    Method apply =
        Stream.of(EntityPassivationStrategy.class.getMethods())
            .filter(it -> it.getName().equals("apply"))
            .findAny()
            .orElseThrow(() -> new NoSuchMethodError("EntityPassivationStrategy.apply"));
    try {
      if (apply.getParameterCount() == 1) {
        return (EntityPassivationStrategy) apply.invoke(null, settings);
      }
      Object clock =
          Class.forName("org.apache.pekko.util.NanoClock").getConstructor().newInstance();
      Function0<Object> clocks = () -> clock;
      return (EntityPassivationStrategy) apply.invoke(null, settings, clocks);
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
