package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Collects the parts of one report. That of a node with thousands of groups would not fit into a
 * frame of Artery. Thread-safe.
 */
final class ReportParts {
  private static final int REPLICAS_IN_PART = 1000;

  private final SortedMap<GroupId, ReplicaReport> replicas = new TreeMap<>();
  private final CompletableFuture<NodeReport> whole = new CompletableFuture<>();

  /** Returns the answers that carry a report; at least one. */
  static List<Answer> split(long number, NodeReport report) {
    List<SortedMap<GroupId, ReplicaReport>> parts = new ArrayList<>(List.of(new TreeMap<>()));
    report
        .replicas()
        .forEach(
            (group, replica) -> {
              if (parts.get(parts.size() - 1).size() == REPLICAS_IN_PART) {
                parts.add(new TreeMap<>());
              }
              parts.get(parts.size() - 1).put(group, replica);
            });
    return parts.stream()
        .map(part -> new Answer(number, report.with(part), report.replicas().size() - part.size()))
        .toList();
  }

  synchronized void add(Answer part) {
    replicas.putAll(part.report().replicas());
    if (replicas.size() == part.report().replicas().size() + part.otherReplicas()) {
      whole.complete(part.report().with(new TreeMap<>(replicas)));
    }
  }

  /** Completes when all parts have come. */
  CompletableFuture<NodeReport> whole() {
    return whole;
  }
}
