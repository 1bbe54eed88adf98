package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds the receivers in the {@link Overflow} that have only a few deliveries. A backlog begins
 * with one delivery too, so such receivers cannot be told from others when they lose their queues.
 * One scan of the index therefore counts the deliveries of all receivers, and changes keep the
 * counts current. Then the places of the stragglers are read again, the lowest {@link Arrival#rank}
 * first.
 *
 * <p>A receiver with up to four sends gets a queue at once. A timer does so only if it is its
 * entity's only one in the count, so that it overtakes none.
 */
final class Stragglers {
  private final DueKind kind;
  private final ReceiverCounts counts = new ReceiverCounts();

  /** For each rank, the first and the last place at which a straggler may be. */
  private final DuePlace[] first = new DuePlace[Arrival.RANKS_OF_FEW];

  private final DuePlace[] last = new DuePlace[Arrival.RANKS_OF_FEW];

  /** The counts have exactly the deliveries before this place. */
  private DuePlace uncounted = DuePlace.BEFORE_ALL;

  /** The time by which all stragglers were due. */
  private long dueMillis;

  /**
   * The first scan counts what was due by this time, so that later deliveries cannot prolong it.
   */
  private long firstScanUntilMillis = Long.MAX_VALUE;

  Stragglers(DueKind kind) {
    this.kind = kind;
    Arrays.fill(first, DuePlace.AFTER_ALL);
    Arrays.fill(last, DuePlace.BEFORE_ALL);
  }

  /** Notes due deliveries that stay on disk, from one place up to and including another. */
  void add(int rank, DuePlace from, DuePlace to, long nowMillis) {
    first[rank] = first[rank].min(from);
    last[rank] = last[rank].max(to);
    dueMillis = nowMillis;
    firstScanUntilMillis = Math.min(firstScanUntilMillis, nowMillis);
  }

  /**
   * Returns whether a low count shows that the delivery is one of few. During the first scan,
   * receivers with a backlog have low counts too, and would take the turns of the stragglers.
   */
  boolean hasFullCount(Delivery delivery) {
    return kind.dueAt(uncounted) > firstScanUntilMillis && hasCounted(delivery);
  }

  private boolean hasCounted(Delivery delivery) {
    return DuePlace.of(delivery).isBefore(uncounted);
  }

  /** Returns at least the number of counted deliveries that have the same receiver. */
  int countOf(Delivery delivery) {
    return counts.of(DueKind.receiverOf(delivery));
  }

  void entered(Delivery delivery) {
    if (hasCounted(delivery)) {
      counts.add(DueKind.receiverOf(delivery));
    }
  }

  void left(Delivery delivery) {
    if (hasCounted(delivery)) {
      counts.remove(DueKind.receiverOf(delivery));
    }
  }

  /** The stragglers of a range are about to get queues, or to be added again. */
  void read(DueFeed.Range range) {
    if (range.covers(uncounted)) {
      for (Delivery delivery : range.deliveries()) {
        if (DueKind.of(delivery) == kind && !hasCounted(delivery)) {
          counts.add(DueKind.receiverOf(delivery));
        }
      }
      uncounted = range.until();
    }
    for (int rank = 0; rank < first.length; rank++) {
      if (range.covers(first[rank])) {
        first[rank] = last[rank].isBefore(range.until()) ? DuePlace.AFTER_ALL : range.until();
      }
    }
  }

  /**
   * Returns the place from which to read.
   *
   * @param fullRank the lowest rank for which there is no room in memory
   */
  Optional<DuePlace> nextRead(int fullRank) {
    for (int rank = 0; rank < first.length; rank++) {
      if (!first[rank].equals(DuePlace.AFTER_ALL)) {
        if (kind.dueAt(uncounted) <= dueMillis) {
          return Optional.of(uncounted);
        }
        return rank < fullRank ? Optional.of(first[rank]) : Optional.empty();
      }
    }
    return Optional.empty();
  }
}
