package io.troupe.management.internal.dashboard;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.troupe.management.internal.dashboard.DashboardReport.Asks;
import io.troupe.management.internal.dashboard.DashboardReport.Deliveries;
import io.troupe.management.internal.dashboard.DashboardReport.Failures;
import io.troupe.management.internal.dashboard.DashboardReport.Latencies;
import io.troupe.management.internal.dashboard.DashboardReport.TypeFigures;
import io.troupe.management.internal.dashboard.DashboardReport.Workers;
import io.troupe.management.internal.metrics.Metric;
import io.troupe.management.internal.metrics.Sample;
import io.troupe.sharding.spi.JobSummary;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Makes this node's report from its meters, once a second. Not thread-safe. */
final class NodeFigures {
  /** Latencies are those of so many samples: one second has too few times for a 99th percentile. */
  private static final int LATENCY_SAMPLES = 5;

  /** The figures that only this node's own page shows. Each is null until it is known. */
  record Own(
      @Nullable Double dataBytes, @Nullable Double freeBytes, @Nullable Double backupAgeSeconds) {}

  private final MeterRegistry registry;
  private final long run = ThreadLocalRandom.current().nextLong();
  private final ArrayDeque<Totals> recent = new ArrayDeque<>();
  private final RecentFailures failures = new RecentFailures();
  private Failures failed = Failures.NONE;

  NodeFigures(MeterRegistry registry) {
    this.registry = registry;
  }

  DashboardReport next(
      Sample sample, List<JobSummary> jobs, List<GoneNodes.Gone> gone, long nanos) {
    Totals totals = new Totals(registry, nanos);
    Totals last = recent.isEmpty() ? totals : recent.getLast();
    Totals oldest = recent.isEmpty() ? totals : recent.getFirst();
    recent.add(totals);
    if (recent.size() > LATENCY_SAMPLES) {
      recent.remove();
    }
    Map<String, Long> lag = new TreeMap<>();
    sample.reading().lag().forEach((node, entries) -> lag.put(node.toString(), entries));
    lag.values().removeIf(entries -> entries == 0);
    Collection<Gauge> workers = registry.find(Metric.PROJECTION_FAILING.id()).gauges();
    return new DashboardReport(
        run,
        asks(totals, last, nanos),
        new Latencies(
            totals.times(Metric.ASK, oldest),
            totals.times(Metric.PERSIST, oldest),
            totals.times(Metric.SYNC, oldest)),
        types(totals, last),
        lag,
        Deliveries.of(sample.reading().deliveries()),
        new Workers(workers.size(), workers.stream().filter(it -> it.value() > 0).count()),
        jobs,
        gone);
  }

  private Asks asks(Totals totals, Totals last, long nanos) {
    Failures before = failed;
    failed = new Failures(sum(totals, Metric.ASK_TIMEOUTS), sum(totals, Metric.REFUSED_ASKS));
    return new Asks(
        rounded(totals.rateOfTimer(Metric.ASK, last)),
        failed,
        failures.add(failed.since(before), nanos));
  }

  private List<TypeFigures> types(Totals totals, Totals last) {
    Map<String, Double> events = totals.rates(Metric.PERSISTED, last);
    Map<String, Double> messages = totals.rates(Metric.DELIVERED, last);
    return events.keySet().stream()
        .map(type ->
            new TypeFigures(
                type,
                level(Metric.ENTITIES, Metric.TYPE, type).orElse(0.0),
                rounded(events.getOrDefault(type, 0.0)),
                rounded(messages.getOrDefault(type, 0.0)),
                level(Metric.HELD, Metric.TYPE, type).orElse(0.0),
                totals.counts(Metric.DROPPED).getOrDefault(type, 0.0),
                totals.counts(Metric.REFUSED_ASKS).getOrDefault(type, 0.0),
                totals.counts(Metric.ASK_TIMEOUTS).getOrDefault(type, 0.0)))
        .filter(type -> !type.equals(TypeFigures.unused(type.name())))
        .toList();
  }

  /** Returns the types that have meters on this node, used or not. Call it after {@link #next}. */
  Set<String> typeNames() {
    return recent.getLast().counts(Metric.PERSISTED).keySet();
  }

  Own own() {
    return new Own(
        level(Metric.DATA).orElse(null),
        level(Metric.DISK_FREE).orElse(null),
        level(Metric.BACKUP_AGE).orElse(null));
  }

  /** Further digits would only lengthen the report. */
  private static double rounded(double rate) {
    return Math.rint(rate * 10) / 10;
  }

  private static long sum(Totals totals, Metric counter) {
    return totals.counts(counter).values().stream().mapToLong(Double::longValue).sum();
  }

  private Optional<Double> level(Metric metric, String... tags) {
    return Optional.ofNullable(registry.find(metric.id()).tags(tags).gauge())
        .map(Gauge::value)
        .filter(Double::isFinite);
  }
}
