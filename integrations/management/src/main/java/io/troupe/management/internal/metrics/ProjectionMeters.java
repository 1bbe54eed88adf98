package io.troupe.management.internal.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.troupe.sharding.spi.ProjectionStatus;
import io.troupe.sharding.spi.ProjectionStatus.State;
import io.troupe.sharding.spi.StoredProjections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.apache.pekko.persistence.query.Sequence;

/**
 * Shows the projections whose offsets are in the shards that this node leads. So one node shows
 * each, whether its worker runs or not. Thread-safe.
 */
final class ProjectionMeters {
  private static final int MAX_WORKERS = 1_000;

  private final Meters meters;
  private final StoredProjections store;
  private final Executor executor;
  private final AtomicBoolean isReading = new AtomicBoolean();
  private final Map<Tags, List<Gauge>> gauges = new HashMap<>();
  private volatile Map<Tags, ProjectionStatus> newest = Map.of();

  ProjectionMeters(Meters meters, StoredProjections store, Executor executor) {
    this.meters = meters;
    this.store = store;
    this.executor = executor;
  }

  /** Begins a reading, unless one is under way. After a failure, no projection is shown. */
  void update() {
    if (store.isOpen() && isReading.compareAndSet(false, true)) {
      store
          .statusOfLed()
          .exceptionally(failure -> List.of())
          .thenAcceptAsync(this::show, executor)
          .whenComplete((shown, failure) -> isReading.set(false));
    }
  }

  private synchronized void show(List<ProjectionStatus> all) {
    newest =
        all.stream()
            .limit(MAX_WORKERS)
            .collect(
                Collectors.toMap(
                    it -> Tags.of("projection", it.name(), "key", it.key()), it -> it));
    gauges.entrySet().stream()
        .filter(entry -> !newest.containsKey(entry.getKey()))
        .forEach(gone -> gone.getValue().forEach(meters::remove));
    gauges.keySet().retainAll(newest.keySet());
    newest.keySet().forEach(tags -> gauges.computeIfAbsent(tags, this::gaugesOf));
  }

  private List<Gauge> gaugesOf(Tags tags) {
    return List.of(
        gauge(
            Metric.PROJECTION_LAG,
            tags,
            it -> it.lag().map(lag -> lag.age().toMillis() / 1e3).orElse(Double.NaN)),
        gauge(
            Metric.PROJECTION_WAITING,
            tags,
            it -> it.lag().map(lag -> (double) lag.waiting()).orElse(Double.NaN)),
        gauge(Metric.PROJECTION_OFFSET, tags, ProjectionMeters::offsetOf),
        gauge(Metric.PROJECTION_PAUSED, tags, it -> it.state() == State.PAUSED ? 1 : 0),
        gauge(Metric.PROJECTION_FAILING, tags, it -> it.state() == State.FAILING ? 1 : 0));
  }

  private static double offsetOf(ProjectionStatus status) {
    Object offset = status.offset().orElse(0);
    if (offset instanceof Sequence sequence) {
      return (double) sequence.value();
    }
    return offset instanceof Number number ? number.doubleValue() : Double.NaN;
  }

  private Gauge gauge(Metric metric, Tags tags, ToDoubleFunction<ProjectionStatus> value) {
    return meters.gauge(
        metric,
        tags,
        () -> {
          ProjectionStatus status = newest.get(tags);
          return status == null ? Double.NaN : value.applyAsDouble(status);
        });
  }
}
