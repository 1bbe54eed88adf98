package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.Delivery;

/**
 * The place of a send or a timer in an index of due times.
 *
 * @param time in milliseconds since 1970; not negative
 * @param number the delivery's
 */
public record DuePlace(long time, long number) implements Comparable<DuePlace> {
  public static final DuePlace BEFORE_ALL = new DuePlace(0, 0);
  public static final DuePlace AFTER_ALL = new DuePlace(Long.MAX_VALUE, Long.MAX_VALUE);

  /**
   * Returns whether a delivery is due whatever clocks say: a send or a call that has not failed.
   */
  public static boolean isUntried(Delivery delivery) {
    return delivery.getFailures() == 0 && (!delivery.getId().hasTimer() || delivery.hasCall());
  }

  /**
   * Returns the place of the next attempt. No attempt of a timer comes before the timer's time. The
   * time of a send or a call is that of its write, whose clock may have been ahead.
   */
  public static DuePlace of(Delivery delivery) {
    if (delivery.getFailures() == 0) {
      return firstOf(delivery);
    }
    boolean keepsTime =
        delivery.hasCall() ? delivery.getNextAttempt() == 0 : delivery.getId().hasTimer();
    long earliest = keepsTime ? firstOf(delivery).time() : 0;
    return new DuePlace(
        Math.max(earliest, delivery.getNextAttempt()), delivery.getId().getNumber());
  }

  /** Returns the place of the first attempt, by which the stuck ones are listed. */
  public static DuePlace firstOf(Delivery delivery) {
    return new DuePlace(Math.max(0, delivery.getDue()), delivery.getId().getNumber());
  }

  public boolean isBefore(DuePlace other) {
    return compareTo(other) < 0;
  }

  public DuePlace min(DuePlace other) {
    return isBefore(other) ? this : other;
  }

  public DuePlace max(DuePlace other) {
    return isBefore(other) ? other : this;
  }

  @Override
  public int compareTo(DuePlace other) {
    return time != other.time ? Long.compare(time, other.time) : Long.compare(number, other.number);
  }
}
