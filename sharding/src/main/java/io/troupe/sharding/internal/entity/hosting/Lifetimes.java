package io.troupe.sharding.internal.entity.hosting;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import scala.Option;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * The settings of Cluster Sharding by which entities of a type start and stop by themselves.
 *
 * @param idleTimeout after which an entity without messages is stopped; zero for never
 * @param mostAwake how many entities may be in memory on a node; 0 if that is not limited
 * @param areRemembered whether entities are started wherever their shard is led, until they are
 *     passivated
 * @param restartBackoff the pause before a remembered entity that has stopped is started again
 * @param all the settings that these come from
 */
public record Lifetimes(
    Duration idleTimeout,
    int mostAwake,
    boolean areRemembered,
    Duration restartBackoff,
    ClusterShardingSettings all) {
  public static Lifetimes of(Entity<?, ?> entity, ActorSystem<?> system) {
    ClusterShardingSettings settings =
        entity.settings().orElseGet(() -> ClusterShardingSettings.create(system));
    Option<Object> limit = settings.passivationStrategySettings().activeEntityLimit();
    Duration idle =
        settings.rememberEntities()
            ? Duration.ZERO
            : OptionConverters.toJava(settings.passivationStrategySettings().idleEntitySettings())
                .map(strategy -> Duration.ofNanos(strategy.timeout().toNanos()))
                .orElse(Duration.ZERO);
    return new Lifetimes(
        idle,
        settings.rememberEntities() || limit.isEmpty() ? 0 : (Integer) limit.get(),
        settings.rememberEntities(),
        DurationConverters.toJava(settings.tuningParameters().entityRestartBackoff()),
        settings);
  }
}
