package io.troupe.sharding;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/**
 * The pauses and limits of one kind of {@link DurableCall}. Each method throws an {@link
 * IllegalArgumentException} for a value out of its range. A policy is not stored, so a new one also
 * holds for the calls that wait, from their next attempts on. Immutable.
 *
 * <pre>{@code
 * CallPolicy.backoff(ofSeconds(1), ofMinutes(10)).giveUpAfter(ofDays(1)).atOnce(64)
 * }</pre>
 */
public final class CallPolicy {
  private static final Duration SHORTEST = Duration.ofMillis(1);
  private static final Duration LONGEST = Duration.ofDays(366);
  private static final Duration LONGEST_TIMEOUT = Duration.ofHours(1);
  private static final int MAX_AT_ONCE = 4_096;

  private final Duration firstPause;
  private final Duration longestPause;
  private final @Nullable Duration giveUpAfter;
  private final Duration timeout;
  private final int atOnce;

  private CallPolicy(
      Duration firstPause,
      Duration longestPause,
      @Nullable Duration giveUpAfter,
      Duration timeout,
      int atOnce) {
    this.firstPause = firstPause;
    this.longestPause = longestPause;
    this.giveUpAfter = giveUpAfter;
    this.timeout = timeout;
    this.atOnce = atOnce;
  }

  /**
   * Returns a policy whose pauses double after each failed attempt. Each pause is shortened at
   * random by up to a fifth. The policy never gives up, has a timeout of 30 s, and allows 64
   * attempts at once.
   *
   * @param first at least 1 ms
   * @param longest from {@code first} to 366 days
   */
  public static CallPolicy backoff(Duration first, Duration longest) {
    return new CallPolicy(
        within("first pause", first, SHORTEST, LONGEST),
        within("longest pause", longest, first, LONGEST),
        null,
        Duration.ofSeconds(30),
        64);
  }

  /** Does the same as {@link #backoff(Duration, Duration)}, with Scala's durations. */
  public static CallPolicy backoff(FiniteDuration first, FiniteDuration longest) {
    return backoff(DurationConverters.toJava(first), DurationConverters.toJava(longest));
  }

  /**
   * Returns this policy with a time after which no attempt begins, not even the first. The entity
   * then gets a {@link DurableCall.Failure} whose effect is unknown. Choose less than the time for
   * which the other system remembers keys.
   *
   * @param time from the call's event on, by the time of day; 1 ms to 366 days
   */
  public CallPolicy giveUpAfter(Duration time) {
    within("time to give up", time, SHORTEST, LONGEST);
    return new CallPolicy(firstPause, longestPause, time, timeout, atOnce);
  }

  /** Does the same as {@link #giveUpAfter(Duration)}, with Scala's duration. */
  public CallPolicy giveUpAfter(FiniteDuration time) {
    return giveUpAfter(DurationConverters.toJava(time));
  }

  /** Returns the time after which no attempt begins; empty if there is none. */
  public Optional<Duration> giveUpAfter() {
    return Optional.ofNullable(giveUpAfter);
  }

  /**
   * Returns this policy with the time after which an attempt has failed. A later result of that
   * attempt is ignored.
   *
   * @param time 1 ms to 1 hour
   */
  public CallPolicy timeout(Duration time) {
    within("timeout", time, SHORTEST, LONGEST_TIMEOUT);
    return new CallPolicy(firstPause, longestPause, giveUpAfter, time, atOnce);
  }

  /** Does the same as {@link #timeout(Duration)}, with Scala's duration. */
  public CallPolicy timeout(FiniteDuration time) {
    return timeout(DurationConverters.toJava(time));
  }

  /** Returns the time that one attempt may take. */
  public Duration timeout() {
    return timeout;
  }

  /**
   * Returns this policy with the most attempts that one node has under way for this kind of call.
   * An attempt counts until its timeout, or for as long as its function blocks.
   *
   * @param attempts 1 to 4,096
   */
  public CallPolicy atOnce(int attempts) {
    if (attempts < 1 || attempts > MAX_AT_ONCE) {
      throw new IllegalArgumentException(
          "a policy allows %s calls at once: give 1 to %s".formatted(attempts, MAX_AT_ONCE));
    }
    return new CallPolicy(firstPause, longestPause, giveUpAfter, timeout, attempts);
  }

  /** Returns the most attempts that one node has under way. */
  public int atOnce() {
    return atOnce;
  }

  public Duration firstPause() {
    return firstPause;
  }

  public Duration longestPause() {
    return longestPause;
  }

  private static Duration within(String what, Duration value, Duration least, Duration most) {
    if (Objects.requireNonNull(value, what).compareTo(least) < 0 || value.compareTo(most) > 0) {
      throw new IllegalArgumentException(
          "the %s of a policy is %s: give %s to %s".formatted(what, value, least, most));
    }
    return value;
  }
}
