package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.base.EntitySettings;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings.PassivationStrategySettings;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings.TuningParameters;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.OptionConverters;

/**
 * The settings of Cluster Sharding and of Troupe by which a host runs one type of entity.
 *
 * @param leases whether the leaders of shards have leases
 * @param isUnderLease whether all messages are delivered under the lease, without a quorum
 * @param maxUnconfirmed messages in one shard that wait until a quorum confirms its leader
 * @param maxBuffered messages in one shard that wait for their entity to be passivated
 * @param stopTimeout after which entities are stopped that were sent their stop message because
 *     their shard is handed over
 * @param passivationTimeout after which an entity that is being passivated is stopped by force
 * @param activeEntityLimit on this node; 0 for none
 * @param remembersEntities whether entities start wherever their shard is led, until they are
 *     passivated
 * @param restartBackoff the pause before a remembered entity that has stopped starts again
 * @param startRate of the remembered entities of one shard
 */
public record HostSettings(
    boolean leases,
    boolean isUnderLease,
    int maxUnconfirmed,
    int maxBuffered,
    Duration stopTimeout,
    Optional<Duration> passivationTimeout,
    Optional<Idle> idle,
    int activeEntityLimit,
    boolean remembersEntities,
    Duration restartBackoff,
    Rate startRate) {
  private static final Duration PEKKO_HANDOFF_TIMEOUT = Duration.ofSeconds(60);

  /** Entities without a message for {@code timeout} are passivated at the next {@code interval}. */
  record Idle(Duration timeout, Duration interval) {}

  /** The number of entities that start at once, and then again after each {@code interval}. */
  record Rate(int entities, Duration interval) {
    static final Rate UNLIMITED = new Rate(Integer.MAX_VALUE, Duration.ZERO);
  }

  /** If Pekko and Troupe both have a key for one thing, Pekko's counts if it was changed. */
  public static HostSettings of(EntityType type, EntitySettings troupe) {
    ClusterShardingSettings pekko = type.settings();
    TuningParameters tuning = pekko.tuningParameters();
    PassivationStrategySettings passivation = pekko.passivationStrategySettings();
    boolean remembers = pekko.rememberEntities();
    Duration handoff = DurationConverters.toJava(tuning.handOffTimeout());
    return new HostSettings(
        troupe.leases(),
        troupe.underLease().contains(type.name()),
        troupe.maxHeldMessages(),
        troupe.maxBuffered(tuning.bufferSize()),
        handoff.equals(PEKKO_HANDOFF_TIMEOUT) ? troupe.stopTimeout() : timeOfEntities(handoff),
        troupe.passivationTimeout(),
        remembers ? Optional.empty() : idle(passivation),
        remembers || passivation.activeEntityLimit().isEmpty()
            ? 0
            : (Integer) passivation.activeEntityLimit().get(),
        remembers,
        DurationConverters.toJava(tuning.entityRestartBackoff()),
        startRate(tuning));
  }

  /** Cluster Sharding keeps five seconds of a hand-off for itself, and leaves entities one. */
  private static Duration timeOfEntities(Duration handoff) {
    return Duration.ofMillis(Math.max(1_000, handoff.minusSeconds(5).toMillis()));
  }

  private static Optional<Idle> idle(PassivationStrategySettings passivation) {
    return OptionConverters.toJava(passivation.idleEntitySettings())
        .filter(idle -> idle.timeout().toNanos() > 0)
        .map(idle -> {
          Duration timeout = DurationConverters.toJava(idle.timeout());
          return new Idle(
              timeout,
              OptionConverters.toJava(idle.interval())
                  .map(DurationConverters::toJava)
                  .orElse(timeout.dividedBy(2)));
        });
  }

  private static Rate startRate(TuningParameters tuning) {
    return tuning.entityRecoveryStrategy().equals("constant")
        ? new Rate(
            tuning.entityRecoveryConstantRateStrategyNumberOfEntities(),
            DurationConverters.toJava(tuning.entityRecoveryConstantRateStrategyFrequency()))
        : Rate.UNLIMITED;
  }
}
