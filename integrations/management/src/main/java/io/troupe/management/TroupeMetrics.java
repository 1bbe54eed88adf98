package io.troupe.management;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.troupe.management.internal.metrics.NodeMeters;
import java.util.IdentityHashMap;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Adds a node's meters to a registry of the application. They are those of {@code /metrics}, which
 * has its own registry and needs no such call. Thread-safe.
 *
 * <p>Meters appear within a second once the sharded store has started, and count from then on. They
 * are removed when the ActorSystem has ended.
 */
public final class TroupeMetrics implements MeterBinder, AutoCloseable {
  private final ActorSystem<?> system;
  private final IdentityHashMap<MeterRegistry, NodeMeters> bound = new IdentityHashMap<>();

  /** Creates the binder of a node. It does not start the store. */
  public TroupeMetrics(ActorSystem<?> system) {
    this.system = Objects.requireNonNull(system, "system");
  }

  /** Adds the meters to a registry, unless this binder has done so already. */
  @Override
  public synchronized void bindTo(MeterRegistry registry) {
    Objects.requireNonNull(registry, "registry");
    bound.computeIfAbsent(registry, it -> NodeMeters.start(system, it, sample -> {}));
  }

  /** Removes the meters from all registries. They may be bound again, and then count from 0. */
  @Override
  public synchronized void close() {
    bound.values().forEach(NodeMeters::close);
    bound.clear();
  }
}
