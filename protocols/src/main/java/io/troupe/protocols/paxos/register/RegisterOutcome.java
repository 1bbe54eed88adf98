package io.troupe.protocols.paxos.register;

/**
 * The outcome of a request, under its former name.
 *
 * @deprecated Use {@link ChangeOutcome}, where the cases are described.
 */
@Deprecated
public sealed interface RegisterOutcome {
  record Committed(RegisterState before, RegisterState after) implements RegisterOutcome {}

  record Rejected(Reason reason, String message) implements RegisterOutcome {}

  record Unknown(String message) implements RegisterOutcome {}

  enum Reason {
    OVERLOADED,
    TOO_LARGE,
    FULL,
    FAILED,
    TIMED_OUT,
    EXHAUSTED
  }

  /** Returns the same outcome under the former name. */
  static RegisterOutcome of(ChangeOutcome outcome) {
    if (outcome instanceof ChangeOutcome.Committed committed) {
      return new Committed(committed.before(), committed.after());
    } else if (outcome instanceof ChangeOutcome.Rejected rejected) {
      return new Rejected(Reason.valueOf(rejected.reason().name()), rejected.message());
    }
    return new Unknown(((ChangeOutcome.Unknown) outcome).message());
  }
}
