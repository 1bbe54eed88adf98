package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.bench.driver.Comparison.Ratio;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultsTest {
  private static final Cell CELL = cell(128, 512);

  private final Results results = new Results();

  @Test
  void ratios_are_those_of_the_medians() {
    for (double rate : new double[] {100, 900, 200}) {
      results.add(new Turn(CELL, "sofajraft", 1), run(rate, 10));
      results.add(new Turn(CELL, "troupe", 1), run(rate * 1.5, 5));
    }

    assertThat(table())
        .contains("| 128 | 512 | sofajraft | 200 (100-900) |  |  |")
        .contains("| 128 | 512 | troupe | 300 (150-1,350) | 1.50 | 0.50 |");
  }

  @Test
  void without_the_baseline_there_is_no_ratio() {
    results.add(new Turn(CELL, "troupe", 1), run(300, 5));

    assertThat(table()).contains("| 128 | 512 | troupe | 300 |  |  |");
  }

  @Test
  void a_figure_that_was_not_measured_is_not_shown_as_zero() {
    results.add(new Turn(CELL, "sofajraft", 1), run(300, 5));

    assertThat(
            results.table(
                List.of("value", "outstanding"), List.of(Figure.START_SECONDS), List.of()))
        .contains("| sofajraft |  |");
  }

  @Test
  void loads_that_were_not_measured_have_no_table() {
    assertThat(table()).isEmpty();
  }

  @Test
  void an_even_number_of_rounds_has_its_median_between_the_two_in_the_middle() {
    List<MeasuredRun> four = List.of(run(1, 1), run(100, 1), run(30, 1), run(10, 1));

    assertThat(Sample.of(four, Figure.RATE).median()).isEqualTo(20);
  }

  @Test
  void those_who_are_measured_take_turns_and_every_other_round_turns_around() {
    assertThat(Turn.interleaved(List.of(cell(16, 1), cell(16, 64)), List.of("a", "b"), 2))
        .extracting(Turn::fileName)
        .containsExactly(
            "a-16x1-round1",
            "b-16x1-round1",
            "b-16x1-round2",
            "a-16x1-round2",
            "a-16x64-round1",
            "b-16x64-round1",
            "b-16x64-round2",
            "a-16x64-round2");
  }

  @Test
  void a_run_can_be_read_from_the_line_that_it_was_written_to() {
    MeasuredRun run = run(100, Double.NaN);
    MeasuredRun empty = new MeasuredRun(Map.of(), "");

    assertThat(MeasuredRun.ofLine(run.toLine())).isEqualTo(run);
    assertThat(MeasuredRun.ofLine(empty.toLine())).isEqualTo(empty);
  }

  private static Cell cell(int bytes, int writes) {
    return Cell.of(List.of(bytes, writes), (name, directory) -> run(1, 1));
  }

  private String table() {
    return results.table(
        List.of("value", "outstanding"),
        List.of(Figure.RATE),
        List.of(new Ratio(Figure.RATE, "sofajraft"), new Ratio(Figure.CPU_MICROS, "sofajraft")));
  }

  private static MeasuredRun run(double rate, double cpu) {
    return new MeasuredRun(Map.of(Figure.RATE, rate, Figure.CPU_MICROS, cpu), "sync=true");
  }
}
