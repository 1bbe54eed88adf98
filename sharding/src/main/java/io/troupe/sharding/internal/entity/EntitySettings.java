package io.troupe.sharding.internal.entity;

import com.typesafe.config.Config;
import java.time.Duration;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;

/**
 * The bounds of a region, from {@code troupe.sharding.entities}.
 *
 * @param maxHeldMessages that wait for their shard to have a leader
 * @param maxHeldTime of one message
 * @param refusesHopelessAsks whether asks that would time out in an overload fail at once
 */
record EntitySettings(int maxHeldMessages, Duration maxHeldTime, boolean refusesHopelessAsks) {
  private static final int PEKKO_BUFFER_SIZE = 100_000;

  /** Reads them from an ActorSystem's configuration. */
  static EntitySettings read(Config system) {
    Config entities = system.getConfig("troupe.sharding.entities");
    return new EntitySettings(
        entities.getInt("max-held-messages"),
        entities.getDuration("max-held-time"),
        entities.getBoolean("refuse-hopeless-asks"));
  }

  /** Returns those of one type: Pekko's {@code buffer-size} counts unless it has its default. */
  EntitySettings with(ClusterShardingSettings type) {
    int bufferSize = type.tuningParameters().bufferSize();
    return bufferSize == PEKKO_BUFFER_SIZE
        ? this
        : new EntitySettings(bufferSize, maxHeldTime, refusesHopelessAsks);
  }
}
