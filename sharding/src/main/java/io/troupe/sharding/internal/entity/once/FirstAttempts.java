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

  /** Call it for each attempt. A new host does not know what the last one has got. */
  boolean isFirst(Keyed send, long nowNanos) {
    int shard = send.keying().getSeen().getShard();
    long number = send.keying().getKey().getSend().getNumber();
    if (!send.keying().getIsFirst()) {
      repeatedUpTo.merge(shard, number, Math::max);
    }
    return number > repeatedUpTo.getOrDefault(shard, 0L)
        && nowNanos - sinceNanos > send.timeoutNanos();
  }
}
