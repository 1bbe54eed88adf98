package io.troupe.sharding;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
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
  private static final double MIN_RATE = 0.001;
  private static final int MAX_RATE = 1_000_000;

  private final Duration firstPause;
  private final Duration longestPause;
  private final @Nullable Duration giveUpAfter;
  private final Duration timeout;
  private final int atOnce;

  // 0 for no limit.
  private final double perSecond;
  private final int maxAttempts;

  private CallPolicy(
      Duration firstPause,
      Duration longestPause,
      @Nullable Duration giveUpAfter,
      Duration timeout,
      int atOnce,
      double perSecond,
      int maxAttempts) {
    this.firstPause = firstPause;
    this.longestPause = longestPause;
    this.giveUpAfter = giveUpAfter;
    this.timeout = timeout;
    this.atOnce = atOnce;
    this.perSecond = perSecond;
    this.maxAttempts = maxAttempts;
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
    Objects.requireNonNull(first, "first");
    Objects.requireNonNull(longest, "longest");
    return new CallPolicy(
        within("first pause", first, SHORTEST, LONGEST),
        within("longest pause", longest, first, LONGEST),
        null,
        Duration.ofSeconds(30),
        64,
        0,
        0);
  }

  /** Does the same as {@link #backoff(Duration, Duration)}, with Scala's durations. */
  public static CallPolicy backoff(FiniteDuration first, FiniteDuration longest) {
    Objects.requireNonNull(first, "first");
    Objects.requireNonNull(longest, "longest");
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
    return new CallPolicy(firstPause, longestPause, time, timeout, atOnce, perSecond, maxAttempts);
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
   * Returns this policy with the time after which an attempt has failed.
   *
   * <p>The timeout does not cancel the stage of that attempt, as the next attempt may return that
   * stage again: see {@link DurableCall.Function}. A node keeps up to 10,000 stages of a kind for
   * their next attempts, and beyond that forgets the oldest.
   *
   * @param time 1 ms to 1 hour
   */
  public CallPolicy timeout(Duration time) {
    within("timeout", time, SHORTEST, LONGEST_TIMEOUT);
    return new CallPolicy(
        firstPause, longestPause, giveUpAfter, time, atOnce, perSecond, maxAttempts);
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
    return new CallPolicy(
        firstPause, longestPause, giveUpAfter, timeout, attempts, perSecond, maxAttempts);
  }

  /** Returns the most attempts that one node has under way. */
  public int atOnce() {
    return atOnce;
  }

  /**
   * Returns this policy with the most attempts that begin per second, in the whole cluster. Each
   * node takes the share of the shards that it leads, so calls from few entities get only a part of
   * the rate.
   *
   * @param attempts 0.001 to 1,000,000
   */
  public CallPolicy perSecond(double attempts) {
    if (Double.isNaN(attempts) || attempts < MIN_RATE || attempts > MAX_RATE) {
      throw new IllegalArgumentException(
          "a policy allows %s attempts per second: give %s to %s"
              .formatted(attempts, MIN_RATE, MAX_RATE));
    }
    return new CallPolicy(
        firstPause, longestPause, giveUpAfter, timeout, atOnce, attempts, maxAttempts);
  }

  /** Returns the most attempts that begin per second; empty if there is no limit. */
  public OptionalDouble perSecond() {
    return perSecond > 0 ? OptionalDouble.of(perSecond) : OptionalDouble.empty();
  }

  /**
   * Returns this policy with the number of failed attempts after which a call is given up, as by
   * {@link #giveUpAfter(Duration)}. An attempt that a failover cuts off is not counted, and a
   * restore begins the count again.
   *
   * @param attempts at least 1
   */
  public CallPolicy maxAttempts(int attempts) {
    if (attempts < 1) {
      throw new IllegalArgumentException(
          "a policy allows %s attempts of a call: give 1 or more".formatted(attempts));
    }
    return new CallPolicy(
        firstPause, longestPause, giveUpAfter, timeout, atOnce, perSecond, attempts);
  }

  /** Returns the number of failed attempts after which a call is given up; empty for no limit. */
  public OptionalInt maxAttempts() {
    return maxAttempts > 0 ? OptionalInt.of(maxAttempts) : OptionalInt.empty();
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
