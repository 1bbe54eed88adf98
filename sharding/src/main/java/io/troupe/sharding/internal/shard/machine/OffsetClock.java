package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.store.Command;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The clock that the offsets of a node's writes follow, in microseconds since 1970.
 *
 * <p>A new leader moves its shard's offsets some seconds ahead ({@link LeaderPromises}). So that
 * later writes to other shards still get later offsets, this clock moves ahead too when the node
 * hears of that. It then runs slowly until the time of day has caught up. Only the order between
 * shards depends on it. Thread-safe.
 */
public final class OffsetClock {
  /** Offsets that are further ahead come from a wrong clock, which must not spread. */
  private static final long MAX_AHEAD = TimeUnit.SECONDS.toMicros(15);

  private static final int SLOWER = 8;

  private final LongSupplier timeOfDay;

  /** The time that the slow clock would have shown in 1970. */
  private final AtomicLong slowStart = new AtomicLong();

  public OffsetClock(LongSupplier timeOfDay) {
    this.timeOfDay = timeOfDay;
  }

  /** Returns the writer's time of day, or 0 if the command stores neither events nor a state. */
  public static long timeOf(Command command) {
    return command.hasAppend()
        ? command.getAppend().getClock()
        : TimeUnit.MILLISECONDS.toMicros(command.getChangeState().getTimestamp());
  }

  /** Notes the time that a shard's offsets have reached. */
  public void follow(long reached) {
    long now = timeOfDay.getAsLong();
    long start = reached + 1 - now / SLOWER;
    if (reached > now && !isTooFarAhead(start, now)) {
      slowStart.updateAndGet(old -> isTooFarAhead(old, now) ? start : Math.max(old, start));
    }
  }

  /** Returns this clock's time for a command, or 0 if the command's own time is late enough. */
  public long timeFor(Command command) {
    long own = timeOf(command);
    long start = slowStart.get();
    long slow = start + own / SLOWER;
    return own > 0 && slow > own && !isTooFarAhead(start, timeOfDay.getAsLong()) ? slow : 0;
  }

  /** This clock itself is too far ahead after the time of day was set back. */
  private static boolean isTooFarAhead(long start, long now) {
    return start + now / SLOWER - now > MAX_AHEAD;
  }
}
