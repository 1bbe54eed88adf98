package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.shard.machine.rows.DuePlace;

/**
 * Any number of receivers whose deliveries pause on disk for a while. A receiver that the filter
 * takes for one of them only waits as long as they do.
 */
final class SkippedReceivers {
  private ReceiverFilter receivers = new ReceiverFilter();
  private DuePlace first = DuePlace.AFTER_ALL;
  private long untilMillis = Long.MAX_VALUE;

  /** All receivers wait as long as the first. */
  void add(String receiver, long wantedMillis) {
    if (receivers.isEmpty()) {
      untilMillis = wantedMillis;
    }
    receivers.add(receiver);
  }

  boolean mayHave(String receiver) {
    return receivers.mayHave(receiver);
  }

  void passOver(DuePlace place) {
    first = first.min(place);
  }

  long untilMillis() {
    return untilMillis;
  }

  /** Forgets the receivers, and returns the first place that was passed over. */
  DuePlace clear() {
    DuePlace from = first;
    receivers = receivers.next();
    first = DuePlace.AFTER_ALL;
    untilMillis = Long.MAX_VALUE;
    return from;
  }
}
