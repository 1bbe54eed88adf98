package io.troupe.sharding.internal.shard.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NumberRunsTest {
  @Test
  void numbers_that_are_added_in_any_order_are_found_and_end_as_one_run() {
    long seed = Long.getLong("seed", 1);
    List<Long> numbers = LongStream.rangeClosed(1, 60).boxed().collect(Collectors.toList());
    Collections.shuffle(numbers, new Random(seed));
    NumberRuns runs = new NumberRuns(List.of());
    Set<Long> added = new HashSet<>();

    for (long number : numbers) {
      runs.add(number);
      added.add(number);
      assertThat(LongStream.range(0, 62).filter(runs::contains).boxed().collect(Collectors.toSet()))
          .as("seed " + seed)
          .isEqualTo(added);
    }

    assertThat(runs.bounds()).as("seed " + seed).containsExactly(1L, 60L);
  }

  @Test
  void only_whole_runs_are_dropped() {
    NumberRuns runs = new NumberRuns(List.of(1L, 2L, 4L, 6L, 8L, 8L));

    runs.dropBelow(6);

    assertThat(runs.bounds()).containsExactly(4L, 6L, 8L, 8L);
  }
}
