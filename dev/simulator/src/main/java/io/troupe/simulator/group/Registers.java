package io.troupe.simulator.group;

import io.troupe.testkit.linearizability.Model;
import io.troupe.testkit.linearizability.Operation;
import io.troupe.testkit.linearizability.OperationOutcome;
import io.troupe.testkit.linearizability.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The registers that simulated clients change and read: numbers by key, 0 for an empty register.
 * Each operation is answered with the number that was there before it, so the answers put all
 * operations of a key in order.
 */
public final class Registers implements Model<Long, Registers.Input, Long> {
  public static final long EMPTY = 0;

  /** An operation on one register. */
  public sealed interface Input {
    int key();

    /** Returns what the operation makes of {@code before}. */
    long after(long before);
  }

  /** Leaves the register as it is. */
  public record Read(int key) implements Input {
    @Override
    public long after(long before) {
      return before;
    }
  }

  /** Puts a number that was never there. */
  public record Write(int key, long value) implements Input {
    @Override
    public long after(long before) {
      return value;
    }
  }

  /** Puts {@code value} if {@code expected} is there. */
  public record Cas(int key, long expected, long value) implements Input {
    @Override
    public long after(long before) {
      return before == expected ? value : before;
    }
  }

  /** Empties the register. */
  public record Delete(int key) implements Input {
    @Override
    public long after(long before) {
      return EMPTY;
    }
  }

  @Override
  public Long initial() {
    return EMPTY;
  }

  @Override
  public Step<Long, Long> apply(Long state, Input input) {
    return new Step<>(input.after(state), state);
  }

  @Override
  public Object partition(Input input) {
    return input.key();
  }

  @Override
  public boolean isObserver(Input input, OperationOutcome<Long> outcome) {
    return input instanceof Read
        || (input instanceof Cas cas
            && outcome.output().filter(before -> before != cas.expected).isPresent());
  }

  /**
   * Leaves out unanswered operations whose number nobody saw or expected: whoever came next was not
   * answered either, and is left out as well, as far as it changed nothing.
   */
  @Override
  public Function<Input, Optional<Input>> standIns(List<Operation<Input, Long>> part) {
    Set<Long> seen = new HashSet<>();
    for (Operation<Input, Long> operation : part) {
      operation.outcome().output().ifPresent(seen::add);
      if (operation.input() instanceof Cas cas) {
        seen.add(cas.expected);
      }
    }
    return input ->
        Optional.of(input)
            .filter(it ->
                it instanceof Delete
                    || (it instanceof Write write && seen.contains(write.value))
                    || (it instanceof Cas cas && seen.contains(cas.value)));
  }
}
