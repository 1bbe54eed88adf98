package io.troupe.protocols.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes whose beats arrive at once. All times of the tests are milliseconds. */
class GraceTest {
  private static final long MS = 1_000_000;

  private Support here;
  private Support there;
  private Reachability reachability;
  private long nowNanos;

  private void meet(long lease) {
    here = new Support(lease * MS, 1, 0);
    there = new Support(lease * MS, 1, 0);
    reachability = new Reachability(here, Long.MAX_VALUE, 0);
    exchangeAfter(0);
  }

  private void exchangeAfter(long gap) {
    nowNanos += gap * MS;
    there.onBeat(here.beat(nowNanos), nowNanos);
    here.onBeat(there.beat(nowNanos), nowNanos);
  }

  private boolean isReachableAfter(long silence) {
    reachability.look(nowNanos + silence * MS, () -> {}, () -> {});
    return reachability.isReachable();
  }

  @ParameterizedTest(name = "lease {0}, a gap of {1}, then punctual for {2}: suspected after {3}")
  @CsvSource({
    "600, 100, 0, 600",
    "600, 150, 0, 600",
    "600, 200, 0, 1000",
    "600, 270, 0, 1500",
    "600, 800, 0, 1500",
    "600, 800, 64000, 1000",
    "600, 800, 120000, 600",
    "600, 1600, 0, 600",
    "3000, 1400, 0, 3000"
  })
  void late_beats_delay_a_suspicion_for_a_while_unless_they_were_an_outage(
      long lease, long gap, long punctual, long expected) {
    meet(lease);
    exchangeAfter(gap);
    for (long passed = 0; passed < punctual; passed += 100) {
      exchangeAfter(100);
    }

    long silence = 0;
    while (isReachableAfter(silence)) {
      silence += 10;
    }

    assertThat(silence).isCloseTo(expected, within(20L));
    assertThat(here.given(nowNanos + lease * MS)).as("the support ends on time").isZero();
  }

  @Test
  void beats_that_are_left_out_by_plan_are_not_late() {
    meet(600);
    nowNanos += 220 * MS;
    there.onBeat(here.beat(nowNanos), nowNanos);
    here.onBeat(there.beat(nowNanos), 600 * MS, 200 * MS, nowNanos);

    assertThat(isReachableAfter(590)).isTrue();
    assertThat(isReachableAfter(610)).isFalse();
  }

  @Test
  void late_beats_do_not_delay_the_suspicion_of_a_node_whose_connection_was_reset() {
    meet(600);
    exchangeAfter(500);
    assertThat(isReachableAfter(0)).isTrue();

    reachability.doubt();

    assertThat(isReachableAfter(10)).isFalse();
  }
}
