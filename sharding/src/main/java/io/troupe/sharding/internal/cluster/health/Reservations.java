package io.troupe.sharding.internal.cluster.health;

import io.troupe.sharding.internal.cluster.health.HealthMessage.Origin;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The stops that were found safe lately, or are being asked about. Such a node counts as gone for
 * questions about others. Thread-safe.
 */
final class Reservations {
  /** Covers the rest of the question, and the 15 seconds for which a yes holds. */
  static final Duration LIFETIME = Duration.ofSeconds(21);

  private static final int MAX_RESERVATIONS = 1024;

  private record Reservation(NodeReport.Stop stop, long sinceNanos) {}

  private final LongSupplier clock;
  private final Map<Origin, Reservation> held = new LinkedHashMap<>();

  Reservations(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns false, and reserves nothing, if there are too many. */
  synchronized boolean add(Origin question, NodeReport.Stop stop) {
    expire();
    if (held.size() >= MAX_RESERVATIONS) {
      return false;
    }
    held.put(question, new Reservation(stop, clock.getAsLong()));
    return true;
  }

  synchronized void release(Origin question) {
    held.remove(question);
  }

  synchronized List<NodeReport.Stop> now() {
    expire();
    return held.values().stream().map(Reservation::stop).distinct().toList();
  }

  private void expire() {
    long now = clock.getAsLong();
    held.values().removeIf(each -> now - each.sinceNanos() >= LIFETIME.toNanos());
  }
}
