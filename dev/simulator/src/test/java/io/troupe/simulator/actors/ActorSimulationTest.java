package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.ActorSimulations.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.DiskFault;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.Target;
import io.troupe.simulator.group.SimulationResult;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups of real actors under faults. */
class ActorSimulationTest {
  private static final int MIN_SEEDS = 3;
  private static final int SEEDS_OF_CI = 10;
  private static final int MAX_SEEDS = 200;

  private static final List<Sometimes> EXPECTED =
      List.of(
          Sometimes.LEADER_ELECTED,
          Sometimes.PROPOSAL_ACKNOWLEDGED,
          Sometimes.PROPOSAL_REFUSED,
          Sometimes.PROPOSAL_OUTCOME_UNKNOWN,
          Sometimes.READ_SERVED,
          Sometimes.READ_REFUSED,
          Sometimes.MEMBERS_COMMITTED,
          Sometimes.WIPED_NODE_REPLACED,
          Sometimes.CRASHED,
          Sometimes.PARTITIONED,
          Sometimes.MESSAGE_LOST);

  /** Runs seeds until all that is expected has happened. */
  @Test
  void real_actors_keep_their_promises_under_faults() {
    Coverage coverage = GROUP.runSeeds(1, MIN_SEEDS);

    for (int seed = MIN_SEEDS + 1;
        seed <= MAX_SEEDS && !Collections.disjoint(coverage.missing(), EXPECTED);
        seed++) {
      coverage.add(GROUP.run(seed).coverage());
    }
    assertThat(coverage.missing()).doesNotContainAnyElementsOf(EXPECTED);
  }

  @Test
  @Tag("ci")
  void real_actors_keep_their_promises_with_further_seeds() {
    GROUP.runSeeds(MIN_SEEDS + 1, SEEDS_OF_CI - MIN_SEEDS);
  }

  @Test
  @Tag("ci")
  void a_leader_notices_an_old_copy_that_is_too_recent_for_the_witnesses() {
    Coverage coverage = withOldCopies(Duration.ofMillis(200));

    assertThat(coverage.of(Sometimes.OLD_COPY_NOTICED)).isPositive();
  }

  @Test
  @Tag("ci")
  void an_old_copy_that_the_witnesses_notice_is_renewed_like_a_lost_disk() {
    Coverage coverage = withOldCopies(Duration.ofSeconds(3));

    assertThat(coverage.of(Sometimes.WIPED_NODE_REPLACED)).isEqualTo(2);
  }

  /** Only one drawn scenario in about seventy has this. Of two nodes, one is a follower. */
  private static Coverage withOldCopies(Duration age) {
    FaultPlan calm = FaultPlan.calm();
    List<FaultPlan.Timed> copies =
        List.of(
            new FaultPlan.Timed(nanos(2), new DiskFault.OldCopy(0, age.toNanos(), nanos(1))),
            new FaultPlan.Timed(nanos(9), new DiskFault.OldCopy(1, age.toNanos(), nanos(1))));

    SimulationResult result =
        ActorSimulation.run(
            new ActorScenario(
                Recipe.of(1),
                3,
                false,
                nanos(15),
                Duration.ofMillis(50).toNanos(),
                ConfigFactory.empty(),
                new FaultPlan(calm.network(), calm.schedule(), calm.disk(), copies)));

    return result.coverage();
  }

  /** The journal gives up the write first, and then cannot be read back for as long. */
  @Test
  void disks_that_hang_are_a_pause_and_no_end() {
    List<FaultPlan.Timed> hanging =
        IntStream.range(0, 3)
            .mapToObj(node -> new DiskFault.SlowDisk(Target.node(node), nanos(60), nanos(6)))
            .map(fault -> new FaultPlan.Timed(nanos(1), fault))
            .toList();
    FaultPlan calm = FaultPlan.calm();
    ActorSimulation.run(
        new ActorScenario(
            Recipe.of(1),
            3,
            false,
            nanos(10),
            Duration.ofMillis(10).toNanos(),
            ConfigFactory.empty(),
            new FaultPlan(calm.network(), calm.schedule(), calm.disk(), hanging)));
  }

  @Test
  @Tag("ci")
  void connections_that_are_reset_depose_no_leader_that_lives() {
    List<FaultPlan.Timed> resets =
        IntStream.range(2, 10)
            .mapToObj(second ->
                new FaultPlan.Timed(
                    nanos(second), new NetworkFault.ResetConnections(nanos(1) / 100)))
            .toList();
    FaultPlan calm = FaultPlan.calm();
    for (int seed = 1; seed <= 2; seed++) {
      SimulationResult result =
          ActorSimulation.run(
              new ActorScenario(
                  Recipe.of(seed),
                  3,
                  false,
                  nanos(10),
                  Duration.ofMillis(10).toNanos(),
                  ConfigFactory.parseString("troupe.client.request-timeout = 2s"),
                  new FaultPlan(calm.network(), calm.schedule(), calm.disk(), resets)));

      assertThat(result.coverage().of(Sometimes.LEADER_ELECTED)).as("seed %d", seed).isEqualTo(1);
    }
  }

  private static long nanos(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
