package io.troupe.simulator.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.Sometimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections are reset when a process dies, and when something between the nodes wants it. */
class ResetConnectionsTest {
  @Test
  void a_reset_of_all_connections_deposes_no_leader_that_lives() {
    check(10);
  }

  @Test
  @Tag("soak")
  void no_reset_deposes_a_leader_that_lives_under_many_seeds() {
    check(500);
  }

  private static void check(int seeds) {
    for (long seed = 1; seed <= seeds; seed++) {
      List<FaultPlan.Timed> resets = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        long at = Duration.ofMillis(1_000 + 400 * i).toNanos() + seed * 1_000_003 % 50_000_000;
        resets.add(
            new FaultPlan.Timed(
                at, new NetworkFault.ResetConnections(1 + seed * 600_007 % 60_000_000)));
      }
      FaultPlan calm = FaultPlan.calm();
      FaultPlan plan = new FaultPlan(calm.network(), calm.schedule(), calm.disk(), resets);

      long elections =
          RaftSimulation.run(RaftScenario.calm(seed).with(plan))
              .coverage()
              .of(Sometimes.LEADER_ELECTED);

      assertThat(elections).as("leaders elected, seed %d", seed).isEqualTo(1);
    }
  }
}
