package io.troupe.sharding.internal.cluster.fitness;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.base.Backoff;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProbationTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final Probation probation =
      new Probation(
          new Backoff(Duration.ofSeconds(20), Duration.ofMinutes(5)), Duration.ofMinutes(10));
  private long nowNanos = -100 * SECOND;

  @Test
  void it_doubles_with_each_relapse_up_to_a_limit_and_begins_anew_after_a_calm_time() {
    assertThat(probation.lasts(nowNanos)).isFalse();
    assertThat(Stream.generate(this::secondsAfterHandicap).limit(6))
        .containsExactly(20, 40, 80, 160, 300, 300);

    nowNanos += 600 * SECOND;

    assertThat(secondsAfterHandicap()).isEqualTo(20);
  }

  /** The handicap comes and goes three times, which counts as once. */
  private int secondsAfterHandicap() {
    for (int flap = 0; flap < 3; flap++) {
      nowNanos += 10 * SECOND;
      probation.renew(nowNanos);
    }
    int seconds = 0;
    for (; probation.lasts(nowNanos); nowNanos += SECOND) {
      seconds++;
    }
    return seconds;
  }
}
