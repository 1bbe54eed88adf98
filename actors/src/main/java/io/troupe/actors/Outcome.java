package io.troupe.actors;

import java.util.function.Function;

/**
 * The outcome of a write or a read.
 *
 * @param <R> the state machine's replies
 */
public sealed interface Outcome<R> {
  /** Calls the function for this kind of outcome, and returns its result. */
  <T> T match(
      Function<Committed<R>, T> committed,
      Function<Rejected<R>, T> rejected,
      Function<Unknown<R>, T> unknown);

  /**
   * The request succeeded. The command of a write is committed and applied. The reply to a read
   * reflects every write that was acknowledged before the read began.
   *
   * @param index for a write, the command's index in the log; for a read, the last index that was
   *     applied to the state
   */
  record Committed<R>(R reply, long index) implements Outcome<R> {
    @Override
    public <T> T match(
        Function<Committed<R>, T> committed,
        Function<Rejected<R>, T> rejected,
        Function<Unknown<R>, T> unknown) {
      return committed.apply(this);
    }
  }

  /**
   * The command is in no log and never will be: it is safe to try again.
   *
   * @param reason why it was rejected
   * @param message an explanation, for logs and people
   */
  record Rejected<R>(Reason reason, String message) implements Outcome<R> {
    @Override
    public <T> T match(
        Function<Committed<R>, T> committed,
        Function<Rejected<R>, T> rejected,
        Function<Unknown<R>, T> unknown) {
      return rejected.apply(this);
    }
  }

  /**
   * The command may be committed, now or later, or not: the leader changed or did not answer in
   * time. To find out, read the state; repeat the command only if it is idempotent. A read with
   * this outcome can always be repeated.
   */
  record Unknown<R>(String message) implements Outcome<R> {
    @Override
    public <T> T match(
        Function<Committed<R>, T> committed,
        Function<Rejected<R>, T> rejected,
        Function<Unknown<R>, T> unknown) {
      return unknown.apply(this);
    }
  }

  /** The reason for which a request was rejected. */
  enum Reason {
    /** Too many requests are pending; try again later. */
    OVERLOADED,
    /** No leader is known, or it changed; try again. */
    NO_LEADER,
    /** The command is larger than {@code troupe.client.max-command-bytes}. */
    TOO_LARGE,
    /** The group does not run here, or has stopped after an error that the log names. */
    STOPPED,
    /** The group was destroyed, see {@link Group#destroy}. */
    DESTROYED
  }
}
