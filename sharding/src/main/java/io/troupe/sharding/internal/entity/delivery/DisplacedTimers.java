package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Delivery;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the stashed timers that have given up their places in the index under an earlier leader.
 * Only that leader's stash had their order. So they return to their places before this leader
 * delivers any timer. Belongs to the {@link ShardDeliveries} of one term.
 */
final class DisplacedTimers {
  /** The numbers of those whose return the replica has not applied yet. */
  private final Set<Long> returning = new HashSet<>();

  private boolean hasSeenAll;
  private boolean hasOwn;

  /** Returns whether the deliveries of a kind must stay on disk for now. */
  boolean holdsBack(DueKind kind) {
    return (kind == DueKind.TIMERS || kind == DueKind.STASHED) && !areInPlace();
  }

  private boolean areInPlace() {
    return hasSeenAll && returning.isEmpty();
  }

  /**
   * Returns whether a delivery must return to its place, and then awaits that. The replica may
   * apply the last writes of an earlier leader late, so this also goes for changes.
   */
  boolean takes(Delivery delivery) {
    boolean isDisplaced =
        delivery.getId().hasTimer()
            && !delivery.hasCall()
            && DueKind.of(delivery) == DueKind.STASHED;
    return isDisplaced && !(hasOwn && areInPlace()) && returning.add(delivery.getId().getNumber());
  }

  /** Notes that a delivery has changed, or has gone. */
  void changed(Delivery before) {
    returning.remove(before.getId().getNumber());
  }

  /** Notes that all failed deliveries were offered to {@link #takes}. */
  void seenAll() {
    hasSeenAll = true;
  }

  /** Notes that this leader displaces a timer, whose order its own host's stash keeps. */
  void displacesOne() {
    hasOwn = true;
  }

  /** Forgets returns that may be lost. The failed deliveries are then read again. */
  void startOver() {
    hasSeenAll = areInPlace();
    returning.clear();
  }
}
