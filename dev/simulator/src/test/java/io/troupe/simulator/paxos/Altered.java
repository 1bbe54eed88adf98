package io.troupe.simulator.paxos;

import io.troupe.protocols.paxos.AcceptorMembership;
import io.troupe.protocols.paxos.Introduction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Roles with a planted bug: what goes in or comes out is changed. */
final class Altered {
  private Altered() {}

  /** Changes each input. */
  static <I, O> SimulatedRole<I, O> in(SimulatedRole<I, O> real, Function<I, I> change) {
    return changed(real, (input, now) -> real.on(change.apply(input), now));
  }

  /** Changes each output, or drops or multiplies it. */
  static <I, O> SimulatedRole<I, O> out(SimulatedRole<I, O> real, Function<O, Stream<O>> change) {
    return changed(real, (input, now) -> real.on(input, now).stream().flatMap(change).toList());
  }

  /** Confirms every write as soon as it is handed over (P4). */
  static <I, O> SimulatedRole<I, O> confirmsAtOnce(
      SimulatedRole<I, O> real, Function<O, Stream<I>> confirmation) {
    return changed(
        real,
        (input, now) -> {
          List<O> all = new ArrayList<>();
          for (O output : real.on(input, now)) {
            all.add(output);
            confirmation.apply(output).forEach(it -> all.addAll(real.on(it, now)));
          }
          return all;
        });
  }

  /**
   * Hides that an acceptor is a member, so that one who hears this thinks that they begin together.
   */
  static Introduction asOutsider(Introduction who) {
    return new Introduction(
        who.question(), AcceptorMembership.outside(who.standing().log()), who.ballot());
  }

  /** Takes each input with {@code step}, and wakes when the real role does. */
  static <I, O> SimulatedRole<I, O> changed(
      SimulatedRole<I, O> real, BiFunction<I, Long, List<O>> step) {
    return new SimulatedRole<>() {
      @Override
      public List<O> on(I input, long nowNanos) {
        return step.apply(input, nowNanos);
      }

      @Override
      public long wakeAtNanos() {
        return real.wakeAtNanos();
      }
    };
  }
}
