package io.troupe.sharding.internal.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.sharding.internal.cluster.health.NodeReport.Disk;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The evidence that a change of the number of replicas needs. */
class ReplicaCountCheckTest {
  private static Reports threeReplicasOnFiveNodes() {
    Reports reports =
        new Reports()
            .with("d", it -> it.hasReplicas = false)
            .with("e", it -> it.hasReplicas = false);
    reports.members = "abcde";
    return reports;
  }

  private static Reports fiveReplicas() {
    return new Reports("abcde");
  }

  private static List<String> rise(Reports reports) {
    return ReplicaCountCheck.obstaclesToRise(reports.survey(), 5, 1L << 30);
  }

  private static List<String> lowering(Reports reports) {
    return ReplicaCountCheck.obstaclesToLowering(
        new HealthCheck(Reports.id("a"), reports.survey(), reports.survey(), node -> true));
  }

  private static boolean mayKeepAbc(Reports reports) {
    return ReplicaCountCheck.mayShrink(reports.survey(), 0, Reports.ids("abc"));
  }

  @Test
  void a_rise_needs_enough_nodes_that_run_and_have_room() {
    assertThat(rise(threeReplicasOnFiveNodes())).isEmpty();
    assertThat(rise(threeReplicasOnFiveNodes().without("e")))
        .singleElement()
        .asString()
        .contains("only [a, b, c, d]");
    assertThat(rise(threeReplicasOnFiveNodes().with("d", it -> it.phase = Phase.LEAVING)))
        .singleElement()
        .asString()
        .contains("only [a, b, c, e]");
    assertThat(
            rise(
                threeReplicasOnFiveNodes().with("e", it -> it.disk = new Disk(3L << 30, 9L << 30))))
        .singleElement()
        .asString()
        .contains("node e has no room");
  }

  @Test
  void a_lowering_needs_an_answer_and_whole_replicas_of_every_node() {
    assertThat(lowering(fiveReplicas())).isEmpty();
    assertThat(lowering(fiveReplicas().without("e")))
        .singleElement()
        .asString()
        .contains("node e is away");
    assertThat(lowering(fiveReplicas().with("e", it -> it.condition = Condition.LOST_LOG)))
        .singleElement()
        .asString()
        .contains("node e has lost its disk");
  }

  @Test
  void a_shard_keeps_only_replicas_that_count() {
    assertThat(mayKeepAbc(fiveReplicas().without("e"))).isTrue();
    assertThat(mayKeepAbc(fiveReplicas().without("c"))).isFalse();
    assertThat(mayKeepAbc(fiveReplicas().with("c", it -> it.isDamaged = true))).isFalse();
    assertThat(mayKeepAbc(fiveReplicas().with("c", it -> it.condition = Condition.EMPTY)))
        .isFalse();

    Reports oneLeaves = fiveReplicas().with("c", it -> it.phase = Phase.LEAVING);
    assertThat(mayKeepAbc(oneLeaves)).isTrue();
    assertThat(mayKeepAbc(oneLeaves.with("b", it -> it.phase = Phase.LEAVING))).isFalse();
  }
}
