package io.troupe.sharding.internal.node.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Mend;
import io.troupe.sharding.spi.Order;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ResultLineTest {
  private static final Order ORDER = Order.of("job", "work").on("T");

  private static List<String> linesOf(Object value, boolean isPartial) {
    return ResultLine.of(ORDER, new AdminResult.Done<>(value), isPartial).stream()
        .map(line -> line.result() + " " + line.order().persistenceIds())
        .toList();
  }

  @Test
  void each_entity_of_a_mend_is_in_the_line_with_its_own_result() {
    assertThat(linesOf(new Mend.Result(List.of("a"), Map.of("b", ""), Map.of("c", "")), false))
        .containsExactly("partly done [T|a]", "unchanged [T|b]", "refused [T|c]");
    assertThat(linesOf(new Mend.Result(List.of("a"), Map.of(), Map.of()), false))
        .containsExactly("done [T|a]");
    assertThat(linesOf(new Mend.Plan(List.of(), Map.of(), Map.of("c", "")), false))
        .containsExactly("refused [T|c]");
  }

  @Test
  void any_other_job_is_done_only_if_it_has_left_nothing_out() {
    TreeMap<String, String> refused = new TreeMap<>(Map.of("T|c", "why"));

    assertThat(linesOf(new Copied(2, 5, new TreeMap<>()), false)).containsExactly("done []");
    assertThat(linesOf(new Copied(2, 5, refused), false)).containsExactly("partly done []");
    assertThat(linesOf(new Copied(1, 0, refused), false)).containsExactly("refused []");
    assertThat(linesOf(List.of(), true)).containsExactly("partly done []");
  }
}
