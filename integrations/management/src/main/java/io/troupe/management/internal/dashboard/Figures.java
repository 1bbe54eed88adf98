package io.troupe.management.internal.dashboard;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.troupe.management.internal.metrics.Metric;
import io.troupe.management.internal.metrics.Sample;
import io.troupe.sharding.spi.DeliveryLevels;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Makes the numbers of the page from the meters, once a second. Not thread-safe. */
final class Figures {
  /** Latencies are those of so many samples: one second has too few times for a 99th percentile. */
  private static final int LATENCY_SAMPLES = 5;

  /**
   * One second of the charts. Times are in milliseconds, and null if nothing was timed.
   *
   * @param time since 1970
   * @param events per second, as the messages
   * @param lag entries, by node
   */
  record Point(
      long time,
      double events,
      double messages,
      @Nullable Double persist50,
      @Nullable Double persist99,
      @Nullable Double sync50,
      @Nullable Double sync99,
      Map<String, Long> lag) {}

  /** One entity type: rates per second, and the drops and refusals since the node's start. */
  record Type(
      String name,
      double entities,
      double events,
      double messages,
      double held,
      double dropped,
      double refused) {}

  /** The sends and timers of the shards that this node leads. */
  record Deliveries(long sends, long timers, long failing, long oldestDueMillis) {
    static Deliveries of(DeliveryLevels it) {
      return new Deliveries(it.sends(), it.timers(), it.failing(), it.oldestDueAge().toMillis());
    }
  }

  /** The newest numbers; those of the disk are null until they are known. */
  record Now(
      Point point,
      List<Type> types,
      Deliveries deliveries,
      @Nullable Double dataBytes,
      @Nullable Double freeBytes) {}

  private final MeterRegistry registry;
  private final ArrayDeque<Totals> recent = new ArrayDeque<>();

  Figures(MeterRegistry registry) {
    this.registry = registry;
  }

  Now next(Sample sample, long timeMillis, long nanos) {
    Totals totals = new Totals(registry, nanos);
    Totals last = recent.isEmpty() ? totals : recent.getLast();
    Totals oldest = recent.isEmpty() ? totals : recent.getFirst();
    recent.add(totals);
    if (recent.size() > LATENCY_SAMPLES) {
      recent.remove();
    }
    Map<String, Double> events = totals.rates(Metric.PERSISTED, last);
    Map<String, Double> messages = totals.rates(Metric.DELIVERED, last);
    Map<String, Long> lag = new TreeMap<>();
    sample.nodes().stream()
        .filter(node -> !node.equals(sample.self()))
        .forEach(node -> lag.put(node.toString(), sample.reading().lag().getOrDefault(node, 0L)));
    Point point =
        new Point(
            timeMillis,
            sum(events),
            sum(messages),
            totals.quantile(Metric.PERSIST, 0.5, oldest).orElse(null),
            totals.quantile(Metric.PERSIST, 0.99, oldest).orElse(null),
            totals.quantile(Metric.SYNC, 0.5, oldest).orElse(null),
            totals.quantile(Metric.SYNC, 0.99, oldest).orElse(null),
            lag);
    List<Type> types =
        events.keySet().stream()
            .map(
                type ->
                    new Type(
                        type,
                        level(Metric.ENTITIES, Metric.TYPE, type).orElse(0.0),
                        events.getOrDefault(type, 0.0),
                        messages.getOrDefault(type, 0.0),
                        level(Metric.HELD, Metric.TYPE, type).orElse(0.0),
                        totals.counts(Metric.DROPPED).getOrDefault(type, 0.0),
                        totals.counts(Metric.REFUSED_ASKS).getOrDefault(type, 0.0)))
            .toList();
    return new Now(
        point,
        types,
        Deliveries.of(sample.reading().deliveries()),
        level(Metric.DATA).orElse(null),
        level(Metric.DISK_FREE).orElse(null));
  }

  private static double sum(Map<String, Double> byType) {
    return byType.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  private Optional<Double> level(Metric metric, String... tags) {
    return Optional.ofNullable(registry.find(metric.id()).tags(tags).gauge())
        .map(Gauge::value)
        .filter(Double::isFinite);
  }
}
