package io.troupe.actors;

import java.util.function.Function;

/**
 * The answer of a {@link Synod} to a proposal.
 *
 * @param <V> the values
 */
public sealed interface Decision<V> {
  /** Calls the function for this kind of decision, and returns its result. */
  <T> T match(
      Function<Chosen<V>, T> chosen,
      Function<Rejected<V>, T> rejected,
      Function<Unknown<V>, T> unknown);

  /**
   * This value is chosen, and stays so. It is the proposed value, or one that was chosen earlier.
   */
  record Chosen<V>(V value) implements Decision<V> {
    @Override
    public <T> T match(
        Function<Chosen<V>, T> chosen,
        Function<Rejected<V>, T> rejected,
        Function<Unknown<V>, T> unknown) {
      return chosen.apply(this);
    }
  }

  /**
   * The value was not proposed, and will not be by this call: it is safe to try again.
   *
   * @param reason {@code OVERLOADED}, {@code TOO_LARGE} or {@code STOPPED}
   * @param message an explanation, for logs and people
   */
  record Rejected<V>(Outcome.Reason reason, String message) implements Decision<V> {
    @Override
    public <T> T match(
        Function<Chosen<V>, T> chosen,
        Function<Rejected<V>, T> rejected,
        Function<Unknown<V>, T> unknown) {
      return rejected.apply(this);
    }
  }

  /**
   * This node does not know yet which value is chosen; the proposed one may be, now or later. It is
   * safe to propose again, this value or another, to find out.
   */
  record Unknown<V>(String message) implements Decision<V> {
    @Override
    public <T> T match(
        Function<Chosen<V>, T> chosen,
        Function<Rejected<V>, T> rejected,
        Function<Unknown<V>, T> unknown) {
      return unknown.apply(this);
    }
  }
}
