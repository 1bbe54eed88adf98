package io.troupe.sharding.spi;

import java.time.Duration;

/**
 * The sends and timers that wait in the shards that one node leads. The counts of all nodes add up
 * to those of the store, except for shards that are between two leaders.
 *
 * @param timers also those that are not due yet
 * @param failing the sends and timers whose last attempt has failed
 * @param oldestDueAge how long the oldest send or timer has been due, by this node's clock; zero if
 *     none is due. A send is due from its write on
 */
public record DeliveryLevels(long sends, long timers, long failing, Duration oldestDueAge) {
  /** Nothing waits. */
  public static final DeliveryLevels NONE = new DeliveryLevels(0, 0, 0, Duration.ZERO);
}
