package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.base.FindingCode.ARTERY_BLOCKED;
import static io.troupe.sharding.internal.base.FindingCode.CLUSTER_SPLIT;
import static io.troupe.sharding.internal.base.FindingCode.DISK_FAILS;
import static io.troupe.sharding.internal.base.FindingCode.DISK_FULL;
import static io.troupe.sharding.internal.base.FindingCode.DISK_LOST;
import static io.troupe.sharding.internal.base.FindingCode.DISK_LOW;
import static io.troupe.sharding.internal.base.FindingCode.DISK_NOT_REPLACED;
import static io.troupe.sharding.internal.base.FindingCode.DISK_RESERVE;
import static io.troupe.sharding.internal.base.FindingCode.ENGINE_CHANGING;
import static io.troupe.sharding.internal.base.FindingCode.FILES_LOST;
import static io.troupe.sharding.internal.base.FindingCode.LAST_COPY_DAMAGED;
import static io.troupe.sharding.internal.base.FindingCode.OLD_COPY;
import static io.troupe.sharding.internal.base.FindingCode.REPLICAS_BEHIND;
import static io.troupe.sharding.internal.base.FindingCode.REPLICAS_FILLING;
import static io.troupe.sharding.internal.base.FindingCode.REPLICAS_SET_ASIDE;
import static io.troupe.sharding.internal.base.FindingCode.REPLICAS_STOPPED;
import static io.troupe.sharding.internal.base.FindingCode.STATE_DAMAGED;
import static io.troupe.sharding.internal.base.FindingCode.WRITES_MAY_BE_LOST;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Leaves one finding of each cause, however many nodes report it or its symptoms. Pure. */
final class Causes {
  private static final List<FindingCode> OF_REPLICAS =
      List.of(
          WRITES_MAY_BE_LOST,
          REPLICAS_SET_ASIDE,
          OLD_COPY,
          DISK_LOST,
          DISK_FULL,
          DISK_FAILS,
          FILES_LOST,
          STATE_DAMAGED,
          LAST_COPY_DAMAGED,
          ENGINE_CHANGING);

  /** The causes of each symptom. No symptom is graver than its cause, or its own cause. */
  private static final Map<String, List<FindingCode>> BY_SYMPTOM =
      Map.of(
          REPLICAS_STOPPED.code(),
          OF_REPLICAS,
          REPLICAS_FILLING.code(),
          OF_REPLICAS,
          REPLICAS_BEHIND.code(),
          Stream.concat(OF_REPLICAS.stream(), Stream.of(FindingCode.COPIES_UNDER_WAY)).toList(),
          DISK_LOST.code(),
          List.of(DISK_NOT_REPLACED),
          DISK_LOW.code(),
          List.of(DISK_RESERVE, DISK_FULL),
          DISK_FAILS.code(),
          List.of(DISK_FULL),
          CLUSTER_SPLIT.code(),
          List.of(ARTERY_BLOCKED));

  private Causes() {}

  /** Joins the equal findings of several nodes, and says who reports those that this node lacks. */
  static List<Finding> reported(NodeId self, Map<NodeId, List<Finding>> byNode) {
    Map<String, Map<NodeId, Finding>> byLine = new LinkedHashMap<>();
    byNode.forEach((node, findings) ->
        findings.forEach(
            it -> byLine.computeIfAbsent(it.line(), line -> new TreeMap<>()).put(node, it)));
    return byLine.values().stream().map(equal -> joined(self, equal)).toList();
  }

  private static Finding joined(NodeId self, Map<NodeId, Finding> equal) {
    List<NodeId> reporters = List.copyOf(equal.keySet());
    Finding one = equal.getOrDefault(self, equal.values().iterator().next());
    String source =
        reporters.size() == 1
            ? "node " + reporters.get(0) + " says: "
            : "each of the nodes " + reporters + " says: ";
    return new Finding(
        one.code(),
        one.severity(),
        one.nodes().isEmpty() ? reporters : one.nodes(),
        (equal.containsKey(self) ? "" : source) + one.summary(),
        one.remedy());
  }

  /** Returns the findings that no others explain, the gravest first. */
  static List<Finding> among(List<Finding> all) {
    return all.stream()
        .filter(it -> !isSymptom(it, all))
        .sorted(Comparator.comparing(Finding::severity))
        .toList();
  }

  private static boolean isSymptom(Finding finding, List<Finding> all) {
    List<NodeId> explained =
        BY_SYMPTOM.getOrDefault(finding.code(), List.of()).stream()
            .flatMap(cause -> all.stream().filter(cause::isOf))
            .flatMap(cause -> cause.nodes().stream())
            .toList();
    return !explained.isEmpty() && explained.containsAll(finding.nodes());
  }
}
