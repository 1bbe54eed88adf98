package io.troupe.bench.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class LatencyCurveTest {
  private final LatencyCurve curve = new LatencyCurve();

  private void add(int rate, double... p99s) {
    curve.add(
        rate,
        DoubleStream.of(p99s)
            .mapToObj(p99 -> new MeasuredRun(Map.of(Figure.P99_MILLIS, p99), ""))
            .toList());
  }

  @Test
  void the_search_passes_one_missed_rate_and_ends_after_two() {
    add(500, 150);
    assertThat(curve.mayKeepMore()).isTrue();
    add(1000, 20, 900, 99);
    add(2000, 20, 100, 100);
    assertThat(curve.mayKeepMore()).isTrue();
    add(4000, 500);

    assertThat(curve.mayKeepMore()).isFalse();
    assertThat(curve.highestKept()).isEqualTo(1000);
    assertThat(curve.rateBetween()).contains(1500);
  }

  @Test
  void the_search_ends_at_once_if_most_requests_are_late() {
    Map<Figure, Double> overloaded = Map.of(Figure.P50_MILLIS, 100.0, Figure.P99_MILLIS, 900.0);

    curve.add(500, List.of(new MeasuredRun(overloaded, "")));

    assertThat(curve.mayKeepMore()).isFalse();
  }

  @Test
  void no_gap_is_halved_without_a_kept_rate_and_a_missed_one_above_it() {
    add(500, 150);
    assertThat(curve.rateBetween()).isEmpty();
    add(1000, 20);
    assertThat(curve.rateBetween()).isEmpty();
  }
}
