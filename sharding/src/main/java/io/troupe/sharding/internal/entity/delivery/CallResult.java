package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.util.Optional;

/** The ways in which an attempt of a call ends. */
sealed interface CallResult {
  /** The call has an outcome, and this command gives it to the entity. */
  record Outcome(Serialized command) implements CallResult {}

  /**
   * The call has an outcome that its entity does not await.
   *
   * @param failure empty after a result
   */
  record Ended(Optional<String> failure) implements CallResult {}

  /**
   * The call needs another attempt.
   *
   * @param nextAttempt in milliseconds since 1970
   * @param isUnusable whether the function has given an outcome of which no command can be made
   */
  record Retry(String why, long nextAttempt, boolean isUnusable) implements CallResult {}
}
