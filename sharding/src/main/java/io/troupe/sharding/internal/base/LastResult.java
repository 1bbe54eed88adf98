package io.troupe.sharding.internal.base;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A pure function that remembers its last result, for an argument that seldom changes. Thread-safe.
 */
public final class LastResult<A, R> implements Function<A, R> {
  private record Known<A, R>(A argument, R result) {}

  private final Function<A, R> function;
  private volatile @Nullable Known<A, R> last;

  public LastResult(Function<A, R> function) {
    this.function = function;
  }

  /** Keeps the newer of two equal arguments, as comparing an object with itself is quick. */
  @Override
  public R apply(A argument) {
    Known<A, R> known = last;
    R result =
        known != null && Objects.equals(known.argument(), argument)
            ? known.result()
            : function.apply(argument);
    last = new Known<>(argument, result);
    return result;
  }
}
