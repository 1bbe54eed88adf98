package io.troupe.testkit.multijvm;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatsTest {
  private final Repeats repeats = new Repeats();

  @Test
  void intervals_double_up_to_two_minutes() {
    List<Long> intervals = new ArrayList<>();
    for (long now = 0; intervals.size() < 12; now += intervals.get(intervals.size() - 1)) {
      intervals.add(attempt(true, now));
    }

    assertThat(intervals)
        .startsWith(200L, 400L, 800L, 1_600L)
        .endsWith(102_400L, 120_000L, 120_000L);
  }

  @Test
  void a_mended_link_passes_nothing_before_the_next_repeat_and_a_new_loss_begins_anew() {
    assertThat(attempt(false, 0)).isZero();
    attempt(true, 0);
    attempt(true, 200);

    assertThat(attempt(false, 250)).isEqualTo(350);
    assertThat(attempt(false, 600)).isZero();
    assertThat(attempt(true, 601)).isEqualTo(200);
  }

  private long attempt(boolean isLost, long millis) {
    return NANOSECONDS.toMillis(repeats.attempt(isLost, MILLISECONDS.toNanos(millis)));
  }
}
