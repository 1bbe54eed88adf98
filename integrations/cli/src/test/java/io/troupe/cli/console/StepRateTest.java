package io.troupe.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StepRateTest {
  private long seconds;
  private final StepRate rate = new StepRate(() -> Duration.ofSeconds(seconds).toNanos());

  @Test
  void a_step_has_an_estimate_after_five_seconds_and_the_next_step_has_its_own() {
    assertThat(at(0, "verifying bytes", 1_000, 1_000_000)).isEmpty();
    assertThat(at(4, "verifying bytes", 9_000, 1_000_000)).isEmpty();
    assertThat(at(10, "verifying bytes", 21_000, 1_000_000))
        .isEqualTo(", 2,000 per second, about 8 min left");
    assertThat(at(11, "loading records", 50_000, 0)).isEmpty();
    assertThat(at(21, "loading records", 50_100, 0)).isEqualTo(", 10 per second");
  }

  @Test
  void work_of_an_earlier_attempt_does_not_count() {
    at(0, "copying shards", 0, 32);
    at(1, "copying shards", 20, 32);

    assertThat(at(2_401, "copying shards", 22, 32))
        .isEqualTo(", one in 20 min, about 3 h 20 min left");
  }

  private String at(long second, String step, long done, long total) {
    seconds = second;
    return rate.after(step, done, total);
  }
}
