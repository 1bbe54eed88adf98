package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class PageTest {
  private final Page page = new Page();

  private static List<MeasuredRun> turns(Figure figure, double... values) {
    return DoubleStream.of(values).mapToObj(value -> MeasuredRun.NONE.with(figure, value)).toList();
  }

  @Test
  void a_higher_rate_and_a_lower_cost_are_ahead() {
    page.compareRates("rate", turns(Figure.RATE, 20, 30, 50), turns(Figure.RATE, 10, 10, 10));
    page.compareCosts("time", Figure.SECONDS, turns(Figure.SECONDS, 8), turns(Figure.SECONDS, 2));

    assertThat(page.toString())
        .contains("| rate | Troupe | 3.0 (2.0 to 5.0) |", "| time | **the rival** | 4.0 |");
  }

  @Test
  void nobody_is_ahead_if_the_rounds_disagree() {
    page.compareRates("rate", turns(Figure.RATE, 9, 12, 13), turns(Figure.RATE, 10, 10, 10));

    assertThat(page.toString()).contains("| rate | neither | 1.2 (0.9 to 1.3) |");
  }
}
