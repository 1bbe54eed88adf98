package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport.Condition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The advice for groups without a leader that are placed on a, b and c, but have other voters. */
class OtherVotersTest {
  private final Reports reports = new Reports();

  private List<String> problems(String refusing) {
    reports.nodes.values().forEach(node -> node.leader = "");
    return new HealthCheck(
            id("a"),
            reports.survey(),
            reports.survey(),
            reports.nodes::containsKey,
            ids(refusing)::contains,
            shard -> true,
            SelfRepairs.Enabled.NONE)
        .health(false, List.of())
        .problems();
  }

  private void haveLostTheirDisks(String names) {
    ids(names).forEach(node -> reports.nodes.get(node).condition = Condition.EMPTY);
  }

  private void areAway(String names) {
    ids(names).forEach(reports.nodes::remove);
    reports.nodes.values().forEach(node -> node.unreachable = names);
  }

  /** The placement names the old nodes until a move is over, and may be newer than the reports. */
  @ParameterizedTest
  @ValueSource(strings = {"abc ade", "ade abc", "ade"})
  void absent_voters_are_no_lost_disks(String voters) {
    reports.members = "abcde";
    reports.majorities = List.of(voters.split(" "));
    areAway("de");

    assertThat(problems(""))
        .anyMatch(line -> line.contains("[0, 1] need nodes that are away, and may still run"))
        .noneMatch(line -> line.contains("recover"));
    assertThat(problems("de"))
        .anyMatch(line -> line.contains("[0, 1] need nodes that are away: start those"))
        .noneMatch(line -> line.contains("have lost the disks"));
  }

  @Test
  void voters_that_the_placement_does_not_know_are_no_lost_disks() {
    reports.majorities = List.of("ade");

    assertThat(problems(""))
        .anyMatch(line -> line.contains("it is not clear yet what the shards [0, 1] need"))
        .noneMatch(line -> line.contains("recover"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"abd", "abd abc"})
  void a_removed_node_that_an_old_log_names_is_not_waited_for(String voters) {
    reports.node("a").majorities = List.of(voters.split(" "));
    haveLostTheirDisks("bc");
    assertThat(problems("")).anyMatch(line -> line.contains("[0, 1] have lost the disks"));

    areAway("bc");
    assertThat(problems("bc")).anyMatch(line -> line.contains("run `troupe recover`"));
  }

  @Test
  void a_former_voter_that_runs_without_a_replica_has_no_whole_state() {
    reports.members = "abcd";
    reports.node("d").hasReplicas = false;
    reports.node("a").majorities = List.of("abd");
    reports.node("a").condition = Condition.LACKS_STATE;
    haveLostTheirDisks("bc");

    assertThat(problems("")).anyMatch(line -> line.contains("no node has a whole state"));
  }

  @Test
  void no_restore_is_advised_while_the_new_nodes_of_a_move_may_have_the_data() {
    reports.members = "abcde";
    reports.moves = Map.of(0, ids("cde"), 1, ids("cde"));
    haveLostTheirDisks("abc");
    areAway("de");

    assertThat(problems("de"))
        .anyMatch(line -> line.contains("[0, 1] need nodes that are away: start those"))
        .noneMatch(line -> line.contains("restore"));
  }
}
