package io.troupe.management.internal.dashboard;

import io.troupe.management.internal.dashboard.ClusterView.Node;
import io.troupe.management.internal.dashboard.ClusterView.Shard;
import io.troupe.management.internal.dashboard.DashboardReport.Deliveries;
import io.troupe.management.internal.dashboard.DashboardReport.Failures;
import io.troupe.management.internal.dashboard.DashboardReport.Latencies;
import io.troupe.management.internal.dashboard.DashboardReport.TypeFigures;
import io.troupe.management.internal.dashboard.DashboardReport.Workers;
import io.troupe.sharding.spi.JobSummary;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the newest report of each node, and adds them up for the page. Thread-safe. */
final class ClusterFigures {
  /** A node sends a report that has not changed only so often. */
  static final Duration REPEAT = Duration.ofSeconds(5);

  /** An older report does not count. One repetition may be lost. */
  static final Duration FRESH = Duration.ofSeconds(13);

  /** A shard's new leader has reported the shard's figures by then. */
  private static final Duration SETTLING = Duration.ofSeconds(3);

  private static final int MAX_NODES = 1_000;
  private static final int MAX_JOBS = 8;

  /**
   * One second of the charts. Times are in milliseconds, and null if nothing was timed.
   *
   * @param time since 1970
   * @param complete whether the leader of each shard is counted. If not, the figures of shards,
   *     such as events, deliveries and workers, may be higher, and a zero says nothing
   * @param events per second, as the messages and the answered asks
   * @param failed the asks that were reported since the point before
   * @param lag entries, by node; a node is missing if its lag is not known
   */
  record Point(
      long time,
      boolean complete,
      double events,
      double messages,
      double asks,
      Failures failed,
      @Nullable Double ask50,
      @Nullable Double ask99,
      @Nullable Double persist50,
      @Nullable Double persist99,
      @Nullable Double sync50,
      @Nullable Double sync99,
      Map<String, Long> lag) {}

  record Job(String node, JobSummary summary) {}

  /**
   * The newest numbers.
   *
   * @param counted the nodes whose figures are in them
   * @param failed in the last five minutes, also on nodes that have ended since
   * @param jobs those that run, and then the newest
   */
  record Now(
      Point point,
      List<String> counted,
      Failures failed,
      List<TypeFigures> types,
      Deliveries deliveries,
      Workers projections,
      List<Job> jobs) {}

  private record Heard(DashboardReport report, long nanos) {}

  private final Map<String, Heard> newest = new TreeMap<>();
  private final RecentFailures failures = new RecentFailures();
  private Failures sinceLastPoint = Failures.NONE;
  private @Nullable Long incompleteNanos;

  /** Takes a report. The failures in a node's first report are of no known second. */
  synchronized void add(String node, DashboardReport report, long nanos) {
    Heard before = newest.get(node);
    if (before != null) {
      Failures known =
          before.report().run() == report.run() ? before.report().asks().failed() : Failures.NONE;
      sinceLastPoint = sinceLastPoint.plus(report.asks().failed().since(known));
    }
    if (before != null || newest.size() < MAX_NODES) {
      newest.put(node, new Heard(report, nanos));
    }
  }

  /** Returns the fresh reports, by node. */
  synchronized Map<String, DashboardReport> fresh(long nanos) {
    Map<String, DashboardReport> fresh = new TreeMap<>();
    newest.entrySet().stream()
        .filter(it -> nanos - it.getValue().nanos() < FRESH.toNanos())
        .forEach(it -> fresh.put(it.getKey(), it.getValue().report()));
    return fresh;
  }

  /**
   * Returns the sums of this second.
   *
   * @param typeNames are listed even if no node uses them
   */
  synchronized Now next(
      List<Node> nodes, List<Shard> shards, Set<String> typeNames, long timeMillis, long nanos) {
    newest.values().removeIf(it -> nanos - it.nanos() > RecentFailures.KEPT.toNanos());
    Map<String, DashboardReport> counted = fresh(nanos);
    nodes.stream().filter(node -> !node.reachable()).forEach(node -> counted.remove(node.name()));
    Collection<DashboardReport> reports = counted.values();

    Map<String, TypeFigures> types = new TreeMap<>();
    typeNames.forEach(name -> types.put(name, TypeFigures.unused(name)));
    reports.forEach(
        it -> it.types().forEach(type -> types.merge(type.name(), type, TypeFigures::plus)));
    if (shards.isEmpty() || !shards.stream().allMatch(it -> isCounted(it, counted.keySet()))) {
      incompleteNanos = nanos;
    }
    boolean isComplete = incompleteNanos == null || nanos - incompleteNanos >= SETTLING.toNanos();
    Point point = point(nodes, reports, types.values(), isComplete, timeMillis);
    sinceLastPoint = Failures.NONE;
    // Only the other nodes know the failures from before this node's start.
    Failures reported =
        reports.stream().map(it -> it.asks().failedLately()).reduce(Failures.NONE, Failures::plus);
    return new Now(
        point,
        List.copyOf(counted.keySet()),
        failures.add(point.failed(), nanos).atLeast(reported),
        List.copyOf(types.values()),
        reports.stream().map(DashboardReport::deliveries).reduce(Deliveries.NONE, Deliveries::plus),
        reports.stream().map(DashboardReport::projections).reduce(Workers.NONE, Workers::plus),
        jobs());
  }

  private static boolean isCounted(Shard shard, Set<String> counted) {
    return shard.served() && shard.leader() != null && counted.contains(shard.leader());
  }

  private Point point(
      List<Node> nodes,
      Collection<DashboardReport> reports,
      Collection<TypeFigures> types,
      boolean isComplete,
      long timeMillis) {
    Latencies times =
        reports.stream().map(DashboardReport::latencies).reduce(Latencies.NONE, Latencies::plus);
    Map<String, Long> lag = new TreeMap<>();
    if (nodes.size() > 1) {
      nodes.forEach(node -> lag.put(node.name(), 0L));
      for (DashboardReport report : reports) {
        report
            .lag()
            .forEach((node, entries) -> lag.computeIfPresent(node, (same, sum) -> sum + entries));
      }
    }
    lag.values().removeIf(entries -> entries == 0 && !isComplete);
    return new Point(
        timeMillis,
        isComplete,
        types.stream().mapToDouble(TypeFigures::events).sum(),
        types.stream().mapToDouble(TypeFigures::messages).sum(),
        reports.stream().mapToDouble(it -> it.asks().answered()).sum(),
        sinceLastPoint,
        times.ask().quantile(0.5).orElse(null),
        times.ask().quantile(0.99).orElse(null),
        times.persist().quantile(0.5).orElse(null),
        times.persist().quantile(0.99).orElse(null),
        times.sync().quantile(0.5).orElse(null),
        times.sync().quantile(0.99).orElse(null),
        lag);
  }

  /** A job of a silent node stays in the list, where the page marks it. */
  private List<Job> jobs() {
    return newest.entrySet().stream()
        .flatMap(it -> it.getValue().report().jobs().stream().map(job -> new Job(it.getKey(), job)))
        .sorted(
            Comparator.comparing((Job it) -> it.summary().state().equals(JobSummary.RUNNING))
                .thenComparingLong(it -> it.summary().startMillis())
                .reversed())
        .limit(MAX_JOBS)
        .toList();
  }
}
