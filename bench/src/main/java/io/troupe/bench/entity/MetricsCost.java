package io.troupe.bench.entity;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.Table;
import io.troupe.management.TroupeMetrics;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Entities on three nodes write as fast as they can, in short turns with and without metrics. Many
 * such turns in one JVM show a smaller difference than two long runs would.
 */
final class MetricsCost implements AutoCloseable {

  private static final Duration TURN = Duration.ofSeconds(1);
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Tallies store;
  private final ClosedLoop loop = new ClosedLoop(Tallies.ENTITIES);

  MetricsCost(Path directory) {
    this.store = new Tallies(directory, false);
  }

  /** Prints both rates, and the cost with its error. */
  void run(Duration warmUp, int pairs) {
    for (int entity = 0; entity < Tallies.ENTITIES; entity++) {
      store.ask(entity, false, ASK_TIMEOUT).toCompletableFuture().join();
    }
    loop.ask((entity, number) -> store.ask(entity, true, ASK_TIMEOUT));
    System.out.printf("warming up for %d s ...%n%n", warmUp.toSeconds());
    rateWithMetrics(warmUp.dividedBy(2));
    rate(warmUp.dividedBy(2), () -> {});
    Pairs rates = new Pairs(pairs, () -> rate(TURN, () -> {}), () -> rateWithMetrics(TURN));
    loop.stop();
    print(rates, pairs);
  }

  /** The nodes are scraped in each turn, which is far more often than Prometheus would. */
  private double rateWithMetrics(Duration turn) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    List<TroupeMetrics> binders = store.nodes().systems().stream().map(TroupeMetrics::new).toList();
    binders.forEach(binder -> binder.bindTo(registry));
    Waiting.until(
        "all nodes count events",
        TIMEOUT,
        () -> Optional.of(countingNodes(registry)).filter(nodes -> nodes == binders.size()));
    double rate = rate(turn, registry::scrape);
    binders.forEach(TroupeMetrics::close);
    registry.close();
    return rate;
  }

  private static long countingNodes(PrometheusMeterRegistry registry) {
    return registry.find("troupe.persisted.events").functionCounters().stream()
        .mapToDouble(FunctionCounter::count)
        .filter(count -> count > 0)
        .count();
  }

  private double rate(Duration turn, Runnable during) {
    loop.takeLatencies();
    long startNanos = System.nanoTime();
    during.run();
    Waiting.pause(turn.toNanos());
    long nanos = System.nanoTime() - startNanos;
    return loop.takeLatencies().getTotalCount() * 1e9 / nanos;
  }

  private static void print(Pairs rates, int pairs) {
    double base = rates.meanWithout();
    double[] costs = rates.map((without, with) -> 100 * (without - with) / base).toArray();
    double cost = Arrays.stream(costs).average().orElseThrow();
    double variance = Arrays.stream(costs).map(it -> (it - cost) * (it - cost)).sum() / (pairs - 1);
    new Table()
        .column("pairs")
        .column("events/s without metrics", "%,.0f")
        .column("with", "%,.0f")
        .column("cost", "%.1f %%")
        .column("its standard error", "%.1f %%")
        .print(pairs, base, rates.meanWith(), cost, Math.sqrt(variance / pairs));
  }

  @Override
  public void close() {
    store.close();
  }
}
