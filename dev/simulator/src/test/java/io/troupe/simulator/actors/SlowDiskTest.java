package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.DiskFault;
import io.troupe.simulator.DiskProfile;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.Target;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A few clients, who ask again when they are answered, and disks that are twenty times as slow. */
@Tag("ci")
class SlowDiskTest {
  private static final long MILLI = 1_000_000;
  private static final DiskProfile DISK = new DiskProfile(2 * MILLI, MILLI, 0, MILLI);
  private static final long SLOW = 50 * MILLI;
  private static final long HORIZON = 12_000 * MILLI;

  @Test
  @Tag("full")
  void a_leader_with_a_slow_disk_hands_over_once_and_its_group_is_as_fast_as_its_quorum() {
    long usual = run(List.of()).of(Sometimes.PROPOSAL_ACKNOWLEDGED);
    Coverage slow = run(List.of(Target.leaderOr(0)));

    assertThat(slow.of(Sometimes.PROPOSAL_ACKNOWLEDGED)).isGreaterThan(usual * 8 / 10);
    assertThat(slow.of(Sometimes.LEADER_ELECTED)).isEqualTo(2);
  }

  @Test
  void where_all_disks_are_slow_the_leader_stays() {
    List<Target> all = IntStream.range(0, 3).mapToObj(Target::node).toList();

    assertThat(run(all).of(Sometimes.LEADER_ELECTED)).isEqualTo(1);
  }

  /** A write that is refused can be repeated; one whose outcome is unknown cannot. */
  @ParameterizedTest
  @CsvSource({"0, 1", "0, 2", "1, 2"})
  void a_leader_whose_quorum_is_far_behind_refuses_writes_instead_of_beginning_them(
      int one, int other) {
    Coverage stalled =
        run(
            List.of(Target.node(one), Target.node(other)),
            8_000 * MILLI,
            """
            troupe.client.request-timeout = 2s
            troupe.raft.disk-stall-timeout = 60s
            """);

    // Clients write 750 times a second, and the leader may go on for a tenth of their timeout.
    // A follower stops twice, as its journal does not answer, and loses what it had forwarded.
    assertThat(stalled.of(Sometimes.PROPOSAL_OUTCOME_UNKNOWN)).isBetween(1L, 3 * 150L);
  }

  private static Coverage run(List<Target> slow) {
    return run(
        slow,
        SLOW,
        """
        troupe.client { max-pending-commands = 2, request-timeout = 2s }
        troupe.raft.disk-stall-timeout = 2s
        """);
  }

  private static Coverage run(List<Target> slow, long syncNanos, String settings) {
    FaultPlan calm = FaultPlan.calm();
    List<FaultPlan.Timed> faults =
        slow.stream()
            .map(who -> new DiskFault.SlowDisk(who, syncNanos, HORIZON))
            .map(fault -> new FaultPlan.Timed(1_000 * MILLI, fault))
            .toList();
    return ActorSimulation.run(
            new ActorScenario(
                Recipe.of(1),
                3,
                false,
                HORIZON,
                Duration.ofMillis(1).toNanos(),
                ConfigFactory.parseString(settings),
                new FaultPlan(calm.network(), calm.schedule(), DISK, faults)))
        .coverage();
  }
}
