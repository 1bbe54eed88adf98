package io.troupe.testkit.linearizability;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The behavior of an object whose operations come one after another: the specification that a
 * concurrent history is checked against.
 *
 * <p>A model is deterministic and total: every input can be applied in every state. States are
 * immutable and have {@code equals} and {@code hashCode}; the checker keeps many of them. Inputs
 * and outputs have both, too.
 *
 * @param <S> a state of one part of the object, see {@link #partition}
 * @param <I> what an operation asks
 * @param <O> what it answers
 */
public interface Model<S, I, O> {

  /** Returns the state before any operation. */
  S initial();

  /** Returns what {@code input} answers in {@code state}, and the state after it. */
  Step<S, O> apply(S state, I input);

  /**
   * Returns the part of the object that {@code input} concerns, as a key for a hash map. Operations
   * of different parts must not influence each other; each part starts in the {@link #initial}
   * state and is checked alone, which is what makes long histories feasible.
   */
  default Object partition(I input) {
    return "all";
  }

  /**
   * Returns whether an operation with this input and this outcome leaves <em>every</em> state as it
   * is, in which it can have this outcome: a read, a compare-and-set that returned false. False is
   * always correct; true spares the checker most of its work.
   */
  default boolean isObserver(I input, OperationOutcome<O> outcome) {
    return false;
  }

  /**
   * Simplifies the operations of unknown outcome in {@code part}, so that the checker need not try
   * equivalent ones. The result maps each input to an input that may replace it, or to empty if the
   * operation may be left out.
   *
   * <p>This is correct if every linearization of the part stays valid when its operations of
   * unknown outcome are replaced or left out in this way, perhaps together with others of unknown
   * outcome. Mapping each input to itself is always correct.
   */
  default Function<I, Optional<I>> standIns(List<Operation<I, O>> part) {
    return Optional::of;
  }

  /**
   * Returns the unconditional form of {@code input}: an input that leads from <em>every</em> state
   * to the state that {@code input} leads to when it changes anything. For a compare-and-set that
   * is a write of the new value; for a write, the write itself. Empty is always correct; a result
   * helps to find contradictions sooner.
   */
  default Optional<I> unconditional(I input) {
    return Optional.empty();
  }
}
