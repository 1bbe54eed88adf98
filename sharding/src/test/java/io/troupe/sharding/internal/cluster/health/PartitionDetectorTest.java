package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionDetectorTest {
  private static HealthCheck check(String self, Survey earlier, Reports now, String refusing) {
    return new HealthCheck(
        id(self),
        now.survey(),
        earlier,
        now.nodes::containsKey,
        ids(refusing)::contains,
        shard -> true,
        new SelfRepairs.Enabled(true, true));
  }

  private static List<String> lasting(String self, Reports reports, String refusing) {
    return check(self, reports.survey(), reports, refusing).health(false, List.of()).problems();
  }

  private static Reports cutBetweenFirstTwo() {
    return new Reports().with("a", a -> a.unreachable = "b").with("b", b -> b.unreachable = "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void a_cut_link_is_named_on_every_node(String self) {
    Reports reports = cutBetweenFirstTwo();
    ids(reports.node(self).unreachable).forEach(reports.nodes::remove);

    assertThat(lasting(self, reports, ""))
        .filteredOn(line -> line.contains("link") || line.contains("silent"))
        .singleElement()
        .asString()
        .startsWith("the link between node a and [b] is cut");
    assertThat(new PartitionDetector(check(self, reports.survey(), reports, "")).areWhole())
        .isFalse();
  }

  @Test
  void a_death_that_another_node_has_not_noticed_yet_is_no_cut_link() {
    Reports reports = cutBetweenFirstTwo().without("b");

    assertThat(check("a", new Reports().survey(), reports, "b").health(false, List.of()).ofNodes())
        .singleElement()
        .asString()
        .contains("b is silent");
  }

  @Test
  void links_are_whole_if_all_miss_the_same_nodes() {
    Reports reports = cutBetweenFirstTwo().without("b").with("c", c -> c.unreachable = "b");
    Survey now = reports.survey();

    assertThat(new PartitionDetector(check("a", now, reports, "")).areWhole()).isTrue();
    assertThat(new PartitionDetector(new HealthCheck(id("a"), now, now, node -> true)).areWhole())
        .isFalse();
  }

  @Test
  void a_recovery_is_named_only_if_all_absent_nodes_refuse_connections() {
    Reports alone = new Reports().without("b").without("c").with("a", a -> a.unreachable = "bc");

    for (String refusing : List.of("", "b")) {
      assertThat(lasting("a", alone, refusing))
          .anyMatch(line -> line.contains("away, and may still run"))
          .noneMatch(line -> line.contains("recover"));
    }
    assertThat(lasting("a", alone, "bc"))
        .anyMatch(line -> line.contains("b and c are down"))
        .anyMatch(line -> line.contains("`troupe recover`"));
  }

  @Test
  void nodes_that_another_node_reaches_need_no_start_even_if_a_firewall_refuses() {
    Reports reports = new Reports("abcde").with("a", a -> a.unreachable = "cde");
    ids("cde").forEach(reports.nodes::remove);

    assertThat(lasting("a", reports, "cde"))
        .anyMatch(line -> line.contains("need nodes that run"))
        .noneMatch(line -> line.contains("recover") || line.contains("start"));
  }
}
