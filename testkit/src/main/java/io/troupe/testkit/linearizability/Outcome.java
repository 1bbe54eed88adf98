package io.troupe.testkit.linearizability;

import java.util.Optional;

/**
 * The outcome of an operation, under its former name.
 *
 * @deprecated Use {@link OperationOutcome}.
 */
@Deprecated
public sealed interface Outcome<O> {
  Optional<O> output();

  /** Returns the same outcome under the former name. */
  static <O> Outcome<O> of(OperationOutcome<O> outcome) {
    return outcome instanceof OperationOutcome.Returned<O> returned
        ? new Returned<>(returned.value())
        : new Unknown<>();
  }

  /** Returns the same outcome under today's name. */
  default OperationOutcome<O> toOperationOutcome() {
    return this instanceof Returned<O> returned
        ? new OperationOutcome.Returned<>(returned.value())
        : new OperationOutcome.Unknown<>();
  }

  /** See {@link OperationOutcome.Returned}. */
  record Returned<O>(O value) implements Outcome<O> {
    @Override
    public Optional<O> output() {
      return Optional.of(value);
    }

    @Override
    public String toString() {
      return value.toString();
    }
  }

  /** See {@link OperationOutcome.Unknown}. */
  record Unknown<O>() implements Outcome<O> {
    @Override
    public Optional<O> output() {
      return Optional.empty();
    }

    @Override
    public String toString() {
      return "?";
    }
  }
}
