package io.troupe.sharding.internal.base;

import io.troupe.persistence.Printable;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the entities of a node that should have stopped long ago, for health. Thread-safe. */
public final class OverdueStops {
  /** The time after its stop message from which an entity counts. */
  public static final Duration AFTER = Duration.ofMinutes(1);

  private static final int MAX_NAMED_TYPES = 10;

  private final Map<String, Integer> byType = new TreeMap<>();

  public synchronized void add(String type) {
    byType.merge(type, 1, Integer::sum);
  }

  public synchronized void remove(String type) {
    byType.computeIfPresent(type, (same, count) -> count == 1 ? null : count - 1);
  }

  /** Returns one line for health, or none. Health is open to all, so the line has no id. */
  public synchronized List<Finding> problems(NodeId self) {
    if (byType.isEmpty()) {
      return List.of();
    }
    String types =
        byType.entrySet().stream()
            .limit(MAX_NAMED_TYPES)
            .map(count -> count.getValue() + " of type " + Printable.of(count.getKey()))
            .collect(Collectors.joining(", "));
    return List.of(
        FindingCode.ENTITIES_DO_NOT_STOP.of(
            "entities on %s have not stopped a minute after their stop message, and get no messages: %s%s. The node's log has their ids"
                .formatted(self, types, byType.size() > MAX_NAMED_TYPES ? ", and others" : ""),
            "restart the node, and set troupe.sharding.entities.passivation-timeout to bound the"
                + " wait"));
  }
}
