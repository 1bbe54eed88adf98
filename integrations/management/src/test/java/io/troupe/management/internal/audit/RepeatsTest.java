package io.troupe.management.internal.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.spi.Order;
import io.troupe.sharding.spi.Requester;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatsTest {
  private final List<Repeats.Line> written = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final Repeats repeats = new Repeats(written::add, timers::add);

  @Test
  void a_flood_from_many_addresses_is_counted_and_does_not_hide_the_owner_of_a_token() {
    for (int i = 0; i < 10_000; i++) {
      repeats.add(denied("unknown", "address-" + i));
    }
    repeats.add(denied("token:anna", "here"));
    assertThat(written)
        .hasSize(Repeats.MAX_DIFFERENT_LINES + 1)
        .endsWith(denied("token:anna", "here"));

    written.clear();
    timers.remove(0).run();

    assertThat(timers).isEmpty();
    assertThat(written)
        .map(it -> it.order().details().get("count"))
        .containsExactly(Integer.toString(10_000 - Repeats.MAX_DIFFERENT_LINES));
  }

  @Test
  void the_next_interval_begins_with_a_line_and_a_timer_of_its_own() {
    repeats.add(denied("unknown", "here"));
    timers.remove(0).run();
    repeats.add(denied("unknown", "here"));

    assertThat(written).hasSize(2).containsOnly(denied("unknown", "here"));
    assertThat(timers).hasSize(1);
  }

  private static Repeats.Line denied(String who, String from) {
    return new Repeats.Line(new Requester(who, from), Order.of("POST /troupe/erase", ""), "denied");
  }
}
