package io.troupe.sharding.internal.migration.source;

import java.time.Instant;
import java.util.UUID;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.TimeBasedUUID;

/** The times in offsets of the class {@link TimeBasedUUID}, which count ticks of 100 ns. */
public final class TimeOffsets {
  public static final long TICKS_IN_MILLI = 10_000;

  /** A UUID counts from the year 1582. */
  private static final long TICKS_BEFORE_1970 = 0x01b21dd213814000L;

  private TimeOffsets() {}

  /** Returns the ticks since 1970; 0 for an offset of another class. */
  public static long ticksOf(Offset offset) {
    return offset instanceof TimeBasedUUID it ? it.value().timestamp() - TICKS_BEFORE_1970 : 0;
  }

  /** Returns the offset, or that of a time if this is later. */
  static Offset notBefore(Offset offset, Instant time) {
    long ticks = time.toEpochMilli() * TICKS_IN_MILLI;
    if (ticksOf(offset) >= ticks) {
      return offset;
    }
    long all = ticks + TICKS_BEFORE_1970;
    long lowMiddleVersionHigh = (all << 32) | ((all >>> 16) & 0xffff0000L) | 0x1000 | (all >>> 48);
    return Offset.timeBasedUUID(new UUID(lowMiddleVersionHigh, Long.MIN_VALUE));
  }
}
