package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.sharding.internal.cluster.health.NodeReport.Disk;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.internal.cluster.health.NodeReport.Stop;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class StopCheckTest {
  private static List<String> obstacles(String node, Reports reports) {
    return new StopCheck(id(node), reports.survey(), new Reports().survey()).obstacles();
  }

  private static Arguments doubt(String words, Consumer<Reports.Node> change) {
    return arguments(words, change);
  }

  static Stream<Arguments> doubts() {
    return Stream.of(
        doubt("troupe nodes replace c", c -> c.condition = Condition.LOST_LOG),
        doubt("troupe nodes replace c", c -> c.condition = Condition.EMPTY),
        doubt("to be rebuilt", c -> c.condition = Condition.LACKS_STATE),
        doubt("does not vote yet", c -> c.condition = Condition.NO_VOTER),
        doubt("do not run", c -> c.hasReplicas = false),
        doubt("not caught up", c -> c.index--),
        doubt("not caught up", c -> c.term--),
        doubt("not caught up", c -> c.leader = ""),
        doubt("not caught up", c -> c.keepsUp = false),
        doubt("damaged", c -> c.isDamaged = true),
        doubt("short of disk", c -> c.disk = new Disk(4096, 100L << 30)),
        doubt("is stopping", c -> c.phase = Phase.STOPPING),
        doubt("may stop", c -> c.reserved = List.of(new Stop(id("c"), 1))),
        doubt("may stop", c -> c.reserved = List.of(new Stop(id("c"), 0))));
  }

  @ParameterizedTest
  @MethodSource("doubts")
  void a_replica_in_doubt_does_not_count(String words, Consumer<Reports.Node> change) {
    Reports three = new Reports().with("c", change);

    assertThat(obstacles("b", three))
        .hasSize(2)
        .contains("without node b, there would be no majority in ring, shard-0, shard-1")
        .anyMatch(line -> line.startsWith("node c") && line.contains(words));
    assertThat(obstacles("c", three)).isEmpty();
    assertThat(obstacles("b", new Reports("abcde").with("c", change))).isEmpty();
  }

  @Test
  void a_node_that_does_not_answer_does_not_count_and_may_be_stopped() {
    assertThat(obstacles("b", new Reports().without("c"))).anyMatch(it -> it.contains("c is away"));
    assertThat(obstacles("c", new Reports().without("c"))).isEmpty();
  }

  @Test
  void a_reservation_ends_when_its_node_has_restarted() {
    Reports reports = new Reports().with("a", a -> a.reserved = List.of(new Stop(id("c"), 1)));

    assertThat(obstacles("b", reports)).isNotEmpty();
    assertThat(obstacles("b", reports.with("c", c -> c.run = 2))).isEmpty();
  }

  @Test
  void the_leader_stays_while_its_followers_do_not_hear_each_other() {
    assertThat(obstacles("a", new Reports().with("b", b -> b.unreachable = "c")))
        .contains("node b does not reach node c");
  }

  @Test
  void no_node_stops_while_one_that_could_take_its_lead_is_starting() {
    assertThat(obstacles("a", new Reports("abcde").with("c", c -> c.phase = Phase.STARTING)))
        .containsExactly("node c is starting: wait until it is ready");
  }

  @Test
  void a_group_without_a_leader_is_no_certainty() {
    assertThat(obstacles("b", new Reports().with("a", a -> a.leader = "")))
        .singleElement()
        .asString()
        .contains("no leader");
  }

  @Test
  void a_joint_configuration_needs_both_majorities() {
    Reports reports = new Reports().with("d", d -> {}).without("c");
    reports.majorities = List.of("abc", "abd");
    reports.next = "abd";

    assertThat(obstacles("d", reports)).isEmpty();
    assertThat(obstacles("b", reports)).isNotEmpty();
    assertThat(obstacles("b", reports.with("c", c -> {}))).isEmpty();
    assertThat(obstacles("b", reports.without("d"))).isNotEmpty();
  }

  @Test
  void a_node_is_needed_by_the_shards_that_are_still_to_move_to_it() {
    Reports reports = new Reports().with("d", d -> d.hasReplicas = false);
    reports.members = "abd";

    assertThat(obstacles("d", reports)).isEmpty();
    assertThat(obstacles("d", reports.without("b")))
        .anyMatch(it -> it.endsWith("shard-0, shard-1"));
    reports.moves = Map.of(0, ids("abd"), 1, ids("abd"));
    assertThat(obstacles("d", reports)).isNotEmpty();
  }

  @Test
  void the_groups_of_the_application_count() {
    Reports reports = new Reports();
    reports.ownGroup = "ab";

    assertThat(obstacles("b", reports)).first().asString().endsWith("no majority in kv");
    assertThat(obstacles("c", reports)).isEmpty();
  }

  @Test
  void a_disk_that_is_getting_full_is_a_remark() {
    Survey survey = new Reports().with("c", c -> c.disk = new Disk(1 << 30, 100L << 30)).survey();
    StopCheck check = new StopCheck(id("b"), survey, survey);

    assertThat(check.obstacles()).isEmpty();
    assertThat(check.remarks()).singleElement().asString().contains("c is short of disk");
  }
}
