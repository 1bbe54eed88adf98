package io.troupe.sharding.internal.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** The parts of a node that add problems to its health, such as a late backup. Thread-safe. */
public final class ProblemSources {
  private final Map<String, Supplier<List<String>>> sources = new ConcurrentSkipListMap<>();

  /**
   * Adds a source, or replaces the one of that name. Its problems do not make the node unready.
   *
   * @param source returns a line for each problem, with what to do about it. It is called every
   *     second, on any thread, and must not block. A line is logged once it has stayed the same for
   *     some seconds, so it must not hold a number that changes all the time, such as an age
   */
  public void add(String name, Supplier<List<String>> source) {
    sources.put(name, source);
  }

  /** Returns the problems of all sources, in the order of their names. */
  public List<String> now() {
    List<String> problems = new ArrayList<>();
    sources.forEach(
        (name, source) -> {
          try {
            problems.addAll(source.get());
          } catch (RuntimeException e) {
            problems.add("the check of " + name + " has failed: " + e);
          }
        });
    return problems;
  }
}
