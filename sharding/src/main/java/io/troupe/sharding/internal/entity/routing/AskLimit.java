package io.troupe.sharding.internal.entity.routing;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Bounds the asks of one node to one type of entity, while they come faster than the store can
 * answer. Without a bound they would wait in the entities' mailboxes and stashes until all answers
 * are late, and for long after the overload has ended.
 *
 * <p>Many unanswered asks alone are no overload: they may be a burst, or wait for a failover, or
 * for something that their entities wait for. So there is no bound until all of this has held in
 * two windows in a row:
 *
 * <ul>
 *   <li>the store was never idle;
 *   <li>at the rate of answers, a new ask would wait for longer than its timeout;
 *   <li>either the queue grows fast: twice as many asks came as ended, and the quickest answer took
 *       a tenth of the timeout, and longer than in the window before;
 *   <li>or it has grown slowly: even the quickest answer took three quarters of the timeout.
 * </ul>
 *
 * <p>Then as many asks are let in as are answered in a quarter of the timeout. Entities that were
 * slower than that before get more: else each window would let in fewer than the one before, and
 * the bound would never end. Thread-safe.
 */
final class AskLimit {
  private static final long WINDOW_NANOS = Duration.ofMillis(100).toNanos();
  private static final int WINDOWS_TO_BEGIN = 2;
  private static final int WINDOWS_TO_END = 10;

  /** Fewer unanswered asks are no overload. */
  private static final int MIN_TO_BEGIN = 1_000;

  /** The number of asks that are always let in. Their answers show when the overload ends. */
  private static final int MIN_LIMIT = 100;

  private static final int UNLIMITED = Integer.MAX_VALUE;

  /** The counts of one window. */
  private static final class Window {
    private final long startNanos;
    private final long busyPeriod;
    private long fastestNanos = Long.MAX_VALUE;
    private double tookNanos;
    private int asked;
    private int answered;
    private int timedOut;
    private int refused;

    private Window(long startNanos, long busyPeriod) {
      this.startNanos = startNanos;
      this.busyPeriod = busyPeriod;
    }
  }

  private final LongSupplier busyPeriod;
  private final Consumer<Boolean> onOverload;
  private Window window;
  private double answersPerNano;
  private long fastestBeforeNanos = Long.MAX_VALUE;

  /** The mean time of an answer while about as many asks are answered as come. */
  private double usualNanos;

  private int unanswered;
  private int limit = UNLIMITED;

  /** Counts the windows in a row that speak for beginning the bound, or for ending it. */
  private int windows;

  /**
   * @param busyPeriod see {@link io.troupe.sharding.internal.shard.client.Activity#busyPeriod}
   * @param onOverload told true when the bound begins, and false when it ends
   */
  AskLimit(long nowNanos, LongSupplier busyPeriod, Consumer<Boolean> onOverload) {
    this.busyPeriod = busyPeriod;
    this.onOverload = onOverload;
    this.window = new Window(nowNanos, busyPeriod.getAsLong());
  }

  /** Returns whether an ask may be sent. If so, its end must be told. */
  synchronized boolean admit(long nowNanos, long timeoutNanos) {
    if (nowNanos - window.startNanos >= WINDOW_NANOS) {
      endWindow(nowNanos, timeoutNanos);
    }
    window.asked++;
    if (unanswered >= limit) {
      window.refused++;
      return false;
    }
    unanswered++;
    return true;
  }

  synchronized void answered(long tookNanos) {
    unanswered--;
    window.answered++;
    window.tookNanos += tookNanos;
    window.fastestNanos = Math.min(window.fastestNanos, tookNanos);
  }

  synchronized void timedOut() {
    unanswered--;
    window.timedOut++;
  }

  private void endWindow(long nowNanos, long timeoutNanos) {
    Window ended = window;
    window = new Window(nowNanos, busyPeriod.getAsLong());
    long lengthNanos = nowNanos - ended.startNanos;
    double rate = (double) ended.answered / lengthNanos;
    answersPerNano = (answersPerNano + rate) / 2;
    boolean wasBusy = window.busyPeriod == ended.busyPeriod;
    boolean wasLimited = limit != UNLIMITED;
    boolean isLimited;
    if (wasLimited) {
      int length = (int) Math.min(WINDOWS_TO_END, lengthNanos / WINDOW_NANOS);
      boolean goesOn = ended.refused > 0 || ended.asked > 1.1 * ended.answered;
      windows = wasBusy && goesOn ? 0 : windows + length;
      isLimited = windows < WINDOWS_TO_END;
    } else {
      boolean growsFast =
          ended.asked > 2 * (ended.answered + ended.timedOut)
              && ended.fastestNanos > timeoutNanos / 10
              && ended.fastestNanos - fastestBeforeNanos > WINDOW_NANOS / 4;
      boolean hasGrown =
          ended.asked > 1.1 * ended.answered && ended.fastestNanos > timeoutNanos / 4 * 3;
      boolean isOverloaded =
          wasBusy
              && ended.answered > 0
              && unanswered > Math.max(MIN_TO_BEGIN, Math.max(rate, answersPerNano) * timeoutNanos)
              && (growsFast || hasGrown);
      windows = isOverloaded ? windows + 1 : 0;
      isLimited = windows >= WINDOWS_TO_BEGIN;
      if (ended.answered > 0 && ended.asked <= 1.25 * ended.answered) {
        usualNanos += (ended.tookNanos / ended.answered - usualNanos) / 8;
      }
    }
    fastestBeforeNanos = ended.fastestNanos;
    limit = isLimited ? nextLimit(ended, timeoutNanos) : UNLIMITED;
    if (isLimited != wasLimited) {
      windows = 0;
      onOverload.accept(isLimited);
    }
  }

  /** The bound falls only while answers are too slow: else they are few because it is low. */
  private int nextLimit(Window ended, long timeoutNanos) {
    double wantedNanos =
        Math.max(timeoutNanos / 4.0, Math.min(0.75 * timeoutNanos, 1.5 * usualNanos));
    int wanted = (int) Math.min(UNLIMITED - 1, Math.max(MIN_LIMIT, answersPerNano * wantedNanos));
    boolean isTooSlow = ended.timedOut > 0 || ended.tookNanos > wantedNanos * ended.answered;
    return isTooSlow || limit == UNLIMITED ? wanted : Math.max(limit, wanted);
  }
}
