package io.troupe.management.internal.dashboard;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import io.troupe.management.internal.metrics.Metric;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The counters and timers of a Prometheus registry at one moment. Two of them give rates. */
final class Totals {
  private static final List<Metric> COUNTERS =
      List.of(
          Metric.PERSISTED,
          Metric.DELIVERED,
          Metric.DROPPED,
          Metric.REFUSED_ASKS,
          Metric.ASK_TIMEOUTS);
  private static final List<Metric> TIMERS = List.of(Metric.ASK, Metric.PERSIST, Metric.SYNC);

  private final long nanos;
  private final Map<Metric, Map<String, Double>> counts = new EnumMap<>(Metric.class);

  /** For each bound in milliseconds, how many times were at most that. */
  private final Map<Metric, NavigableMap<Double, Double>> buckets = new EnumMap<>(Metric.class);

  Totals(MeterRegistry registry, long nanos) {
    this.nanos = nanos;
    for (Metric metric : COUNTERS) {
      Map<String, Double> byType = new TreeMap<>();
      for (FunctionCounter counter : registry.find(metric.id()).functionCounters()) {
        byType.put(Objects.requireNonNull(counter.getId().getTag(Metric.TYPE)), counter.count());
      }
      counts.put(metric, byType);
    }
    for (Metric metric : TIMERS) {
      NavigableMap<Double, Double> sums = new TreeMap<>();
      for (Timer timer : registry.find(metric.id()).timers()) {
        HistogramSnapshot snapshot = timer.takeSnapshot();
        for (CountAtBucket bucket : snapshot.histogramCounts()) {
          sums.merge(bucket.bucket(TimeUnit.MILLISECONDS), bucket.count(), Double::sum);
        }
        sums.merge(Double.MAX_VALUE, (double) snapshot.count(), Double::sum);
      }
      buckets.put(metric, sums);
    }
  }

  /** Returns a counter's values by type. */
  Map<String, Double> counts(Metric metric) {
    return counts.getOrDefault(metric, Map.of());
  }

  /** Returns a counter's growth per second since earlier totals, by type. */
  Map<String, Double> rates(Metric metric, Totals earlier) {
    double seconds = secondsSince(earlier);
    Map<String, Double> rates = new TreeMap<>();
    counts(metric)
        .forEach((type, count) ->
            rates.put(type, (count - earlier.counts(metric).getOrDefault(type, 0.0)) / seconds));
    return rates;
  }

  /** Returns how often per second a timer has timed since earlier totals. */
  double rateOfTimer(Metric metric, Totals earlier) {
    return growth(metric, Double.MAX_VALUE, earlier) / secondsSince(earlier);
  }

  private double secondsSince(Totals earlier) {
    return Math.max(1, nanos - earlier.nanos) / 1e9;
  }

  /** Returns the times of all types since earlier totals. */
  Times times(Metric metric, Totals earlier) {
    List<Times.Bucket> filled = new ArrayList<>();
    double from = 0;
    long below = 0;
    for (double bound : bucketsOf(metric).keySet()) {
      long upTo = Math.round(growth(metric, bound, earlier));
      if (upTo > below) {
        filled.add(new Times.Bucket(from, bound == Double.MAX_VALUE ? from : bound, upTo - below));
        below = upTo;
      }
      from = bound;
    }
    return new Times(filled);
  }

  private double growth(Metric metric, double bound, Totals earlier) {
    return bucketsOf(metric).getOrDefault(bound, 0.0)
        - earlier.bucketsOf(metric).getOrDefault(bound, 0.0);
  }

  private NavigableMap<Double, Double> bucketsOf(Metric metric) {
    return Objects.requireNonNull(buckets.get(metric), metric.id());
  }
}
