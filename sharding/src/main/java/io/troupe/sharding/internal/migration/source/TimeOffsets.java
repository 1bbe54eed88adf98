package io.troupe.sharding.internal.migration.source;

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
}
