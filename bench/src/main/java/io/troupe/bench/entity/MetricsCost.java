package io.troupe.bench.entity;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.troupe.bench.journal.Meter;
import io.troupe.management.TroupeMetrics;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Entities on three nodes write as fast as they can, in short turns with and without metrics. Many
 * such turns in one JVM show a smaller difference than two long runs would.
 */
public final class MetricsCost implements AutoCloseable {
  private static final int ENTITIES = 1_000;
  private static final Duration TURN = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Tallies store;
  private final Meter meter = new Meter(ENTITIES);

  public MetricsCost(Path directory) {
    this.store = new Tallies(directory);
  }

  /** Prints both rates, and the cost with its error. Every other pair has its turns reversed. */
  public void run(Duration warmUp, int pairs) throws InterruptedException {
    store.counts(ENTITIES);
    store.write(ENTITIES, meter);
    System.out.printf("warming up for %d s ...%n%n", warmUp.toSeconds());
    rateWithMetrics(warmUp.dividedBy(2));
    rate(warmUp.dividedBy(2), () -> {});
    double[] without = new double[pairs];
    double[] with = new double[pairs];
    for (int pair = 0; pair < pairs; pair++) {
      if (pair % 2 == 0) {
        without[pair] = rate(TURN, () -> {});
      }
      with[pair] = rateWithMetrics(TURN);
      if (pair % 2 == 1) {
        without[pair] = rate(TURN, () -> {});
      }
    }
    if (!meter.stop(TIMEOUT.toSeconds()) || !meter.problems().isEmpty()) {
      throw new IllegalStateException("requests failed, first " + meter.problems().peek());
    }
    print(without, with);
  }

  /** The nodes are scraped in each turn, which is far more often than Prometheus would. */
  private double rateWithMetrics(Duration turn) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    List<TroupeMetrics> binders = store.nodes().stream().map(TroupeMetrics::new).toList();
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
    meter.restart();
    long startNanos = System.nanoTime();
    during.run();
    Waiting.pause(turn.toNanos());
    long nanos = System.nanoTime() - startNanos;
    return meter.restart().getTotalCount() * 1e9 / nanos;
  }

  private static void print(double[] without, double[] with) {
    int pairs = with.length;
    double base = Arrays.stream(without).average().orElseThrow();
    double[] costs =
        IntStream.range(0, pairs).mapToDouble(i -> 100 * (without[i] - with[i]) / base).toArray();
    double cost = Arrays.stream(costs).average().orElseThrow();
    double variance = Arrays.stream(costs).map(it -> (it - cost) * (it - cost)).sum() / (pairs - 1);
    System.out.println("| pairs | events/s without metrics | with | cost | its standard error |");
    System.out.println("|--:|--:|--:|--:|--:|");
    System.out.printf(
        "| %d | %,.0f | %,.0f | %.1f %% | %.1f %% |%n",
        pairs,
        base,
        Arrays.stream(with).average().orElseThrow(),
        cost,
        Math.sqrt(variance / pairs));
  }

  @Override
  public void close() {
    store.close();
  }
}
