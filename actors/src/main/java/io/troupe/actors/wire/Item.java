package io.troupe.actors.wire;

/**
 * A message between nodes, as the simulator's {@code Audience} receives it. Every instance is an
 * {@code io.troupe.actors.internal.wire.Item}; this name keeps released programs linking.
 */
public interface Item {}
