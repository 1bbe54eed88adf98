package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The monotonic clocks of all nodes. A node's clock goes on through its restarts. */
public record Clocks(List<NodeId> nodes, ToLongFunction<NodeId> reading) {
  /** The readings of all clocks at one moment. */
  public record Moment(Clocks clocks, Map<NodeId, Long> readings) {
    /** Returns the time that has passed since, by the clock of a node. */
    public Duration ageAt(NodeId node) {
      return Duration.ofNanos(clocks.nanosAt(node) - readings.getOrDefault(node, 0L));
    }

    /** Returns the longest time that any node can have measured since. */
    public Duration age() {
      return clocks.nodes().stream().map(this::ageAt).max(Duration::compareTo).orElseThrow();
    }
  }

  /**
   * Returns for how long a holder may rely on a grant that its giver keeps for {@code kept}. The
   * holder's clock may be a tenth slow, and the giver's a tenth fast.
   */
  static Duration reliableFor(Duration kept) {
    return kept.multipliedBy(9).dividedBy(11);
  }

  long nanosAt(NodeId node) {
    return reading.applyAsLong(node);
  }

  public Moment now() {
    Map<NodeId, Long> readings = new HashMap<>();
    nodes.forEach(node -> readings.put(node, nanosAt(node)));
    return new Moment(this, readings);
  }
}
