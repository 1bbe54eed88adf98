package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.util.Optional;

/** The ways in which an attempt of a call ends. */
sealed interface CallResult {
  /** Returns whether the call has ended without a result. */
  default boolean isFailure() {
    return false;
  }

  /** The call has an outcome, and this command gives it to the entity. */
  record Outcome(Serialized command, boolean isFailure) implements CallResult {}

  /**
   * The call has an outcome that its entity does not await.
   *
   * @param failure empty after a result
   */
  record Ended(Optional<String> failure) implements CallResult {
    @Override
    public boolean isFailure() {
      return failure.isPresent();
    }
  }

  /**
   * The call needs another attempt.
   *
   * @param nextAttempt in milliseconds since 1970
   * @param isUnusable whether the function has given an outcome of which no command can be made
   */
  record Retry(String why, long nextAttempt, Pause pause, boolean isUnusable)
      implements CallResult {}

  /** The attempt was not allowed to begin after all. That is no failure. */
  record NotBegun() implements CallResult {}

  /** The origins of the pause before a retry. */
  enum Pause {
    OF_POLICY,
    NAMED,
    /** The other system has no part in the failure, which does not count as an attempt. */
    OF_TIMER
  }
}
