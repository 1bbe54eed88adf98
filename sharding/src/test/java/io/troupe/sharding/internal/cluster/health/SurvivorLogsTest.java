package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.sharding.ring.Health;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The groups shall move from a, b and c to b, c and d, and only b and d have survived. */
class SurvivorLogsTest {
  private final Reports reports = new Reports("bcd").without("c");

  @BeforeEach
  void stopInTheChange() {
    reports.majorities = List.of("abc");
    reports.node("d").condition = Condition.EMPTY;
  }

  private SurvivorLogs logsOn(String node) {
    return logsOn(node, "db", reports);
  }

  private static SurvivorLogs logsOn(String node, String survivors, Reports reports) {
    return new SurvivorLogs(
        id(node),
        ids(survivors),
        reports.survey(),
        () -> CompletableFuture.completedStage(reports.survey()));
  }

  @Test
  void a_group_is_lost_by_its_logs_although_the_placement_has_a_majority() {
    assertThat(logsOn("b").cannotElectLeader(Survey.RING)).isTrue();
    assertThat(logsOn("b").cannotElectLeader(Survey.shard(0))).isTrue();
  }

  @Test
  void a_log_that_is_behind_does_not_show_that_its_group_is_lost() {
    reports.with("d", d -> d.condition = Condition.COUNTS).node("d").majorities = List.of("bcd");

    assertThat(logsOn("b").cannotElectLeader(Survey.RING)).isFalse();
  }

  @Test
  void a_replica_that_does_not_report_may_have_the_newer_log() {
    reports.node("d").hasReplicas = false;

    assertThat(logsOn("b").cannotElectLeader(Survey.RING)).isFalse();
    assertThat(logsOn("b").ringHolders()).contains(id("d"));
  }

  @Test
  void a_replica_that_does_not_report_is_awaited_until_a_later_survey_has_it() {
    reports.node("b").hasReplicas = false;
    SurvivorLogs first = logsOn("b");
    reports.node("b").hasReplicas = true;

    SurvivorLogs later = first.next().toCompletableFuture().join();

    assertThat(first.awaitedFor(Survey.shard(0))).isEqualTo(ids("b"));
    assertThat(first.next().toCompletableFuture().join()).isSameAs(later);
    assertThat(later.awaitedFor(Survey.shard(0))).isEmpty();
    assertThat(later.cannotElectLeader(Survey.shard(0))).isTrue();
  }

  @Test
  void an_old_copy_stays_lost_after_the_other_survivors_have_recovered() {
    Reports late = new Reports();
    late.node("a").condition = Condition.OLD_COPY;
    late.node("b").condition = Condition.EMPTY;
    late.node("c").majorities = List.of("c");
    late.node("c").term += RaftReplica.TERMS_OF_LOST_MEMBERS;

    assertThat(logsOn("a", "cba", late).cannotElectLeader(Survey.shard(0))).isTrue();
  }

  @Test
  void a_node_that_has_no_replica_of_the_ring_group_is_not_waited_for() {
    reports.with("d", d -> d.hasReplicas = false).node("d").lacksRing = true;

    assertThat(logsOn("b").cannotElectLeader(Survey.RING)).isTrue();
    assertThat(logsOn("b").ringHolders()).doesNotContain(id("d"));
  }

  @Test
  void a_report_without_the_ring_group_keeps_its_bytes() {
    reports.with("d", d -> d.hasReplicas = false).node("d").lacksRing = true;
    HealthMessage answer =
        new HealthMessage.Answer(2, reports.report("d"), 0, OptionalLong.empty());
    HealthSerializer serializer = new HealthSerializer();

    byte[] bytes = serializer.toBinary(answer);

    assertThat(serializer.fromBinary(bytes, serializer.manifest(answer))).isEqualTo(answer);
    assertThat(Path.of("src/test/resources/golden/health-level-3-no-ring.txt"))
        .hasContent("A " + HexFormat.of().formatHex(bytes));
  }

  @Test
  void health_advises_a_recovery_if_only_the_ring_group_has_lost_its_disks() {
    Reports lost = new Reports();
    List.of("b", "c").forEach(node -> lost.node(node).hasEmptyRing = true);
    Survey survey = lost.survey();

    Health health = new HealthCheck(id("a"), survey, survey, node -> true).health(false, List.of());

    assertThat(health.unavailable()).isEmpty();
    assertThat(health.problems()).anyMatch(line -> line.matches("the group ring .*recover.*"));
  }

  @Test
  void a_replica_stays_lost_after_another_survivor_has_continued_the_group() {
    reports.node("d").condition = Condition.NO_VOTER;
    reports.node("b").majorities = List.of("b");
    reports.node("b").term += RaftReplica.TERMS_OF_LOST_MEMBERS;

    assertThat(logsOn("d").cannotElectLeader(Survey.RING)).isTrue();
    assertThat(logsOn("b").cannotElectLeader(Survey.RING)).isFalse();
  }

  @Test
  void a_node_without_entries_does_not_continue_the_ring_group() {
    assertThat(logsOn("b").ringHolders()).isEqualTo(ids("bc"));
  }

  @Test
  void a_former_voter_continues_the_ring_group_if_no_new_one_has_entries() {
    reports.holders = "cde";

    assertThat(logsOn("d").ringHolders()).isEqualTo(ids("b"));
  }
}
