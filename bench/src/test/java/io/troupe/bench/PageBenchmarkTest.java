package io.troupe.bench;

import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

class PageBenchmarkTest {

  @ParameterizedTest
  @EnumSource
  void each_part_is_a_command_that_takes_the_options_of_the_page(PageBenchmark.Part part) {
    for (String smoke : new String[] {"--smoke=false", "--smoke=true"}) {
      PageBenchmark page = CommandLine.populateCommand(new PageBenchmark(), smoke);

      assertThatNoException()
          .isThrownBy(
              () -> Bench.commands().parseArgs(page.argumentsOf(part).toArray(String[]::new)));
    }
  }
}
