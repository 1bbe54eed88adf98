package io.troupe.management.internal.dashboard;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.troupe.management.internal.metrics.Metric;
import org.junit.jupiter.api.Test;

class TotalsTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @Test
  void a_quantile_is_of_all_types_and_only_of_the_times_since_the_earlier_totals() {
    record("a", 1_000, 1);
    Totals earlier = new Totals(registry, 0);
    record("a", 2, 1);
    record("b", 4, 15);
    record("b", 2, 5_000);

    Totals now = new Totals(registry, 1);

    assertThat(now.times(Metric.PERSIST, earlier).quantile(0.125)).contains(5.0);
    assertThat(now.times(Metric.PERSIST, earlier).quantile(0.5)).contains(15.0);
    assertThat(now.times(Metric.PERSIST, earlier).quantile(0.99))
        .as("the last bound")
        .contains(20.0);
    assertThat(now.times(Metric.PERSIST, now).quantile(0.5)).isEmpty();
  }

  private void record(String type, int times, long millis) {
    Timer timer =
        Timer.builder(Metric.PERSIST.id())
            .tag(Metric.TYPE, type)
            .serviceLevelObjectives(ofMillis(10), ofMillis(20))
            .register(registry);
    for (int i = 0; i < times; i++) {
      timer.record(ofMillis(millis));
    }
  }
}
