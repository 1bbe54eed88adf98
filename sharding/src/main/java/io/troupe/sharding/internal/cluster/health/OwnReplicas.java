package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.sharding.internal.base.Steps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Collects the reports of this node's replicas. Thread-safe. */
final class OwnReplicas {
  /** A replica that has not answered in this time is reading its log, or is stuck. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private record Reported(GroupId group, ReplicaReport report) {}

  private final ReplicaHost host;
  private final Steps steps;

  // Guarded by this.
  private List<Reported> last = List.of();
  private Edition edition;

  /**
   * @param run is random, so that no edition has the number of one from an earlier run
   */
  OwnReplicas(long run, ReplicaHost host, Steps steps) {
    this.host = host;
    this.steps = steps;
    this.edition = new Edition(run, Edition.NONE.replicas());
  }

  /**
   * Returns what the replicas are now.
   *
   * @param asksAll if false, an idle replica is not asked again, except for the first: its answer
   *     shows that the replicas' dispatcher runs
   */
  CompletionStage<Edition> collect(boolean asksAll) {
    List<HostedGroup<?, ?, ?>> groups = host.groupsWithReplica();
    List<CompletableFuture<Optional<ReplicaReport>>> reports = new ArrayList<>(groups.size());
    List<CompletableFuture<?>> awaited = new ArrayList<>();
    for (HostedGroup<?, ?, ?> group : groups) {
      Optional<ReplicaReport> known = group.unchangedReport();
      if (asksAll || known.isEmpty() || reports.isEmpty()) {
        CompletableFuture<Optional<ReplicaReport>> asked = group.report().toCompletableFuture();
        awaited.add(asked);
        reports.add(asked);
      } else {
        reports.add(CompletableFuture.completedFuture(known));
      }
    }
    return steps
        .atMost(TIMEOUT, CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new)))
        .thenApply(ended -> editionOf(groups, reports));
  }

  private synchronized Edition editionOf(
      List<HostedGroup<?, ?, ?>> groups, List<CompletableFuture<Optional<ReplicaReport>>> reports) {
    List<Reported> now = new ArrayList<>(groups.size());
    for (int i = 0; i < groups.size(); i++) {
      Optional<ReplicaReport> report = reports.get(i).getNow(Optional.empty());
      if (report.isPresent()) {
        now.add(new Reported(groups.get(i).id(), report.get()));
      }
    }
    if (!now.equals(last)) {
      SortedMap<GroupId, ReplicaReport> replicas = new TreeMap<>();
      now.forEach(it -> replicas.put(it.group(), it.report()));
      edition = new Edition(edition.number() + 1, replicas);
    }
    last = now;
    return edition;
  }
}
