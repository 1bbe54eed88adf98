package io.troupe.sharding.history;

import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Causes faults, mends them, and remembers when they were. The caller chooses the faults. */
final class Adversary {
  private final HistoryNodes nodes;
  private final List<Trouble> troubles = new ArrayList<>();

  /** A fault, and the times of its beginning and its end. */
  record Trouble(Disruption fault, long fromNanos, long toNanos) {}

  Adversary(HistoryNodes nodes) {
    this.nodes = nodes;
  }

  /** Begins the faults together, and ends them after {@code length}. */
  void cause(List<Disruption> faults, Duration length) {
    long fromNanos = System.nanoTime();
    faults.forEach(Disruption::begin);
    nodes.remember(faults.toString());
    nodes.say(NodeMain.FAULT_IS_THERE);
    Waiting.pause(length.toNanos());
    faults.forEach(Disruption::end);
    long toNanos = System.nanoTime();
    nodes.remember("mended");
    nodes.unsay(NodeMain.FAULT_IS_THERE);
    faults.forEach(fault -> troubles.add(new Trouble(fault, fromNanos, toNanos)));
  }

  /** Returns the faults so far, in their order. */
  List<Trouble> troubles() {
    return List.copyOf(troubles);
  }
}
