package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class MeasuredRunTest {

  @Test
  void a_run_can_be_read_from_the_line_that_it_was_written_to() {
    MeasuredRun run =
        new MeasuredRun(Map.of(Figure.RATE, 100.0, Figure.CPU_MICROS, Double.NaN), "sync=true");

    assertThat(MeasuredRun.ofLine(run.toLine())).isEqualTo(run);
    assertThat(MeasuredRun.ofLine(MeasuredRun.NONE.toLine())).isEqualTo(MeasuredRun.NONE);
  }

  @Test
  void an_even_number_of_rounds_has_its_median_between_the_two_in_the_middle() {
    List<MeasuredRun> four =
        DoubleStream.of(1, 100, 30, 10)
            .mapToObj(rate -> MeasuredRun.NONE.with(Figure.RATE, rate))
            .toList();

    assertThat(Sample.of(four, Figure.RATE).median()).isEqualTo(20);
  }
}
