package io.troupe.sharding.internal.entity.once;

import java.util.HashSet;
import java.util.Set;

/**
 * Lets timers fill a quarter of an entity's stash, because the stash keeps their order. It counts
 * envelopes and not tickets: an envelope that is replaced or cancelled still takes room. Belongs to
 * the entity's actor.
 */
final class StashedTimers {
  /** Attempts must reach all of them in turn, before a ticket {@link Ticket#isAbandoned}. */
  private static final int MAX_ROOM = 1_024;

  private final Set<KeyedEnvelope> envelopes = new HashSet<>();
  private final int room;

  StashedTimers(int stashCapacity) {
    this.room = Math.min(MAX_ROOM, stashCapacity / 4);
  }

  /** Returns whether the envelope of a timer has got room. */
  boolean add(KeyedEnvelope envelope) {
    return envelopes.size() < room && envelopes.add(envelope);
  }

  void remove(KeyedEnvelope envelope) {
    if (!envelopes.isEmpty()) {
      envelopes.remove(envelope);
    }
  }
}
