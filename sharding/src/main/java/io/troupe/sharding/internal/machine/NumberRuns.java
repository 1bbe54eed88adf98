package io.troupe.sharding.internal.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A set of numbers that takes little room if most of them follow one another. Not thread-safe. */
final class NumberRuns {
  /** The last number of each run, by its first. */
  private final NavigableMap<Long, Long> runs = new TreeMap<>();

  /**
   * @param bounds as {@link #bounds} returns them
   */
  NumberRuns(List<Long> bounds) {
    for (int i = 0; i < bounds.size(); i += 2) {
      runs.put(bounds.get(i), bounds.get(i + 1));
    }
  }

  boolean contains(long number) {
    Map.Entry<Long, Long> run = runs.floorEntry(number);
    return run != null && run.getValue() >= number;
  }

  /** Adds a number that is not in the set. */
  void add(long number) {
    Long endOfNext = runs.remove(number + 1);
    Map.Entry<Long, Long> before = runs.floorEntry(number);
    long first = before != null && before.getValue() == number - 1 ? before.getKey() : number;
    runs.put(first, endOfNext == null ? number : endOfNext);
  }

  /** Drops the runs that end below a number. */
  void dropBelow(long number) {
    while (!runs.isEmpty() && runs.firstEntry().getValue() < number) {
      runs.pollFirstEntry();
    }
  }

  /** Returns the first and the last number of each run, in order. */
  List<Long> bounds() {
    List<Long> bounds = new ArrayList<>();
    runs.forEach((first, last) -> bounds.addAll(List.of(first, last)));
    return bounds;
  }
}
