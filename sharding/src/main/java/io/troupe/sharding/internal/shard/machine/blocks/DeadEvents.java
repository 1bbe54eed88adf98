package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Marks the events that are gone and still lie in a block. Writing a block again for each deleted
 * event would cost ten times the event, so the marks gather until a sweep is worthwhile. Not
 * thread-safe.
 */
public final class DeadEvents {
  private static final int BLOCKS_IN_STEP = 64;
  private static final int MARKS_IN_STEP = 4_096;
  private static final int BYTES_IN_STEP = 1 << 20;

  private final BlockKeys keys;
  private final Overlay overlay;
  private final EventLog log;
  private boolean mayHaveAny;

  public DeadEvents(BlockKeys keys, Overlay overlay, EventLog log) {
    this.keys = keys;
    this.overlay = overlay;
    this.log = log;
  }

  /** Looks whether any mark is stored. */
  public void read() {
    mayHaveAny = overlay.firstKey(keys.allDead(), keys.allDead()).isPresent();
  }

  /** Returns false only if no event is marked. */
  public boolean mayHaveAny() {
    return mayHaveAny;
  }

  public void mark(long stream, EventAddress event) {
    overlay.putLongs(keys.dead(event.offset()), stream);
    mayHaveAny = true;
  }

  /** Begins to write each block again that has a marked event of some streams, by their numbers. */
  public Sweep sweep(LongPredicate streams) {
    return new Sweep(streams);
  }

  /** One pass over the marks. Marks that are added meanwhile may stay. */
  public final class Sweep {
    private final LongPredicate streams;
    private long next;

    private Sweep(LongPredicate streams) {
      this.streams = streams;
    }

    /** Takes a step, and returns whether that was the last. */
    public boolean step() {
      long maxBytes = overlay.bytes() + BYTES_IN_STEP;
      int[] marksLeft = {overlay.limit(MARKS_IN_STEP)};
      for (int blocks = overlay.limit(BLOCKS_IN_STEP);
          blocks > 0 && marksLeft[0] > 0 && overlay.bytes() < maxBytes;
          blocks--) {
        boolean[] isFound = {false};
        overlay.scan(
            keys.dead(next),
            keys.allDead(),
            (key, stream) -> {
              isFound[0] = streams.test(stream.getLong());
              next = ShardKeys.lastLong(key) + (isFound[0] ? 0 : 1);
              return --marksLeft[0] > 0 && !isFound[0];
            });
        if (isFound[0]) {
          log.rewrite(next, this::unmarkUpTo);
        } else if (marksLeft[0] > 0) {
          return true;
        }
      }
      return false;
    }

    private Set<Long> unmarkUpTo(long last) {
      NavigableSet<Long> dead = log.reader().deadWithin(next, last);
      dead.forEach(offset -> overlay.delete(keys.dead(offset)));
      next = dead.getLast() + 1;
      return dead;
    }
  }
}
