package io.troupe.protocols.support;

/**
 * The support between this node and a life of another one, as this node knows it. Each sends the
 * other a {@link Beat} every so often. Support lasts for a fixed time. What is given counts from
 * when the heartbeat arrived that asked for it, what is received from when the own heartbeat was
 * sent, and a fifth less: so clocks may differ by a tenth in speed.
 *
 * <p>Support has a number. When it has ended, it is given again under the next one, so that nobody
 * takes the new support for the old.
 *
 * <p>Thread-safe.
 */
public final class Support {
  /** Answers to older beats than so many come too late to matter. */
  private static final int REMEMBERED = 16;

  /** So many beats come in the time for which support lasts, unless the caller knows better. */
  private static final int USUAL_BEATS = 6;

  private final long durationNanos;
  private final long[] sentNanos = new long[REMEMBERED];
  private final Grace grace;
  private long count;
  private long heard;
  private long givenNumber;
  private long givenUntil;
  private long receivedNumber;
  private long receivedUntil;

  /** The time of sending of the latest beat that the other node has answered. */
  private long answeredNanos;

  /**
   * @param durationNanos how long support lasts; the same on both nodes, several times the interval
   *     of the heartbeats
   * @param firstNumber larger than any number that this node gave in an earlier life
   */
  public Support(long durationNanos, long firstNumber, long nowNanos) {
    this.durationNanos = durationNanos;
    this.grace = new Grace(durationNanos, nowNanos);
    this.givenNumber = firstNumber;
    this.givenUntil = nowNanos;
    this.receivedUntil = nowNanos;
    this.answeredNanos = nowNanos - 2 * durationNanos;
  }

  /** Returns the next heartbeat, which is sent at once. */
  public synchronized Beat beat(long nowNanos) {
    count++;
    sentNanos[(int) (count % REMEMBERED)] = nowNanos;
    return new Beat(count, heard, givenNumber);
  }

  /**
   * Takes the other node's heartbeat. One that is older than another which came before is ignored.
   */
  public void onBeat(Beat beat, long nowNanos) {
    onBeat(beat, durationNanos, durationNanos / USUAL_BEATS, nowNanos);
  }

  /**
   * Takes the heartbeat of a node that may keep its support for less than the duration.
   *
   * @param keptNanos the longest support that the other node keeps, also if it is restarted
   * @param usualGapNanos the longest time between two heartbeats that are punctual
   */
  public synchronized void onBeat(Beat beat, long keptNanos, long usualGapNanos, long nowNanos) {
    if (beat.count() <= heard || beat.heard() > count) {
      return;
    }
    if (heard > 0) {
      grace.onGap(nowNanos - (givenUntil - durationNanos), usualGapNanos, nowNanos);
    }
    heard = beat.count();
    if (nowNanos >= givenUntil) {
      givenNumber++;
    }
    givenUntil = nowNanos + durationNanos;
    if (beat.heard() > 0 && beat.heard() > count - REMEMBERED) {
      long asked = sentNanos[(int) (beat.heard() % REMEMBERED)];
      long until = asked + Math.min(durationNanos, keptNanos) / 5 * 4;
      boolean isSame = beat.number() == receivedNumber;
      receivedUntil = isSame ? Math.max(receivedUntil, until) : until;
      receivedNumber = beat.number();
      answeredNanos = asked;
    }
  }

  /**
   * Returns whether this node supports the other, which has heard it within twice the duration.
   * That an answer is a little late only matters to those who rely on the support.
   */
  synchronized boolean isMutual(long nowNanos) {
    return nowNanos < givenUntil && nowNanos - answeredNanos < 2 * durationNanos;
  }

  /** Returns whether the support is mutual, or has been so within the {@link Grace}. */
  synchronized boolean wasLatelyMutual(long nowNanos) {
    return isMutual(nowNanos - grace.nanosAt(nowNanos));
  }

  /** Returns the count of the other node's latest heartbeat; 0 if none has come. */
  synchronized long heard() {
    return heard;
  }

  /** Returns the number of the support that is given; 0 if none is. */
  synchronized long given(long nowNanos) {
    return nowNanos < givenUntil ? givenNumber : 0;
  }

  /** Returns the number of the support that was received last. */
  synchronized long received() {
    return receivedNumber;
  }

  /** Returns until when the support of a number is received; in the past if it is not. */
  synchronized long receivedUntil(long number) {
    return number == receivedNumber ? receivedUntil : Long.MIN_VALUE;
  }

  /** Returns a number that was not given yet. */
  synchronized long next() {
    return givenNumber + 1;
  }

  /** Ends the support of the present number. Returns until when the other may still rely on it. */
  synchronized long withdraw() {
    givenNumber++;
    return givenUntil;
  }
}
