package io.troupe.simulator.paxos;

import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.Standing;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An acceptor that does not believe that the others are members, until it thinks that it has begun
 * with them.
 */
final class BeginsAnew<I, O> implements SimulatedRole<I, O> {
  private final SimulatedRole<I, O> real;
  private final Function<I, Optional<Introduction>> answer;
  private final BiFunction<I, Introduction, I> with;

  /**
   * @param answer finds the introduction in an answer
   * @param with replaces it
   */
  BeginsAnew(
      SimulatedRole<I, O> real,
      Function<I, Optional<Introduction>> answer,
      BiFunction<I, Introduction, I> with) {
    this.real = real;
    this.answer = answer;
    this.with = with;
  }

  @Override
  public List<O> on(I input, long nowNanos) {
    I heard =
        answer
            .apply(input)
            .map(
                who ->
                    with.apply(
                        input,
                        new Introduction(
                            who.question(), Standing.outside(who.standing().log()), who.ballot())))
            .orElse(input);
    return real.on(heard, nowNanos);
  }

  @Override
  public long wakeAtNanos() {
    return real.wakeAtNanos();
  }
}
