package io.troupe.management.internal.metrics;

import io.micrometer.core.instrument.Tags;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.sharding.spi.StoredViews.Summary;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;

/** Shows how far each view is built in the shards that this node leads. Thread-safe. */
final class ViewMeters {
  private final Meters meters;
  private final StoreMetrics store;
  private final Executor executor;
  private final AtomicBoolean isReading = new AtomicBoolean();

  /** A node declares a bounded number of views, and keeps each until it stops. */
  private final Map<String, Summary> newest = new ConcurrentHashMap<>();

  ViewMeters(Meters meters, StoreMetrics store, Executor executor) {
    this.meters = meters;
    this.store = store;
    this.executor = executor;
  }

  /** Begins a reading, unless one is under way. After a failure, the gauges keep their values. */
  void update() {
    if (isReading.compareAndSet(false, true)) {
      CompletableFuture.completedStage(store)
          .thenCompose(StoreMetrics::ledViews)
          .thenAcceptAsync(views -> views.forEach(this::show), executor)
          .whenComplete((shown, failure) -> isReading.set(false));
    }
  }

  private void show(Summary view) {
    if (newest.put(view.name(), view) == null) {
      gauge(Metric.VIEW_READY, view, it -> it.isReady() ? 1 : 0);
      gauge(Metric.VIEW_LEFT, view, it -> it.total() - it.done());
      gauge(Metric.VIEW_FAILING, view, it -> it.failure().isPresent() ? 1 : 0);
    }
  }

  private void gauge(Metric metric, Summary first, ToLongFunction<Summary> value) {
    meters.gauge(
        metric,
        Tags.of("view", first.name()),
        () -> value.applyAsLong(newest.getOrDefault(first.name(), first)));
  }
}
