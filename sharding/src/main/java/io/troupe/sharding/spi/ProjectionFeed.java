package io.troupe.sharding.spi;

/**
 * The query of this store that a projection reads. With it, any node can tell the projection's lag.
 *
 * @param name the tag, or the entity type
 * @param minSlice inclusive; without meaning for a tag
 * @param maxSlice inclusive; without meaning for a tag
 * @param isOfStates whether it gives changes of durable states, and not events
 */
public record ProjectionFeed(
    boolean isByTag, String name, int minSlice, int maxSlice, boolean isOfStates) {}
