package io.troupe.protocols.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupportTest {
  private static final long DURATION = 800;

  /** What a node counts of the support that it receives: clocks differ. */
  private static final long RELIABLE = 640;

  private final Support here = new Support(DURATION, 1, 0);
  private final Support there = new Support(DURATION, 1, 0);

  /** A beat in each direction; each arrives at once. */
  private void exchange(long now) {
    there.onBeat(here.beat(now), now);
    here.onBeat(there.beat(now), now);
  }

  @Test
  void two_nodes_support_each_other_when_each_has_answered_the_other() {
    there.onBeat(here.beat(100), 100);
    assertThat(there.isMutual(100)).isFalse();

    here.onBeat(there.beat(110), 110);
    assertThat(here.isMutual(110)).isTrue();
    there.onBeat(here.beat(120), 120);
    assertThat(there.isMutual(120)).isTrue();
  }

  @Test
  void support_is_received_from_when_it_was_asked_for_and_given_from_when_the_question_came() {
    exchange(0);
    Beat late = here.beat(100);
    there.onBeat(late, 500);
    here.onBeat(there.beat(500), 600);

    assertThat(here.receivedUntil(here.received())).isEqualTo(100 + RELIABLE);
    assertThat(there.given(500 + DURATION - 1)).isPositive();
    assertThat(there.given(500 + DURATION)).isZero();
  }

  @Test
  void support_that_was_given_is_not_forgotten_when_another_process_comes_under_the_same_name() {
    NodeId name = new NodeId("there");
    SupportTable table = new SupportTable(DURATION, 1, 0);
    table.meet(name, 0).onBeat(there.beat(5_000), 5_000);

    table.meet(name, 5_100);

    assertThat(table.withdraw(name)).isEqualTo(5_000 + DURATION);
  }

  @Test
  void old_beats_that_come_again_prolong_nothing() {
    exchange(0);
    Beat old = there.beat(10);
    here.onBeat(old, 10);

    here.onBeat(old, 10 + DURATION);

    assertThat(here.isMutual(10 + DURATION)).isFalse();
  }

  @Test
  void a_node_that_stood_still_reads_what_came_before_it_judges_others() {
    List<String> told = new ArrayList<>();
    Reachability reachability = new Reachability(here, 300, 0);
    LongConsumer look =
        now -> reachability.look(now, () -> told.add("reachable"), () -> told.add("unreachable"));
    exchange(0);
    look.accept(100);

    look.accept(100 + DURATION);
    exchange(100 + DURATION);
    look.accept(200 + DURATION);
    assertThat(told).isNotEmpty().containsOnly("reachable");

    for (long now = 300; now <= 200 + 4 * DURATION; now += 100) {
      look.accept(now + DURATION);
    }
    assertThat(told).last().isEqualTo("unreachable");
  }

  @Test
  void a_node_that_may_have_died_is_reachable_again_only_after_its_next_beat() {
    Reachability reachability = new Reachability(here, 300, 0);
    exchange(0);
    reachability.doubt();

    reachability.look(100, () -> {}, () -> {});
    assertThat(reachability.isReachable()).isFalse();

    exchange(150);
    reachability.look(200, () -> {}, () -> {});
    assertThat(reachability.isReachable()).isTrue();
  }

  /** Returns after how much silence the other node is suspected, when its last beats had a gap. */
  private long suspectedAfter(long gap, long punctualSince) {
    Reachability reachability = new Reachability(here, Long.MAX_VALUE, 0);
    exchange(0);
    long now = gap;
    for (exchange(now); now < gap + punctualSince; exchange(now)) {
      now += 100;
    }
    long silence = 0;
    for (reachability.look(now, () -> {}, () -> {});
        reachability.isReachable();
        reachability.look(now + silence, () -> {}, () -> {})) {
      silence += 10;
    }
    assertThat(here.given(now + DURATION)).as("the support ends as ever").isZero();
    return silence;
  }

  @ParameterizedTest(name = "a gap of {0}, and punctual beats for {1}: suspected after {2}")
  @CsvSource({
    "100, 0, 800",
    "320, 0, 800",
    "420, 0, 1300",
    "1000, 0, 3160",
    "1000, 64000, 2170",
    "1000, 160000, 800",
    "3300, 0, 800"
  })
  void late_beats_delay_a_suspicion_for_a_while_unless_they_were_an_outage(
      long gap, long punctualSince, long silence) {
    assertThat(suspectedAfter(gap, punctualSince)).isCloseTo(silence, within(20L));
  }

  @Test
  void late_beats_do_not_delay_the_suspicion_of_a_node_whose_connection_was_reset() {
    Reachability reachability = new Reachability(here, Long.MAX_VALUE, 0);
    exchange(0);
    exchange(700);
    reachability.look(700, () -> {}, () -> {});

    reachability.doubt();
    reachability.look(710, () -> {}, () -> {});

    assertThat(reachability.isReachable()).isFalse();
  }

  @Test
  void a_node_that_does_not_hear_the_other_is_not_relied_on() {
    exchange(0);
    for (long now = 100; now <= 2 * DURATION; now += 100) {
      here.beat(now); // lost
      here.onBeat(there.beat(now), now);
    }

    assertThat(here.isMutual(2 * DURATION)).isFalse();
  }
}
