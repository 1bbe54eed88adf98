package io.troupe.management.internal.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.RealTime;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.management.internal.doctor.Doctor;
import io.troupe.sharding.Migration;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.Checkup;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.sharding.spi.StorePresence;
import io.troupe.sharding.spi.StoredProjections;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the meters of one node in one registry, from the start of its store to the end of its
 * ActorSystem. Gauges show the last sample, so that reading them waits for nothing. Thread-safe.
 */
public final class NodeMeters {
  private static final Logger LOG = LoggerFactory.getLogger(NodeMeters.class);

  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration DISK_INTERVAL = Duration.ofSeconds(15);
  private static final Duration READS_INTERVAL = Duration.ofSeconds(5);

  /** Not one of the application's, which it may block. */
  private static final DispatcherSelector DISPATCHER =
      DispatcherSelector.fromConfig("troupe.io-dispatcher");

  private final ActorSystem<?> system;
  private final MeterRegistry registry;
  private final Consumer<Sample> onSample;
  private final List<Cancellable> timers = new ArrayList<>();
  private @Nullable Meters meters;
  private @Nullable EventMeters events;
  private @Nullable LevelMeters levels;
  private boolean hasFailed;
  private boolean hasWarned;
  private boolean isClosed;

  private NodeMeters(ActorSystem<?> system, MeterRegistry registry, Consumer<Sample> onSample) {
    this.system = system;
    this.registry = registry;
    this.onSample = onSample;
  }

  /**
   * Starts the meters, but not the store.
   *
   * @param onSample is called each second once the store runs, by one thread at a time
   */
  public static NodeMeters start(
      ActorSystem<?> system, MeterRegistry registry, Consumer<Sample> onSample) {
    NodeMeters meters = new NodeMeters(system, registry, onSample);
    meters.every(SAMPLE_INTERVAL, meters::update);
    // Closing waits for an update, and no dispatcher is left by then.
    system
        .getWhenTerminated()
        .thenRunAsync(meters::close, task -> new Thread(task, "troupe-close-meters").start());
    return meters;
  }

  private synchronized void every(Duration interval, Runnable task) {
    timers.add(
        RealTime.schedulerOf(system)
            .scheduleWithFixedDelay(
                Duration.ZERO, interval, task, system.dispatchers().lookup(DISPATCHER)));
  }

  /**
   * An exception would end the timer, and leave gauges that look well for ever. A single failure is
   * not logged: the last update may run while the ActorSystem ends.
   */
  private synchronized void update() {
    try {
      if (!isClosed && StorePresence.isStarted(system)) {
        update(StoreMetrics.get(system), ShardingAdmin.get(system));
      }
      hasFailed = false;
    } catch (RuntimeException failure) {
      if (hasFailed && !hasWarned) {
        hasWarned = true;
        LOG.warn("the metrics could not be updated; that is tried again each second", failure);
      }
      hasFailed = true;
    }
  }

  private static void register(Meters meters, Pace pace) {
    for (BackgroundWork kind : BackgroundWork.values()) {
      Tags tags = Tags.of("work", kind.name().toLowerCase(Locale.ROOT));
      meters.gauge(Metric.BACKGROUND_WAITING, tags, () -> pace.waiting(kind));
      meters.counter(Metric.BACKGROUND_STEPS, tags, pace, it -> (double) it.begun(kind));
    }
  }

  private static void register(Meters meters, Doctor doctor) {
    Checkup.codes()
        .forEach((code, severity) ->
            meters.gauge(
                Metric.DOCTOR_FINDINGS,
                Tags.of("code", code, "severity", severity.name().toLowerCase(Locale.ROOT)),
                () ->
                    doctor.last().stream()
                        .flatMap(it -> it.findings().stream())
                        .filter(it -> it.code().equals(code))
                        .count()));
    meters.gauge(
        Metric.DOCTOR_UNCHECKED,
        Tags.empty(),
        () -> doctor.last().map(it -> (double) it.unchecked().size()).orElse(Double.NaN));
  }

  private void update(StoreMetrics store, ShardingAdmin admin) {
    Sample now = new Sample(admin.self(), store.read(), admin.health(), admin.readiness());
    if (meters == null) {
      meters = new Meters(registry, admin.self());
      register(meters, ReplicaHost.get(system).pace());
      register(meters, Doctor.get(system));
      meters.gauge(Metric.CERTIFICATE_LEFT, Tags.empty(), this::certificateSeconds);
      meters.gauge(Metric.MIGRATION_LAG, Tags.empty(), this::migrationLagSeconds);
      every(DISK_INTERVAL, new DiskMeters(meters, store)::update);
      every(
          READS_INTERVAL,
          new ProjectionMeters(
                  meters, new StoredProjections(system), system.dispatchers().lookup(DISPATCHER))
              ::update);
      every(
          READS_INTERVAL,
          new ViewMeters(meters, store, system.dispatchers().lookup(DISPATCHER))::update);
    }
    if (events == null) {
      events = new EventMeters(meters);
      store.addListener(events);
    }
    if (levels == null) {
      levels = new LevelMeters(meters, now);
    }
    events.update(now.reading());
    events.updateFailing(store.failingCounts());
    levels.update(now);
    Doctor.get(system).tick(now.readiness().isYes());
    onSample.accept(now);
  }

  /** Removes the meters from the registry. May be called again. */
  public synchronized void close() {
    isClosed = true;
    timers.forEach(Cancellable::cancel);
    if (events != null) {
      StoreMetrics.get(system).removeListener(events);
    }
    if (meters != null) {
      meters.close();
    }
  }

  private double migrationLagSeconds() {
    return StorePresence.migration(system)
        .flatMap(Migration::lag)
        .map(lag -> lag.toMillis() / 1000.0)
        .orElse(Double.NaN);
  }

  private double certificateSeconds() {
    return ReplicaHost.get(system)
        .connections()
        .certificate()
        .map(it ->
            (double) Duration.between(Instant.now(), it.getNotAfter().toInstant()).toSeconds())
        .orElse(Double.NaN);
  }
}
