package io.troupe.actors;

import java.util.Optional;
import java.util.function.Function;

/**
 * The outcome of a request to a {@link ReplicatedRegister}.
 *
 * @param <S> the values
 */
public sealed interface RegisterOutcome<S> {
  /** Calls the function for this kind of outcome, and returns its result. */
  <T> T match(
      Function<Committed<S>, T> committed,
      Function<Rejected<S>, T> rejected,
      Function<Unknown<S>, T> unknown);

  /**
   * The change took effect once, at some moment between the request and this outcome. After a read,
   * or a comparison that failed, both values are equal; these are linearizable, too.
   *
   * @param before what the key held; empty if nothing
   * @param after what it holds since then; empty if nothing
   */
  record Committed<S>(Optional<S> before, Optional<S> after) implements RegisterOutcome<S> {
    @Override
    public <T> T match(
        Function<Committed<S>, T> committed,
        Function<Rejected<S>, T> rejected,
        Function<Unknown<S>, T> unknown) {
      return committed.apply(this);
    }
  }

  /**
   * The change did not take effect and never will: it is safe to try again.
   *
   * @param reason why it was rejected
   * @param message an explanation, for logs and people
   */
  record Rejected<S>(Reason reason, String message) implements RegisterOutcome<S> {
    @Override
    public <T> T match(
        Function<Committed<S>, T> committed,
        Function<Rejected<S>, T> rejected,
        Function<Unknown<S>, T> unknown) {
      return rejected.apply(this);
    }
  }

  /**
   * The change may have taken effect, or may yet, or not. To find out, read the key; repeat the
   * change only if it is idempotent. A read with this outcome can always be repeated.
   */
  record Unknown<S>(String message) implements RegisterOutcome<S> {
    @Override
    public <T> T match(
        Function<Committed<S>, T> committed,
        Function<Rejected<S>, T> rejected,
        Function<Unknown<S>, T> unknown) {
      return unknown.apply(this);
    }
  }

  /** The reason for which a request was not carried out. */
  enum Reason {
    /** Too many requests wait on this node; try again after a pause. */
    OVERLOADED,
    /** The value is larger than {@code troupe.paxos.max-value-bytes}. */
    TOO_LARGE,
    /**
     * Too many members have reached their limit of keys or bytes: {@code troupe.paxos.max-keys}.
     */
    FULL,
    /** The function threw, or the codec could not decode the stored value. */
    FAILED,
    /** No quorum answered in time; try again. */
    TIMED_OUT,
    /** The registers have stopped on this node, after an error that the log names. */
    STOPPED
  }
}
