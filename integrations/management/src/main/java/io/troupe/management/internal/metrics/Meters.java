package io.troupe.management.internal.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Registers the meters of one node, and removes them in the end. Thread-safe. */
final class Meters {
  /** The same for all timers, so that those of several nodes and types can be added up. */
  private static final Duration[] BUCKETS =
      LongStream.of(
              250,
              500,
              1_000,
              2_500,
              5_000,
              10_000,
              25_000,
              50_000,
              100_000,
              250_000,
              500_000,
              1_000_000,
              2_500_000,
              10_000_000)
          .mapToObj(micros -> Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(micros)))
          .toArray(Duration[]::new);

  private final MeterRegistry registry;
  private final Tags node;
  private final Set<Meter> registered = new HashSet<>();
  private boolean isClosed;

  Meters(MeterRegistry registry, NodeId node) {
    this.registry = registry;
    this.node = Tags.of("node", node.toString());
  }

  /** Returns the count of a new counter. The caller must keep it: the registry does not. */
  LongAdder counter(Metric metric, Tags tags) {
    LongAdder count = new LongAdder();
    counter(metric, tags, count, LongAdder::doubleValue);
    return count;
  }

  /** Registers a counter that another object keeps. The registry does not keep that object. */
  <T> void counter(Metric metric, Tags tags, T owner, ToDoubleFunction<T> count) {
    keep(
        FunctionCounter.builder(metric.id(), owner, count)
            .description(metric.description())
            .tags(tagsOf(metric, Metric.Kind.COUNTER, tags))
            .register(registry));
  }

  Timer timer(Metric metric, Tags tags) {
    return keep(
        Timer.builder(metric.id())
            .description(metric.description())
            .serviceLevelObjectives(BUCKETS)
            .tags(tagsOf(metric, Metric.Kind.HISTOGRAM, tags))
            .register(registry));
  }

  Gauge gauge(Metric metric, Tags tags, Supplier<Number> value) {
    return keep(
        Gauge.builder(metric.id(), value)
            .description(metric.description())
            .tags(tagsOf(metric, Metric.Kind.GAUGE, tags))
            .register(registry));
  }

  /** Returns all tags of a meter, which must have the kind and the labels that it declares. */
  private Tags tagsOf(Metric metric, Metric.Kind kind, Tags tags) {
    Set<String> keys = tags.stream().map(Tag::getKey).collect(Collectors.toSet());
    if (kind != metric.kind() || !keys.equals(Set.copyOf(metric.labels()))) {
      throw new IllegalArgumentException(
          metric + " is not declared as a " + kind + " with " + keys);
    }
    return node.and(tags);
  }

  /** An event that was under way when the meters were closed may still ask for one. */
  private synchronized <M extends Meter> M keep(M meter) {
    if (isClosed) {
      registry.remove(meter);
    } else {
      registered.add(meter);
    }
    return meter;
  }

  synchronized void remove(Meter meter) {
    registered.remove(meter);
    registry.remove(meter);
  }

  synchronized void close() {
    isClosed = true;
    registered.forEach(registry::remove);
    registered.clear();
  }
}
