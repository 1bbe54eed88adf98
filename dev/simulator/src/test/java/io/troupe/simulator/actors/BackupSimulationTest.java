package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.BACKUPS;
import static io.troupe.simulator.actors.ActorSimulations.BACKUP_CHAINS;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.Coverage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups under the faults of the entities. */
class BackupSimulationTest {

  @Test
  @Tag("ci")
  void every_backup_is_one_moment_and_a_chain_equals_the_state() {
    Coverage coverage = BACKUPS.run(1).coverage();

    assertThat(coverage.of(BackupCase.INCREMENT_CHECKED.name())).isPositive();
  }

  @Test
  @Tag("ci")
  void so_it_is_while_chains_overlap() {
    Coverage coverage = BACKUP_CHAINS.runSeeds(1, 2);

    assertThat(coverage.of(BackupCase.CHAINS_OVERLAPPED.name())).isPositive();
  }

  /**
   * A paused node loses the lock, and completes its full backup after another node's increments.
   */
  @Test
  @Tag("ci")
  void a_restore_chooses_the_latest_moment_after_two_backups_ran_at_once() {
    assertThat(BACKUP_CHAINS.run(335_415_575).coverage().of(BackupCase.FULL_BACKUP_CHECKED.name()))
        .isPositive();
  }
}
