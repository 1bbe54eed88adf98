package io.troupe.sharding;

/**
 * A row of a {@link View}, with the entity that has it.
 *
 * @param <V> the value of a row
 */
public record ViewRow<V>(ViewKey key, String entityType, String entityId, V value) {}
