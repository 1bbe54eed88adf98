package io.troupe.management.internal.metrics;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.troupe.sharding.spi.StoreListener;
import io.troupe.sharding.spi.StoreReading;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts and times what a node's store does, by entity type where there is one. Thread-safe. */
final class EventMeters implements StoreListener {
  /** Further types count as {@link #OTHER_TYPE}: each takes some 60 series. */
  static final int MAX_TYPES = 100;

  private final Meters meters;
  private final Map<String, OfType> types = new ConcurrentHashMap<>();
  private final OfType other;
  private final LongAdder elections;
  private final Timer syncs;
  private final CallMeters calls;

  private static final class OfType {
    private final LongAdder persisted;
    private final LongAdder persistFailures;
    private final LongAdder delivered;
    private final LongAdder dropped;
    private final LongAdder askTimeouts;
    private final LongAdder refusedAsks;
    private final Timer persists;
    private final Timer deliveryWaits;
    private final Timer asks;
    private volatile int entities;
    private volatile int held;
    private volatile int failing;

    private OfType(Meters meters, String type) {
      Tags tags = Tags.of(Metric.TYPE, type);
      this.persisted = meters.counter(Metric.PERSISTED, tags);
      this.persistFailures = meters.counter(Metric.PERSIST_FAILURES, tags);
      this.delivered = meters.counter(Metric.DELIVERED, tags);
      this.dropped = meters.counter(Metric.DROPPED, tags);
      this.askTimeouts = meters.counter(Metric.ASK_TIMEOUTS, tags);
      this.refusedAsks = meters.counter(Metric.REFUSED_ASKS, tags);
      this.persists = meters.timer(Metric.PERSIST, tags);
      this.deliveryWaits = meters.timer(Metric.DELIVERY_WAIT, tags);
      this.asks = meters.timer(Metric.ASK, tags);
      meters.gauge(Metric.ENTITIES, tags, () -> entities);
      meters.gauge(Metric.HELD, tags, () -> held);
      meters.gauge(Metric.ENTITIES_FAILING, tags, () -> failing);
    }
  }

  EventMeters(Meters meters) {
    this.meters = meters;
    this.other = new OfType(meters, OTHER_TYPE);
    this.elections = meters.counter(Metric.ELECTIONS, Tags.empty());
    this.syncs = meters.timer(Metric.SYNC, Tags.empty());
    this.calls = new CallMeters(meters);
    types.put(OTHER_TYPE, other);
  }

  private OfType of(String type) {
    OfType known = types.get(type);
    if (known != null) {
      return known;
    }
    return types.size() > MAX_TYPES ? other : add(type);
  }

  private synchronized OfType add(String type) {
    return types.size() > MAX_TYPES
        ? types.getOrDefault(type, other)
        : types.computeIfAbsent(type, name -> new OfType(meters, name));
  }

  /** Sets the levels of each type. So its counters are there, at 0, before it does anything. */
  void update(StoreReading reading) {
    sums(reading.entities()).forEach((type, sum) -> type.entities = sum);
    sums(reading.heldMessages()).forEach((type, sum) -> type.held = sum);
    calls.update(reading.deliveries().calls());
  }

  void updateFailing(Map<String, Integer> counts) {
    sums(counts).forEach((type, sum) -> type.failing = sum);
  }

  private Map<OfType, Integer> sums(Map<String, Integer> levels) {
    Map<OfType, Integer> sums = new HashMap<>();
    levels.forEach((type, level) -> sums.merge(of(type), level, Integer::sum));
    return sums;
  }

  @Override
  public void persisted(String type, int events, long nanos) {
    OfType meter = of(type);
    meter.persisted.add(events);
    meter.persists.record(nanos, NANOSECONDS);
  }

  @Override
  public void persistFailed(String type) {
    of(type).persistFailures.increment();
  }

  @Override
  public void delivered(String type, int messages, long waitedNanos) {
    OfType meter = of(type);
    meter.delivered.add(messages);
    meter.deliveryWaits.record(waitedNanos, NANOSECONDS);
  }

  @Override
  public void dropped(String type) {
    of(type).dropped.increment();
  }

  @Override
  public void askAnswered(String type, long nanos) {
    of(type).asks.record(nanos, NANOSECONDS);
  }

  @Override
  public void askTimedOut(String type) {
    of(type).askTimeouts.increment();
  }

  @Override
  public void askRefused(String type) {
    of(type).refusedAsks.increment();
  }

  @Override
  public void callAttempted(String kind, boolean hasFailed, long nanos) {
    calls.attempted(kind, hasFailed, nanos);
  }

  @Override
  public void callFailed(String kind) {
    calls.failed(kind);
  }

  @Override
  public void callGivenUp(String kind) {
    calls.givenUp(kind);
  }

  @Override
  public void elected() {
    elections.increment();
  }

  @Override
  public void synced(long nanos) {
    syncs.record(nanos, NANOSECONDS);
  }
}
