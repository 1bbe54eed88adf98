package io.troupe.simulator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.DiskFault;
import io.troupe.simulator.DiskProfile;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.NetworkProfile;
import io.troupe.simulator.Schedule;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.Target;
import io.troupe.simulator.group.SimulationResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows how to write a fault plan of one's own. */
class OwnScenarioTest {
  @Test
  void a_leader_with_a_full_disk_that_is_cut_off_afterwards_loses_nothing() {
    long second = Duration.ofSeconds(1).toNanos();
    FaultPlan plan =
        new FaultPlan(
            NetworkProfile.RELIABLE,
            new Schedule.AtRandom(),
            DiskProfile.FAST,
            List.of(
                new FaultPlan.Timed(second, new DiskFault.FullDisk(Target.leaderOr(0), second)),
                new FaultPlan.Timed(
                    2 * second, new NetworkFault.Isolate(Target.leaderOr(0), second))));

    SimulationResult result = RaftSimulation.run(RaftScenario.calm(7).with(plan));

    assertThat(result.coverage().of(Sometimes.WRITE_FAILED)).isPositive();
    assertThat(result.coverage().of(Sometimes.PROPOSAL_ACKNOWLEDGED)).isGreaterThan(100);
  }
}
