package io.troupe.sharding.internal.entity.routing;

import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way to an entity.
 *
 * @param number is larger for messages that came to the sending region later
 * @param sinceNanos the clock of that region's node when it came; it may be held for a time from
 *     then
 * @param sender what a classic entity sees as {@code sender()}
 */
public record EntityMessage(
    String entityId, Object content, long number, long sinceNanos, @Nullable ActorRef sender) {
  /** Makes a message without a sender. */
  public EntityMessage(String entityId, Object content, long number, long sinceNanos) {
    this(entityId, content, number, sinceNanos, null);
  }
}
