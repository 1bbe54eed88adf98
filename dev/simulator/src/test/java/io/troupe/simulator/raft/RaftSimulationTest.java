package io.troupe.simulator.raft;

import static io.troupe.simulator.raft.RaftSimulations.RAFT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.troupe.simulator.hunt.Simulation;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole groups under seeds. */
class RaftSimulationTest {
  private static final long MIN_SEEDS = 60;
  private static final long MAX_SEEDS = 400;

  /**
   * These come right after the first seeds, as they cause what is rare. If one no longer does, the
   * test goes on through the others, and prints how many it needed.
   */
  private static final long[] RARE_SEEDS = {364};

  @Test
  void every_invariant_holds_under_every_seed_and_all_that_should_happen_sometimes_does() {
    Set<String> happened = new TreeSet<>();
    long runs = 0;
    for (long seed : seeds()) {
      happened.addAll(Simulation.happened(RAFT.run(seed).coverage()));
      if (++runs >= MIN_SEEDS && RAFT.missing(happened).isEmpty()) {
        break;
      }
    }

    System.out.println(runs + " seeds of Raft");
    assertThat(RAFT.missing(happened)).as("what never happened (L4)").isEmpty();
  }

  @Tag("ci")
  @Test
  void every_invariant_holds_under_further_seeds() {
    LongStream.rangeClosed(MIN_SEEDS + 1, MAX_SEEDS).forEach(RAFT::run);
  }

  @Test
  void a_late_message_of_a_first_leader_that_lost_its_disk_is_not_taken_for_another_group() {
    assertThatNoException().isThrownBy(() -> RAFT.run(59036671));
  }

  @Test
  void a_follower_may_follow_a_former_leader_if_it_did_not_count_for_the_commit() {
    assertThatNoException().isThrownBy(() -> RAFT.run(814552071));
  }

  @Test
  void a_follower_need_not_have_acknowledged_entries_that_a_later_leader_has_replaced() {
    assertThatNoException().isThrownBy(() -> RAFT.run(379718041));
  }

  @Test
  void a_follower_without_a_state_installs_a_snapshot_although_its_leader_is_gone() {
    assertThatNoException().isThrownBy(() -> RAFT.run(814552926));
  }

  @Test
  void the_same_seed_gives_the_same_trace_byte_for_byte() {
    for (long seed = 1; seed <= 3; seed++) {
      StringBuilder first = new StringBuilder();
      StringBuilder second = new StringBuilder();

      RaftSimulation.run(RaftScenario.draw(seed), RaftSubject.REAL, first);
      RaftSimulation.run(RaftScenario.draw(seed), RaftSubject.REAL, second);

      assertThat(first.length()).isPositive();
      assertThat(second.toString().equals(first.toString())).as("seed %d", seed).isTrue();
    }
  }

  private static long[] seeds() {
    LongStream first =
        LongStream.concat(LongStream.rangeClosed(1, MIN_SEEDS), LongStream.of(RARE_SEEDS));
    return LongStream.concat(first, LongStream.rangeClosed(1, MAX_SEEDS)).distinct().toArray();
  }
}
