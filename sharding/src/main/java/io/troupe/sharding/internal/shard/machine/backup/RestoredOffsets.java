package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.Moment;
import io.troupe.sharding.internal.proto.restore.Opening;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the offsets of a restored store. The old cluster may have run on after the backup, and
 * projections may have stored its offsets. So the new ones lie beyond all that it can have reached
 * by now, and from there they follow the clock again. See {@link Counters}.
 */
public final class RestoredOffsets {
  /** By so much the clocks of any two nodes, old or new, may differ. */
  private static final long MAX_SKEW_TICKS = TimeUnit.DAYS.toMicros(1);

  private RestoredOffsets() {}

  /**
   * Returns the offsets with which all shards are opened.
   *
   * @param backup the moment of the backup that is restored
   * @param shards how many the new cluster has
   * @throws ArithmeticException if offsets would not fit into 63 bits
   */
  public static Opening of(Moment backup, int shards, long nowMillis) {
    long then = Counters.ticksAt(TimeUnit.MILLISECONDS.toMicros(backup.getMillis()));
    long now = Counters.ticksAt(TimeUnit.MILLISECONDS.toMicros(nowMillis));
    // Ticks that are ahead of the clock grow by one for each event, so never faster than the clock.
    long oldTicksThen =
        Math.max(
            backup.getPassedOffset() / backup.getShards(),
            Math.addExact(then, backup.getClockShift()));
    long oldTicksNow = Math.addExact(oldTicksThen, Math.max(0, now - then) + MAX_SKEW_TICKS);
    long passed = Math.multiplyExact(oldTicksNow, backup.getShards());
    long shift = Math.max(0, Math.addExact(passed / shards, MAX_SKEW_TICKS - now));
    if (shift >= Long.MAX_VALUE / shards - Counters.ticksAt(Long.MAX_VALUE)) {
      throw new ArithmeticException("offsets would overflow");
    }
    return Opening.newBuilder().setPassedOffset(passed).setClockShift(shift).build();
  }
}
