package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Answer;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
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

  private Edition edition;

  /**
   * @param known the edition that the question names
   */
  ReportParts(Edition known) {
    this.edition = known;
  }

  /** Returns the answers that carry a report, whose replicas are of an edition; at least one. */
  static List<Answer> split(Question question, NodeReport report, long edition) {
    long number = question.origin().number();
    OptionalLong told =
        question.edition().isPresent() ? OptionalLong.of(edition) : OptionalLong.empty();
    if (told.isPresent() && told.equals(question.edition())) {
      return List.of(new Answer(number, report.with(Edition.NONE.replicas()), 0, told));
    } else if (report.replicas().size() <= REPLICAS_IN_PART) {
      return List.of(new Answer(number, report, 0, told));
    }
    List<SortedMap<GroupId, ReplicaReport>> parts = new ArrayList<>(List.of(new TreeMap<>()));
    report
        .replicas()
        .forEach((group, replica) -> {
          if (parts.get(parts.size() - 1).size() == REPLICAS_IN_PART) {
            parts.add(new TreeMap<>());
          }
          parts.get(parts.size() - 1).put(group, replica);
        });
    return parts.stream()
        .map(part ->
            new Answer(number, report.with(part), report.replicas().size() - part.size(), told))
        .toList();
  }

  synchronized void add(Answer part) {
    if (part.edition().equals(OptionalLong.of(edition.number()))) {
      whole.complete(part.report().with(edition.replicas()));
      return;
    }
    replicas.putAll(part.report().replicas());
    if (replicas.size() == part.report().replicas().size() + part.otherReplicas()) {
      NodeReport report = part.report().with(new TreeMap<>(replicas));
      part.edition().ifPresent(number -> edition = new Edition(number, report.replicas()));
      whole.complete(report);
    }
  }

  /** Returns the edition that has come, or else the one that was known. */
  synchronized Edition edition() {
    return edition;
  }

  /** Completes when all parts have come. */
  CompletableFuture<NodeReport> whole() {
    return whole;
  }
}
