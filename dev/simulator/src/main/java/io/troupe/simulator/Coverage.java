package io.troupe.simulator;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts what happens in a run, above all what must happen sometimes (L4). */
public final class Coverage {
  private final Map<Sometimes, Long> counts = new EnumMap<>(Sometimes.class);
  private final SortedMap<String, Long> others = new TreeMap<>();
  private final SortedMap<String, Long> faults = new TreeMap<>();

  public void count(Sometimes what) {
    counts.merge(what, 1L, Long::sum);
  }

  /** Something happened {@code times} times that only one protocol knows. */
  public void count(String what, long times) {
    others.merge(what, times, Long::sum);
  }

  /** A fault struck. */
  public void count(Fault fault) {
    faults.merge(fault.kind(), 1L, Long::sum);
  }

  public void add(Coverage other) {
    other.counts.forEach((what, count) -> counts.merge(what, count, Long::sum));
    other.others.forEach(this::count);
    other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
  }

  public long of(Sometimes what) {
    return counts.getOrDefault(what, 0L);
  }

  public long of(String what) {
    return others.getOrDefault(what, 0L);
  }

  /** Returns how often each thing happened that only one protocol knows. */
  public SortedMap<String, Long> others() {
    return Collections.unmodifiableSortedMap(others);
  }

  /** Returns how many faults of each kind struck. */
  public SortedMap<String, Long> faults() {
    return Collections.unmodifiableSortedMap(faults);
  }

  /** Returns what never happened. */
  public List<Sometimes> missing() {
    return Stream.of(Sometimes.values()).filter(what -> of(what) == 0).toList();
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
