package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.Checkup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The store is well, and the application's group "kv" is not. */
class OwnGroupCheckTest {
  private static final String REPLACE = "`troupe group replace kv --node c`";

  private static Reports withGroup(String voters) {
    Reports reports = new Reports();
    reports.ownGroup = voters;
    return reports;
  }

  private static Reports lostOnC(Condition condition) {
    return withGroup("abc").with("c", c -> c.ofOwnGroup = Optional.of(condition));
  }

  private static List<Finding> findings(Reports earlier, Reports now) {
    return new HealthCheck(id("a"), now.survey(), earlier.survey(), now.nodes::containsKey)
        .health(false, List.of()).findings().stream()
            .filter(it -> it.summary().contains("kv"))
            .toList();
  }

  private static List<String> whyNotReady(String node, Survey earlier, Reports now) {
    return ReadinessCheck.ofRunning(new HealthCheck(id(node), now.survey(), earlier, any -> true));
  }

  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "LOST_LOG", "OLD_COPY"})
  void health_and_the_doctor_name_a_lost_replica_with_its_command(Condition condition) {
    Reports lost = lostOnC(condition);

    assertThat(findings(lost, lost))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.code()).isEqualTo("group-replica-lost");
          assertThat(finding.nodes()).isEqualTo(ids("c"));
          assertThat(finding.remedy()).contains(REPLACE);
          assertThat(Checkup.codes()).containsKey(finding.code());
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "LOST_LOG", "OLD_COPY"})
  void only_the_node_with_the_lost_replica_is_not_ready(Condition condition) {
    Reports lost = lostOnC(condition);
    Survey atStart = Survey.none(lost.survey().placement());

    assertThat(whyNotReady("c", lost.survey(), lost)).singleElement().asString().contains(REPLACE);
    assertThat(whyNotReady("c", atStart, lost)).isNotEmpty();
    assertThat(whyNotReady("b", lost.survey(), lost)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "LOST_LOG", "OLD_COPY"})
  void can_stop_names_the_command_for_the_group(Condition condition) {
    Survey lost = lostOnC(condition).survey();

    assertThat(String.join("\n", new StopCheck(id("b"), lost, lost).obstacles()))
        .contains(REPLACE)
        .doesNotContain("troupe nodes replace");
  }

  @Test
  void a_node_stays_unready_until_it_is_filled_but_a_new_member_stays_ready() {
    Reports filling =
        withGroup("ab").with("c", c -> c.ofOwnGroup = Optional.of(Condition.NO_VOTER));
    filling.ownLearners = "c";
    assertThat(whyNotReady("c", filling.survey(), filling)).isEmpty();

    filling.node("c").phase = Phase.NOT_READY;
    assertThat(whyNotReady("c", filling.survey(), filling)).isNotEmpty();
    assertThat(findings(filling, filling)).map(Finding::code).containsExactly("replicas-filling");
  }

  @Test
  void a_group_that_has_lost_most_disks_is_to_be_recovered() {
    Reports lost =
        lostOnC(Condition.EMPTY).with("b", b -> b.ofOwnGroup = Optional.of(Condition.EMPTY));

    assertThat(findings(lost, lost))
        .isNotEmpty()
        .allSatisfy(it -> assertThat(it.remedy()).contains("`troupe group recover kv"));
  }

  @Test
  void a_voter_that_does_not_run_its_replica_is_named_if_that_lasts() {
    Reports stopped = withGroup("abc").with("c", c -> c.runsOwnGroup = false);

    assertThat(findings(withGroup("abc"), stopped)).isEmpty();
    assertThat(findings(stopped, stopped)).map(Finding::code).containsExactly("replicas-stopped");
    assertThat(whyNotReady("c", stopped.survey(), stopped)).isEmpty();
  }

  @Test
  void a_group_that_has_just_begun_has_lost_nothing() {
    Reports before = withGroup("");
    Reports begun = lostOnC(Condition.EMPTY);

    assertThat(findings(before, begun)).isEmpty();
    assertThat(whyNotReady("c", before.survey(), begun)).isEmpty();
  }

  @Test
  void a_node_that_is_away_is_left_to_the_findings_of_the_store() {
    Reports away = withGroup("abc").without("c");

    assertThat(findings(away, away)).isEmpty();
  }
}
