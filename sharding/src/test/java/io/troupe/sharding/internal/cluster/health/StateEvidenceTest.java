package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.INDEX;
import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport.Condition;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node c is damaged, b is away, and a is asked. */
class StateEvidenceTest {
  private final Reports reports = new Reports().without("b");

  private boolean isConfirmed(int shard, long logStart) {
    return new StateEvidence(id("c"), reports.survey()).isConfirmed(shard, logStart);
  }

  private Remedy remedy() {
    Survey survey = reports.survey();
    return Remedy.of(
        survey.group(Survey.shard(0)).orElseThrow(),
        survey.group(Survey.RING).orElseThrow(),
        node -> survey.report(node).isPresent());
  }

  @Test
  void a_state_is_evidence_only_if_it_reaches_the_log() {
    assertThat(isConfirmed(0, INDEX)).isTrue();
    assertThat(isConfirmed(0, INDEX + 1)).isFalse();
  }

  @Test
  void silence_is_no_evidence() {
    reports.node("a").hasReplicas = false;
    assertThat(isConfirmed(0, 1)).isFalse();
    reports.without("a");
    assertThat(isConfirmed(0, 1)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "COUNTS")
  void an_empty_disk_a_learner_and_a_replica_without_a_state_are_no_evidence(Condition condition) {
    reports.node("a").condition = condition;

    assertThat(isConfirmed(0, 1)).isFalse();
  }

  @Test
  void a_damaged_node_confirms_only_the_shards_that_it_found_whole() {
    reports.node("a").isDamaged = true;
    reports.node("a").wholeShards = List.of(1);

    assertThat(isConfirmed(0, 1)).isFalse();
    assertThat(isConfirmed(1, 1)).isTrue();
  }

  @Test
  void only_a_leader_will_do_if_the_start_of_the_log_is_not_known() {
    assertThat(isConfirmed(0, Long.MAX_VALUE)).isTrue();
    reports.node("a").leader = "b";
    assertThat(isConfirmed(0, Long.MAX_VALUE)).isFalse();
  }

  @Test
  void recovery_is_advised_only_when_nothing_better_is_left() {
    reports.node("c").condition = Condition.LACKS_STATE;
    assertThat(remedy()).isEqualTo(Remedy.WAIT);

    reports.node("c").condition = Condition.EMPTY;
    assertThat(remedy()).isEqualTo(Remedy.START_NODES);

    reports.node("b").condition = Condition.EMPTY;
    assertThat(remedy()).isEqualTo(Remedy.RECOVER);

    reports.node("a").condition = Condition.LACKS_STATE;
    assertThat(remedy()).isEqualTo(Remedy.RESTORE);
  }

  @Test
  void waiting_is_not_advised_if_the_only_running_state_is_stale() {
    reports.node("c").condition = Condition.LACKS_STATE;
    reports.node("a").index = INDEX - 1;

    assertThat(remedy()).isEqualTo(Remedy.START_OR_RESTORE);
  }

  @Test
  void a_damaged_state_is_not_waited_for_if_the_only_whole_one_is_stale() {
    reports.node("a").index = INDEX - 1;
    reports.node("b").isDamaged = true;
    reports.node("c").condition = Condition.LACKS_STATE;

    assertThat(remedy()).isEqualTo(Remedy.RESTORE);
  }

  @Test
  void no_restore_is_advised_while_the_new_voter_of_a_move_may_have_a_whole_state() {
    reports.majorities = List.of("abc", "abd");
    List.of("a", "b", "c").forEach(name -> reports.node(name).condition = Condition.LACKS_STATE);
    assertThat(remedy()).isEqualTo(Remedy.START_OR_RESTORE);

    reports.node("d").condition = Condition.COUNTS;
    assertThat(remedy()).isEqualTo(Remedy.WAIT);

    reports.node("d").index = INDEX - 1;
    assertThat(remedy()).isEqualTo(Remedy.RESTORE);
  }

  @Test
  void no_recovery_is_advised_without_any_disk_of_the_ring_group() {
    reports.node("a").hasEmptyRing = true;
    List.of("b", "c").forEach(node -> reports.node(node).condition = Condition.EMPTY);

    assertThat(remedy()).isEqualTo(Remedy.RESTORE_WITHOUT_RING);
  }

  @Test
  void the_whole_shards_keep_their_bytes() {
    reports.node("a").isDamaged = true;
    reports.node("a").wholeShards = List.of(1);
    HealthMessage answer =
        new HealthMessage.Answer(2, reports.report("a"), 0, OptionalLong.empty());
    HealthSerializer serializer = new HealthSerializer();

    byte[] bytes = serializer.toBinary(answer);

    assertThat(serializer.fromBinary(bytes, serializer.manifest(answer))).isEqualTo(answer);
    assertThat(Path.of("src/test/resources/golden/health-level-3.txt"))
        .hasContent("A " + HexFormat.of().formatHex(bytes));
  }

  @Test
  void nodes_with_empty_disks_that_start_no_shards_are_not_waited_for() {
    for (String name : List.of("a", "b")) {
      reports.node(name).condition = Condition.EMPTY;
      reports.node(name).hasShards = false;
    }
    assertThat(remedy()).isEqualTo(Remedy.RECOVER);

    reports.node("c").hasShards = false;
    assertThat(remedy()).isEqualTo(Remedy.UNCLEAR);
  }

  @Test
  void a_restore_is_advised_only_when_no_whole_state_was_seen_for_some_time() {
    Survey before = reports.survey();
    List.of("a", "b", "c").forEach(name -> reports.node(name).condition = Condition.LACKS_STATE);
    Survey now = reports.survey();

    assertThat(problems(now, before)).noneMatch(line -> line.contains("restore a backup"));
    assertThat(problems(now, now)).anyMatch(line -> line.contains("restore a backup"));
  }

  private static List<String> problems(Survey now, Survey earlier) {
    return new HealthCheck(id("c"), now, earlier, node -> true).health(false, List.of()).problems();
  }
}
