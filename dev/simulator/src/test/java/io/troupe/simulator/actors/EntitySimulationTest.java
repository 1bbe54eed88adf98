package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.ENTITIES;
import static io.troupe.simulator.actors.ActorSimulations.LATE_TYPES;
import static io.troupe.simulator.actors.ActorSimulations.READERS;
import static io.troupe.simulator.actors.ActorSimulations.REPLICA_CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.Sometimes;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Entities, shards and the ring under faults. */
class EntitySimulationTest {
  private static final int MIN_SEEDS = 1;
  private static final int SEEDS_OF_CI = 4;
  private static final int MAX_SEEDS = 20;

  private static final List<Sometimes> EXPECTED =
      List.of(
          Sometimes.LEADER_ELECTED,
          Sometimes.PROPOSAL_ACKNOWLEDGED,
          Sometimes.READ_SERVED,
          Sometimes.MEMBERS_COMMITTED,
          Sometimes.CRASHED,
          Sometimes.PARTITIONED,
          Sometimes.MESSAGE_LOST);

  /** Runs seeds until all that is expected has happened. */
  @Test
  void entities_keep_their_promises_under_faults() {
    Coverage coverage = ENTITIES.runSeeds(1, MIN_SEEDS);

    for (int seed = MIN_SEEDS + 1;
        seed <= MAX_SEEDS && !Collections.disjoint(coverage.missing(), EXPECTED);
        seed++) {
      coverage.add(ENTITIES.run(seed).coverage());
    }
    assertThat(coverage.missing()).doesNotContainAnyElementsOf(EXPECTED);
  }

  @Test
  @Tag("ci")
  void entities_keep_their_promises_with_further_seeds() {
    ENTITIES.runSeeds(MIN_SEEDS + 1, SEEDS_OF_CI - MIN_SEEDS);
  }

  @Test
  @Tag("ci")
  void entities_keep_their_promises_while_other_actors_read_their_ids() {
    assertThat(READERS.runSeeds(1, 2).others().keySet()).containsAll(Readers.CASES);
  }

  @Test
  @Tag("ci")
  void entities_keep_their_promises_beside_late_types_and_slow_stops() {
    LATE_TYPES.runSeeds(1, SEEDS_OF_CI);
  }

  @Test
  @Tag("ci")
  void a_move_to_nodes_that_lack_a_busy_type_ends_when_the_operator_follows_health() {
    LATE_TYPES.runSeeds(112396672, 1);
  }

  @Test
  @Tag("ci")
  void the_operator_starts_no_types_of_an_earlier_life_of_a_node() {
    LATE_TYPES.runSeeds(814545065, 1);
  }

  @Test
  @Tag("ci")
  void a_node_that_loses_its_disk_just_before_it_becomes_a_voter_is_taken_in_again() {
    REPLICA_CHANGES.runSeeds(814545183, 1);
  }

  @Test
  @Tag("ci")
  void entities_keep_their_promises_while_the_number_of_replicas_changes() {
    List<String> expected = List.of(EntitySimulation.RAISED, EntitySimulation.LOWERED);
    Coverage coverage = REPLICA_CHANGES.runSeeds(1, 2);
    for (int seed = 3;
        seed <= MAX_SEEDS && !coverage.others().keySet().containsAll(expected);
        seed++) {
      coverage.add(REPLICA_CHANGES.run(seed).coverage());
    }
    assertThat(coverage.others().keySet()).containsAll(expected);
  }
}
