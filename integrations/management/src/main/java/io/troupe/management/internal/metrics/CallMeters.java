package io.troupe.management.internal.metrics;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.troupe.sharding.spi.DeliveryLevels.Calls;
import io.troupe.sharding.spi.StoreListener;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** Counts and times the durable calls of a node, by kind. Thread-safe. */
final class CallMeters {
  private final Meters meters;
  private final Map<String, OfKind> kinds = new HashMap<>();

  private static final class OfKind {
    private final Timer attempts;
    private final LongAdder failures;
    private final LongAdder givenUp;
    private final LongAdder failed;
    private volatile Calls level = Calls.NONE;

    private OfKind(Meters meters, String kind) {
      Tags tags = Tags.of("kind", kind);
      this.attempts = meters.timer(Metric.CALL_ATTEMPT, tags);
      this.failures = meters.counter(Metric.CALL_FAILURES, tags);
      this.failed = meters.counter(Metric.CALLS_FAILED, tags);
      this.givenUp = meters.counter(Metric.CALLS_GIVEN_UP, tags);
      meters.gauge(Metric.CALLS, tags, () -> level.waiting());
      meters.gauge(Metric.CALLS_FAILING, tags, () -> level.failing());
      meters.gauge(Metric.CALLS_PAUSED, tags, () -> level.isPaused() ? 1 : 0);
    }
  }

  CallMeters(Meters meters) {
    this.meters = meters;
  }

  private synchronized OfKind of(String kind) {
    boolean hasRoom = kinds.containsKey(kind) || kinds.size() < EventMeters.MAX_TYPES;
    return kinds.computeIfAbsent(
        hasRoom ? kind : StoreListener.OTHER_TYPE, name -> new OfKind(meters, name));
  }

  /** Sets the levels of each kind. So its counters are there, at 0, before its first call. */
  synchronized void update(Map<String, Calls> levels) {
    Map<OfKind, Calls> sums = new HashMap<>();
    levels.forEach((kind, level) -> sums.merge(of(kind), level, Calls::plus));
    kinds.values().forEach(kind -> kind.level = sums.getOrDefault(kind, Calls.NONE));
  }

  void attempted(String kind, boolean hasFailed, long nanos) {
    OfKind meter = of(kind);
    meter.attempts.record(nanos, NANOSECONDS);
    meter.failures.add(hasFailed ? 1 : 0);
  }

  void failed(String kind) {
    of(kind).failed.increment();
  }

  void givenUp(String kind) {
    of(kind).givenUp.increment();
  }
}
