package io.troupe.sharding;

import java.util.function.Function;

/**
 * The result of a change that an operator has asked for: done, refused or unknown. Every change of
 * {@link ShardingAdmin} is safe to ask for again.
 *
 * @param <T> what a change that is done returns
 */
public sealed interface AdminResult<T> {
  /** The change is decided, and survives the failure of any minority of the nodes. */
  record Done<T>(T value) implements AdminResult<T> {}

  /**
   * Nothing was changed, and nothing will be.
   *
   * @param message the reason, and what to do
   */
  record Refused<T>(String message) implements AdminResult<T> {}

  /**
   * The change may be done, wholly or in part, now or later, or not at all. Look at the {@linkplain
   * ShardingAdmin#status status}, or ask again.
   *
   * @param message what did not answer or succeed
   */
  record Unknown<T>(String message) implements AdminResult<T> {}

  /** Returns the result of the function for this case. */
  default <R> R match(
      Function<? super Done<T>, ? extends R> done,
      Function<? super Refused<T>, ? extends R> refused,
      Function<? super Unknown<T>, ? extends R> unknown) {
    if (this instanceof Done<T> it) {
      return done.apply(it);
    }
    return this instanceof Refused<T> it ? refused.apply(it) : unknown.apply((Unknown<T>) this);
  }
}
