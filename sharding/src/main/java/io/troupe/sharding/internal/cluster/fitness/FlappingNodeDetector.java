package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Notices that this node has lost most nodes of the store at once, as when its own link fails. It
 * has no notes then, so {@link MissedNodes} cannot tell. Not thread-safe.
 */
final class FlappingNodeDetector {
  private final Probation probation =
      new Probation(
          new Backoff(Duration.ofSeconds(5), Duration.ofSeconds(40)), Duration.ofSeconds(30));
  private Map<NodeId, Long> before = Map.of();
  private boolean hasHadMost;

  /**
   * @param others the other nodes of the store
   * @param support the number of the support that this node gives each node that it reaches.
   *     Another number shows a gap between two ticks
   */
  void look(List<NodeId> others, Map<NodeId, Long> support, long nowNanos) {
    long kept =
        others.stream()
            .filter(node ->
                support.containsKey(node)
                    && support.get(node).equals(before.getOrDefault(node, support.get(node))))
            .count();
    before = support;
    if (2 * (kept + 1) > others.size()) {
      hasHadMost = kept > 0;
    } else if (hasHadMost) {
      probation.renew(nowNanos);
    }
  }

  boolean isSteady(long nowNanos) {
    return !probation.lasts(nowNanos);
  }
}
