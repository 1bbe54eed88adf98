package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class PageTest {

  private final Page page = new Page();

  @Test
  void a_table_may_get_its_rows_later_and_is_left_out_without_any() {
    Table measured = page.section("Measured", new Table().text("a").column("b"));
    page.section("Skipped", new Table().text("c"));
    page.note("The end.");

    measured.row("x", 1);

    assertThat(page).hasToString("## Measured\n\n| a | b |\n|---|--:|\n| x | 1 |\n\nThe end.\n\n");
  }

  @Test
  void the_head_of_a_report_can_be_removed_even_if_nothing_follows() {
    page.note("Machine");
    assertThat(Benchmark.withoutHead(page.toString())).isEmpty();

    page.note("One");
    page.note("Two");
    assertThat(Benchmark.withoutHead(page.toString())).isEqualTo("One\n\nTwo\n\n");
  }

  @Test
  void a_count_has_no_decimals_and_a_small_figure_has_two() {
    assertThat(DoubleStream.of(0, 1, 0.071, 1.756, 3.31, 4911.4).mapToObj(Page::number))
        .containsExactly("0", "1", "0.07", "1.76", "3.3", "4,911");
  }

  @Test
  void a_ratio_has_the_range_of_its_rounds() {
    assertThat(Page.ratio(new Sample(DoubleStream.of(1.2, 0.9, 1.3))))
        .isEqualTo("1.20 (0.90 to 1.30)");
    assertThat(Page.ratio(new Sample(DoubleStream.of(2.5)))).isEqualTo("2.5");
  }

  @Test
  void there_is_no_ratio_to_a_baseline_of_zero() {
    assertThat(Page.ratio(new Sample(DoubleStream.of(Double.POSITIVE_INFINITY)))).isEmpty();
  }
}
