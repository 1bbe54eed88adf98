package io.troupe.sharding.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.spi.BusyEntities;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageCountTest {

  private final Measurements measurements = new Measurements();
  private final Measurements.OfType carts = measurements.ofType("Cart");

  @Test
  void a_busy_entity_is_found_among_far_more_than_the_table_holds() {
    MessageCount count = measurements.beginCount().orElseThrow();
    for (int i = 0; i < 100_000; i++) {
      boolean isHot = i >= 50_000 && i % 100 == 0;
      carts.count(isHot ? "hot" : "cold-" + i, isHot ? 1 : 0);
    }

    BusyEntities busy = count.result(1);

    assertThat(busy.shards()).isEqualTo(Map.of(0, 99_500L, 1, 500L));
    assertThat(busy.entities()).hasSizeLessThanOrEqualTo(MessageCount.MAX_ENTITIES);
    assertThat(busy.maxError()).isLessThan(100);
    assertThat(busy.entities().get(0).id()).isEqualTo("hot");
    assertThat(busy.entities().get(0).messages()).isBetween(500 - busy.maxError(), 500L);
  }

  @Test
  void a_count_has_only_the_messages_of_its_time_and_no_erased_entity() {
    carts.count("before", 0);
    MessageCount count = measurements.beginCount().orElseThrow();
    carts.count("during", 0);
    carts.count("erased", 0);
    carts.forget("erased", 0);
    measurements.endCount(count);
    carts.count("after", 0);

    assertThat(count.result(1).entities())
        .containsExactly(new BusyEntities.Counted("Cart", "during", 0, 1));
  }

  @Test
  void only_four_counts_are_under_way() {
    assertThat(Stream.generate(measurements::beginCount).limit(9).flatMap(Optional::stream))
        .hasSize(4);
  }
}
