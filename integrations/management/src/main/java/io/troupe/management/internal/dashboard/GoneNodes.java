package io.troupe.management.internal.dashboard;

import io.troupe.management.internal.dashboard.ClusterView.Node;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Remembers the nodes that have left the ring, which the ring itself forgets. Nodes tell each other
 * of them, so that the list outlasts a rolling restart. Not thread-safe.
 */
final class GoneNodes {
  static final Duration KEPT = Duration.ofDays(1);
  static final int MAX_KEPT = 8;

  /**
   * A former node.
   *
   * @param time when it had no shard left, in milliseconds since 1970
   * @param replaced whether it was away, and was not drained
   */
  record Gone(String name, long time, boolean replaced) {}

  private List<Node> before = List.of();
  private List<Gone> gone = List.of();

  /**
   * Returns the nodes that are gone, the latest first.
   *
   * @param nodes those of the ring; none while the ring group has not answered
   * @param heard what other nodes remember
   */
  List<Gone> next(List<Node> nodes, List<Gone> heard, long timeMillis) {
    if (nodes.isEmpty()) {
      return gone;
    }
    Map<String, Gone> all = new TreeMap<>();
    before.forEach(it ->
        all.put(it.name(), new Gone(it.name(), timeMillis, !it.reachable() && !it.drained())));
    Stream.concat(gone.stream(), heard.stream())
        .forEach(it -> all.merge(it.name(), it, (a, b) -> a.time() <= b.time() ? a : b));
    nodes.forEach(node -> all.remove(node.name()));
    before = nodes;
    gone =
        all.values().stream()
            .filter(it -> timeMillis - it.time() < KEPT.toMillis())
            .sorted(Comparator.comparingLong(Gone::time).reversed())
            .limit(MAX_KEPT)
            .toList();
    return gone;
  }
}
