package io.troupe.sharding.internal.entity;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.entity.routing.AskLimit;
import java.time.Duration;

/**
 * The bounds of a type of entity on one node, from {@code troupe.sharding.entities}.
 *
 * @param maxHeldMessages that wait for their shard to have a leader
 * @param maxHeldTime of one message
 * @param stopTimeout how long an entity may take to stop when its shard has another leader
 * @param leases whether the leaders of shards can be certain to be the only ones
 * @param refusesHopelessAsks whether an {@link AskLimit} applies
 */
public record EntitySettings(
    int maxHeldMessages,
    Duration maxHeldTime,
    Duration stopTimeout,
    boolean leases,
    boolean refusesHopelessAsks) {
  /** Reads them from an ActorSystem's configuration. */
  public static EntitySettings read(Config system) {
    Config entities = system.getConfig("troupe.sharding.entities");
    return new EntitySettings(
        entities.getInt("max-held-messages"),
        entities.getDuration("max-held-time"),
        entities.getDuration("stop-timeout"),
        system.getBoolean("troupe.sharding.raft.leases"),
        entities.getBoolean("refuse-hopeless-asks"));
  }
}
