package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.routing.Keyed;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether a host believes that an attempt is a send's first, and so needs no look-up. The
 * attempt may be late, and the sender's next leader may have delivered the send. The shard would
 * then refuse the write, which stops the entity. Guarded by its {@link Tickets}.
 */
final class FirstAttempts {
  private final long sinceNanos;

  /** The largest number among the other attempts that came here, by the sender's shard. */
  private final Map<Integer, Long> repeatedUpTo = new HashMap<>();

  FirstAttempts(long sinceNanos) {
    this.sinceNanos = sinceNanos;
  }

  /** Call this or {@link #isFirst} for each attempt. */
  void note(Keyed send) {
    if (!send.keying().getIsFirst()) {
      repeatedUpTo.merge(send.keying().getSeen().getShard(), numberOf(send), Math::max);
    }
  }

  /** A new host does not know what the last one has got. */
  boolean isFirst(Keyed send, long nowNanos) {
    note(send);
    return numberOf(send) > repeatedUpTo.getOrDefault(send.keying().getSeen().getShard(), 0L)
        && nowNanos - sinceNanos > send.timeoutNanos();
  }

  private static long numberOf(Keyed send) {
    return send.keying().getKey().getSend().getNumber();
  }
}
