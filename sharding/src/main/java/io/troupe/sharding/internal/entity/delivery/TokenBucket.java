package io.troupe.sharding.internal.entity.delivery;

import java.util.function.LongSupplier;

/**
 * Limits a rate. Time passes by either clock, so that a test which moves only the time of day need
 * not wait.
 */
final class TokenBucket {
  private final LongSupplier clock;
  private final LongSupplier timeOfDay;
  private long lastNanos;
  private long lastMillis;
  private double tokens = Double.MAX_VALUE;

  TokenBucket(LongSupplier clock, LongSupplier timeOfDay) {
    this.clock = clock;
    this.timeOfDay = timeOfDay;
    this.lastNanos = clock.getAsLong();
    this.lastMillis = timeOfDay.getAsLong();
  }

  /** Returns the milliseconds until there is a token; 0 if there is one. */
  long waitMillis(double perSecond, double capacity) {
    long nanos = clock.getAsLong();
    long millis = timeOfDay.getAsLong();
    double passed = (nanos - lastNanos) / 1e6;
    // The time of day is rounded, so only a larger step is a jump.
    passed = millis - lastMillis > passed + 1 ? (double) (millis - lastMillis) : passed;
    lastNanos = nanos;
    lastMillis = millis;
    tokens = Math.min(capacity, tokens + passed * perSecond / 1_000);
    return tokens >= 1 ? 0 : (long) Math.ceil((1 - tokens) * 1_000 / perSecond);
  }

  /** Call it after {@link #waitMillis} has returned 0. */
  void take() {
    tokens--;
  }
}
