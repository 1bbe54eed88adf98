package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.proto.rows.Delivery;
import java.time.Duration;
import java.util.SplittableRandom;

/** Computes the next attempt of a call, and its end, in milliseconds since 1970. Pure. */
final class CallTimes {
  private static final Duration LONGEST_NAMED_PAUSE = Duration.ofDays(366);

  /** Calls that have failed together spread over this part of their pause. */
  private static final double SPREAD = 0.2;

  private CallTimes() {}

  /** Returns the time from which the function gets no further attempt. */
  static long end(Delivery call, CallPolicy policy) {
    return policy
        .giveUpAfter()
        .map(time -> Math.min(call.getDue(), Long.MAX_VALUE / 2) + time.toMillis())
        .orElse(Long.MAX_VALUE);
  }

  /** Returns whether a call has used up its attempts, after so many more. */
  static boolean hasNoAttemptLeft(Delivery call, CallPolicy policy, int more) {
    return policy.maxAttempts().isPresent()
        && attemptsOf(call) + more >= policy.maxAttempts().getAsInt();
  }

  private static long attemptsOf(Delivery call) {
    return (long) call.getFailures() - call.getCall().getPause().getWithoutAttempt();
  }

  /** Returns the time of the attempt after one that has just failed. */
  static long afterFailure(Delivery call, CallPolicy policy, long nowMillis) {
    long pause = pauseMillis(call, policy);
    return after(pause - spread(call, pause), call, policy, nowMillis);
  }

  /** Does the same with a pause that the function has named, unless the policy's is longer. */
  static long afterNamedPause(Delivery call, CallPolicy policy, Duration named, long nowMillis) {
    long wanted =
        named.isNegative()
            ? 0
            : (named.compareTo(LONGEST_NAMED_PAUSE) < 0 ? named : LONGEST_NAMED_PAUSE).toMillis();
    return after(
        Math.max(pauseMillis(call, policy), wanted + spread(call, wanted)),
        call,
        policy,
        nowMillis);
  }

  /** Only the policy's own pauses double the next one. */
  private static long pauseMillis(Delivery call, CallPolicy policy) {
    return new Backoff(policy.firstPause(), policy.longestPause())
        .pause(attemptsOf(call) - call.getCall().getPause().getNamedPauses())
        .toMillis();
  }

  /** The key looks random, so it serves as a seed. */
  private static long spread(Delivery call, long pauseMillis) {
    long seed = ((long) call.getCall().getKey().hashCode() << Integer.SIZE) + call.getFailures();
    return (long) (pauseMillis * SPREAD * new SplittableRandom(seed).nextDouble());
  }

  private static long after(long pauseMillis, Delivery call, CallPolicy policy, long nowMillis) {
    return hasNoAttemptLeft(call, policy, 1)
        ? nowMillis
        : Math.max(nowMillis, Math.min(nowMillis + pauseMillis, end(call, policy)));
  }
}
