package io.troupe.sharding;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A page of {@link ShardingAdmin#stuckDeliveries}.
 *
 * @param items the oldest first
 * @param hasMore whether the shards that have answered may have further ones. If so, the page may
 *     have fewer items than were asked for, or none
 * @param next where the next page begins; empty at the end, and below compatibility level 5
 * @param silentShards the shards that have not answered within five seconds. The page lacks their
 *     items, and later pages do not make up for that
 */
public record DeliveryPage(
    List<Item> items, boolean hasMore, Optional<String> next, List<Integer> silentShards) {

  /**
   * A send or a timer that has failed, or is overdue.
   *
   * @param receiver the persistence id to which a send goes; empty for a timer
   * @param timer the name of a timer; empty for a send
   * @param due the time of a send's write, or the time for which a timer is set
   * @param failures the number of attempts that have failed
   * @param lastFailure empty unless an attempt has failed
   */
  public record Item(
      DeliveryName name,
      Optional<String> receiver,
      Optional<String> timer,
      Instant due,
      int failures,
      Optional<String> lastFailure) {}

  /** Copies the lists. */
  public DeliveryPage {
    items = List.copyOf(items);
    silentShards = List.copyOf(silentShards);
  }
}
