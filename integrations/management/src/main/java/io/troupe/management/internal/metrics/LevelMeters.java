package io.troupe.management.internal.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.StorePresence;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Shows the newest {@link Sample} as gauges. One thread at a time may update it. */
final class LevelMeters {
  private final Meters meters;
  private final LongAdder moves;
  private final Map<NodeId, Gauge> lags = new HashMap<>();
  private volatile Sample newest;

  LevelMeters(Meters meters, Sample first) {
    this.meters = meters;
    this.newest = first;
    this.moves = meters.counter(Metric.MOVES, Tags.empty());
    gauge(Metric.READY, now -> now.readiness().isYes() ? 1 : 0);
    gauge(Metric.PROBLEMS, now -> now.problems().size());
    StorePresence.findingCodes().forEach(this::countFindings);
    gauge(
        Metric.BACKUP_AGE,
        now -> now.reading().backupAge().map(age -> age.toMillis() / 1e3).orElse(Double.NaN));
    gauge(Metric.SENDS, now -> now.reading().deliveries().sends());
    gauge(Metric.TIMERS, now -> now.reading().deliveries().timers());
    gauge(Metric.FAILING, now -> now.reading().deliveries().failing());
    gauge(Metric.OLDEST_DUE, now -> now.reading().deliveries().oldestDueAge().toMillis() / 1e3);
    gauge(Metric.NODES, now -> now.nodes().size());
    gauge(Metric.NODES_UNREACHABLE, now -> now.reading().unreachable().size());
    gauge(Metric.SHARDS, Sample::shards);
    gauge(Metric.SHARDS_HELD, now -> now.placement().map(it -> it.heldBy(now.self())).orElse(0));
    gauge(
        Metric.SHARDS_LED,
        now -> Collections.frequency(now.reading().leaders().values(), now.self()));
    gauge(Metric.SHARDS_MOVING, now -> now.placement().map(it -> it.moves().size()).orElse(0));
    gauge(Metric.SHARDS_DEGRADED, now -> now.health().map(it -> it.degraded().size()).orElse(0));
    gauge(
        Metric.SHARDS_UNAVAILABLE,
        now -> now.health().map(it -> it.unavailable().size()).orElse(0));
  }

  private void gauge(Metric metric, Function<Sample, Number> value) {
    meters.gauge(metric, Tags.empty(), () -> value.apply(newest));
  }

  private void countFindings(String code, Finding.Severity severity) {
    meters.gauge(
        Metric.FINDINGS,
        Tags.of("code", code, "severity", severity.name().toLowerCase(Locale.ROOT)),
        () -> newest.findings().stream().filter(it -> it.code().equals(code)).count());
  }

  void update(Sample now) {
    moves.add(now.movedSince(newest).size());
    newest = now;
    List<NodeId> peers = now.nodes().stream().filter(node -> !node.equals(now.self())).toList();
    lags.forEach((peer, gauge) -> {
      if (!peers.contains(peer)) {
        meters.remove(gauge);
      }
    });
    lags.keySet().retainAll(peers);
    peers.forEach(peer -> lags.computeIfAbsent(peer, this::lagOf));
  }

  private Gauge lagOf(NodeId peer) {
    return meters.gauge(
        Metric.LAG,
        Tags.of("peer", peer.toString()),
        () -> newest.reading().lag().getOrDefault(peer, 0L));
  }
}
