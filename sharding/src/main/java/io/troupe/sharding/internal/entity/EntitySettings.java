package io.troupe.sharding.internal.entity;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * The bounds of a type of entity on one node, from {@code troupe.sharding.entities}.
 *
 * @param maxHeldMessages that wait for their shard to have a leader
 * @param maxHeldTime of one message
 * @param refusesHopelessAsks whether asks fail at once in an overload
 */
record EntitySettings(int maxHeldMessages, Duration maxHeldTime, boolean refusesHopelessAsks) {
  /** Reads them from an ActorSystem's configuration. */
  public static EntitySettings read(Config system) {
    Config entities = system.getConfig("troupe.sharding.entities");
    return new EntitySettings(
        entities.getInt("max-held-messages"),
        entities.getDuration("max-held-time"),
        entities.getBoolean("refuse-hopeless-asks"));
  }
}
