package io.troupe.sharding.internal.shard.machine;

import java.util.Arrays;
import java.util.List;

/** A set of numbers that takes little room if most of them follow one another. Not thread-safe. */
final class NumberRuns {
  /** The first and the last number of each run, in order, up to {@link #end}. */
  private long[] bounds;

  private int end;

  /**
   * @param bounds as {@link #bounds()} returns them
   */
  NumberRuns(List<Long> bounds) {
    this.bounds = bounds.stream().mapToLong(Long::longValue).toArray();
    this.end = bounds.size();
  }

  boolean contains(long number) {
    int next = runAfter(number);
    return next > 0 && bounds[next - 1] >= number;
  }

  /** Adds a number that is not in the set. */
  void add(long number) {
    int next = runAfter(number);
    boolean joinsPrevious = next > 0 && bounds[next - 1] == number - 1;
    boolean joinsNext = next < end && bounds[next] == number + 1;
    if (joinsPrevious && joinsNext) {
      remove(next - 1, next + 1);
    } else if (joinsPrevious) {
      bounds[next - 1] = number;
    } else if (joinsNext) {
      bounds[next] = number;
    } else {
      if (end == bounds.length) {
        bounds = Arrays.copyOf(bounds, 2 * end + 2);
      }
      System.arraycopy(bounds, next, bounds, next + 2, end - next);
      bounds[next] = number;
      bounds[next + 1] = number;
      end += 2;
    }
  }

  /** Drops the runs that end below a number. */
  void dropBelow(long number) {
    int kept = 0;
    while (kept < end && bounds[kept + 1] < number) {
      kept += 2;
    }
    if (kept > 0) {
      remove(0, kept);
    }
  }

  /** Returns the first and the last number of each run, in order. */
  List<Long> bounds() {
    return Arrays.stream(bounds, 0, end).boxed().toList();
  }

  /** Returns the place of the first run that begins after a number. Most numbers are the newest. */
  private int runAfter(long number) {
    int next = end;
    while (next > 0 && bounds[next - 2] > number) {
      next -= 2;
    }
    return next;
  }

  private void remove(int from, int to) {
    System.arraycopy(bounds, to, bounds, from, end - to);
    end -= to - from;
  }
}
