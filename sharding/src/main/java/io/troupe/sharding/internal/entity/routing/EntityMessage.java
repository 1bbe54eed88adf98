package io.troupe.sharding.internal.entity.routing;

/**
 * A message on its way to an entity.
 *
 * @param number is larger for messages that came to the sending region later
 * @param sinceNanos the clock of that region's node when it came; it may be held for a time from
 *     then
 */
public record EntityMessage(String entityId, Object content, long number, long sinceNanos) {}
