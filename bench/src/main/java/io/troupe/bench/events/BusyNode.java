package io.troupe.bench.events;

import java.util.stream.IntStream;

/**
 * The place of one node in the store of {@link BusyBenchmark}, and the size of that store.
 *
 * @param entities of the {@link Past}; as many others are remembered
 */
record BusyNode(int number, int nodes, int entities, int timers) {
  static String idOf(int number) {
    return "node-" + number;
  }

  /** Returns whether this node runs the operator's jobs. */
  boolean isFirst() {
    return number == 0;
  }

  /** Returns the numbers below {@code count} that fall to this node. */
  IntStream share(int count) {
    return Past.share(count, number, nodes);
  }
}
