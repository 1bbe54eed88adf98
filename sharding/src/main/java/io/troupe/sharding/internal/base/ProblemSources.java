package io.troupe.sharding.internal.base;

import io.troupe.sharding.ring.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** The parts of a node that add problems to its health, such as a late backup. Thread-safe. */
public final class ProblemSources {
  private final Map<String, Supplier<List<Finding>>> sources = new ConcurrentSkipListMap<>();

  /**
   * Adds a source, or replaces the one of that name. Its problems do not make the node unready.
   *
   * @param source returns a finding for each problem. It is called every second, on any thread, and
   *     must not block. A finding is logged once it has stayed the same for some seconds, so it
   *     must not hold a number that changes all the time, such as an age
   */
  public void add(String name, Supplier<List<Finding>> source) {
    sources.put(name, source);
  }

  /** Returns the problems of all sources, in the order of their names. */
  public List<Finding> now() {
    List<Finding> problems = new ArrayList<>();
    sources.forEach((name, source) -> {
      try {
        problems.addAll(source.get());
      } catch (RuntimeException e) {
        problems.add(
            FindingCode.OTHER.of(
                "the check of " + name + " has failed: " + e, "report this as a bug"));
      }
    });
    return problems;
  }
}
