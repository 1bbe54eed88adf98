package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.REPAIRS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.troupe.simulator.Coverage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several faults at once, and their repair. */
@Tag("ci")
class RepairSimulationTest {

  /** The first seed loses two disks and damages the third; the second damages crosswise. */
  @Test
  void each_shard_that_is_whole_on_some_node_comes_back() {
    Coverage coverage = REPAIRS.runSeeds(1, 2);

    assertReached(
        coverage,
        List.of(
            RepairCase.RECOVERED,
            RepairCase.STALE_BEYOND_THE_LOGS,
            RepairCase.DAMAGED_STATE_LEFT_OUT));
  }

  @Test
  void one_lost_disk_needs_no_operator_and_a_volume_that_returns_loses_no_write() {
    assertReached(
        REPAIRS.run(84).coverage(),
        List.of(RepairCase.DISK_REPLACED_AUTOMATICALLY, RepairCase.VOLUME_BACK_AFTER_REPLACEMENT));
  }

  /** Two disks of the ring group are lost before the node that is to join it has any entry. */
  @Test
  void a_ring_group_that_stopped_in_a_change_of_members_is_recovered() {
    Coverage coverage = REPAIRS.run(223).coverage();

    assertReached(coverage, List.of(RepairCase.RECOVERED));
  }

  /** Two damaged states take turns as the leader, and the third is stale. */
  @Test
  void health_does_not_advise_to_wait_for_a_shard_that_is_whole_nowhere() {
    assertThatNoException().isThrownBy(() -> REPAIRS.run(268));
  }

  /** The only whole state has just been saved from a damaged database, and has seen no election. */
  @Test
  void health_advises_no_restore_for_a_shard_whose_whole_state_has_just_come_back() {
    assertThatNoException().isThrownBy(() -> REPAIRS.run(112396686));
  }

  /** The last reports are from the middle of the move, and name the two voters that it replaced. */
  @Test
  void health_advises_no_recovery_when_the_old_nodes_of_a_move_have_just_ended() {
    assertThatNoException().isThrownBy(() -> REPAIRS.run(12241095));
  }

  @Test
  void a_node_without_replicas_is_whole_again_after_its_database_was_rebuilt() {
    assertThatNoException().isThrownBy(() -> REPAIRS.run(814545095));
  }

  private static void assertReached(Coverage coverage, List<RepairCase> cases) {
    assertThat(cases).filteredOn(each -> coverage.of(each.name()) == 0).as("never seen").isEmpty();
  }
}
