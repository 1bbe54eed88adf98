package io.troupe.protocols.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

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

    for (long now = 300; now <= 200 + 10 * DURATION; now += 100) { // beyond the grace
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
