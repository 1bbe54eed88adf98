package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.sharding.internal.cluster.health.Leaving.Action;
import io.troupe.sharding.internal.cluster.health.Leaving.Step;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.internal.common.LeaveSettings;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Node a shuts down. The simulator's {@code LeaveTest} has whole stories. */
class LeavingTest {

  private static Step next(Leaving leaving, Reports reports, int second) {
    Survey now = reports.with("a", a -> a.phase = Phase.STOPPING).survey();
    return leaving.next(
        new HealthCheck(id("a"), now, now, reports.nodes::containsKey), Duration.ofSeconds(second));
  }

  /** All groups are on a, b and c, of which c is away. The members d and e have nothing yet. */
  private static Reports fiveWithOneAway() {
    Reports reports =
        new Reports()
            .without("c")
            .with("d", d -> d.hasReplicas = false)
            .with("e", e -> e.hasReplicas = false);
    reports.members = "abcde";
    reports.nodes.values().forEach(node -> node.unreachable = "c");
    return reports;
  }

  @Test
  void members_are_removed_after_a_moment_but_not_one_that_another_node_hears() {
    Leaving leaving = new Leaving(3, 1 << 20, false);

    assertThat(next(leaving, fiveWithOneAway(), 0).remove()).isEmpty();
    assertThat(next(leaving, fiveWithOneAway(), 2).remove()).isEqualTo(ids("ca"));
    assertThat(next(leaving, fiveWithOneAway().with("d", d -> d.unreachable = ""), 3).remove())
        .isEqualTo(ids("a"));
  }

  @Test
  void no_shard_moves_to_a_disk_without_room() {
    Step step = next(new Leaving(3, 20L << 30, false), fiveWithOneAway(), 20);

    assertThat(step.action()).isEqualTo(Action.STOP_UNSAFELY);
    assertThat(step.harm()).contains("the disks of [d, e] have no room");
  }

  @Test
  void the_silence_of_all_other_nodes_does_not_end_the_wait() {
    Leaving leaving = new Leaving(3, 0, false);
    next(leaving, fiveWithOneAway(), 0);

    assertThat(next(leaving, fiveWithOneAway().without("b").without("d").without("e"), 60).action())
        .isEqualTo(Action.WAIT_FOR_NODES);
  }

  @Test
  void a_node_waits_for_one_that_reads_its_logs_but_not_for_one_that_has_lost_them() {
    Reports starting =
        new Reports()
            .with("c", c -> c.phase = Phase.STARTING)
            .with("c", c -> c.hasReplicas = false);
    Reports wiped = new Reports().with("c", c -> c.condition = Condition.LOST_LOG);

    assertThat(next(new Leaving(3, 0, false), starting, 60).action())
        .isEqualTo(Action.WAIT_FOR_NODES);
    assertThat(next(new Leaving(3, 0, false), wiped, 1).action()).isEqualTo(Action.STOP_UNSAFELY);
  }

  @Test
  void an_order_of_phases_that_shortens_the_wait_is_named() {
    String phases = "pekko.coordinated-shutdown.phases.";

    assertThat(settings("troupe.sharding.leave-timeout = 1h"))
        .isEqualTo(new LeaveSettings("troupe-leave", Duration.ofHours(1), false, Optional.empty()));
    assertThat(
            settings(phases + "before-service-unbind.depends-on = [own]").warning().orElseThrow())
        .contains("waits only 5 s: add troupe-leave to");
  }

  private static LeaveSettings settings(String text) {
    return LeaveSettings.read(ConfigFactory.load(ConfigFactory.parseString(text)));
  }
}
