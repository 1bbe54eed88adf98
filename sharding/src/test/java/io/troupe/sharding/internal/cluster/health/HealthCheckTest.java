package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.cluster.health.NodeReport.Disk;
import io.troupe.sharding.internal.cluster.health.NodeReport.Stop;
import io.troupe.sharding.internal.proto.health.HealthEnvelope;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.spi.NodeHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HealthCheckTest {
  private static final Survey WELL = new Reports().survey();

  private static HealthCheck check(Survey earlier, Reports now) {
    return new HealthCheck(id("a"), now.survey(), earlier, node -> true);
  }

  private static Health health(Survey earlier, Reports now) {
    return check(earlier, now).health(false, lines("the backup is late"));
  }

  @Test
  void a_lost_log_is_named_at_once() {
    Reports reports = new Reports().with("c", c -> c.condition = Condition.LOST_LOG);

    assertThat(health(WELL, reports).ofNodes())
        .singleElement()
        .asString()
        .contains("`troupe nodes replace c`");
    assertThat(health(WELL, reports).degraded()).containsExactly(0, 1);
    assertThat(check(WELL, reports).nodes()).map(NodeHealth::notCounting).containsExactly(0, 0, 3);
  }

  @Test
  void empty_replicas_are_named_only_if_they_stay_so_and_then_cost_the_majority() {
    Reports reports =
        new Reports()
            .with("b", b -> b.condition = Condition.EMPTY)
            .with("c", c -> c.condition = Condition.EMPTY);

    assertThat(health(WELL, reports).ofNodes()).isEmpty();
    assertThat(health(reports.survey(), reports).ofNodes()).hasSize(3);
    assertThat(health(reports.survey(), reports).unavailable()).containsExactly(0, 1);
    assertThat(health(reports.survey(), reports).canMove()).isFalse();
  }

  @Test
  void a_slow_first_start_is_not_taken_for_a_lost_disk() {
    Survey starting = new Reports().with("c", c -> c.hasReplicas = false).survey();
    Reports started = new Reports().with("c", c -> c.condition = Condition.EMPTY);
    Reports unelected = new Reports();
    for (Reports.Node node : unelected.nodes.values()) {
      node.condition = Condition.EMPTY;
      node.index = 0;
    }

    for (List<String> lines :
        List.of(
            health(starting, started).ofNodes(),
            health(unelected.survey(), unelected).ofNodes(),
            new StopCheck(id("a"), unelected.survey(), unelected.survey()).obstacles())) {
      assertThat(lines)
          .anyMatch(it -> it.contains("empty"))
          .noneMatch(it -> it.contains("replace"));
    }
    assertThat(health(started.survey(), started).ofNodes().get(0))
        .contains("`troupe nodes replace c`");
  }

  @Test
  void a_replica_is_behind_if_it_lacks_what_was_committed_seconds_ago() {
    Reports reports = new Reports().with("a", a -> a.index += 50);
    assertThat(health(WELL, reports).ofNodes()).isEmpty();

    reports.node("c").index--;
    assertThat(health(WELL, reports).ofNodes())
        .singleElement()
        .asString()
        .contains("c has not caught up");
    assertThat(check(WELL, reports).nodes())
        .map(NodeHealth::lagEntries)
        .containsExactly(0L, 50L, 51L);
  }

  @Test
  void a_group_that_stays_without_a_leader_is_not_served() {
    Reports reports = new Reports();
    reports.nodes.values().forEach(node -> node.leader = "");

    assertThat(health(WELL, reports).unavailable()).isEmpty();
    assertThat(health(reports.survey(), reports).unavailable()).containsExactly(0, 1);
  }

  @Test
  void a_restore_is_advised_only_if_the_same_replicas_have_been_stale_for_seconds() {
    assertThat(health(stale().survey(), stale()).problems()).anyMatch(it -> it.contains("restore"));

    for (Reports earlier :
        List.of(stale().with("c", c -> c.isDamaged = true), stale().with("c", c -> c.run++))) {
      assertThat(health(earlier.survey(), stale()).problems())
          .anyMatch(it -> it.contains("not clear yet"))
          .noneMatch(it -> it.contains("restore"));
    }
  }

  /** Node a has lost its state, and knows of a commit that the others do not know of. */
  private static Reports stale() {
    Reports reports = new Reports().with("a", a -> a.condition = Condition.LACKS_STATE);
    reports.node("a").index++;
    reports.nodes.values().forEach(node -> node.leader = "");
    return reports;
  }

  @Test
  void the_problems_of_other_nodes_are_named_once() {
    Reports reports =
        new Reports()
            .with("b", b -> b.problems = lines("the backup is late", "its disk fails"))
            .with("c", c -> c.disk = new Disk(1 << 30, 100L << 30));

    assertThat(health(WELL, reports).problems())
        .containsExactly(
            "the backup is late", "node b says: its disk fails", Trouble.FULL.of(id("c")));
  }

  @Test
  void a_node_that_starts_waits_for_its_replicas_and_only_for_a_time_for_others() {
    Reports reports =
        new Reports().without("b").with("c", c -> c.types = List.of()).with("c", c -> c.index--);

    assertThat(ReadinessCheck.ofStart(id("c"), WELL, WELL, node -> true, node -> true, true))
        .isEmpty();
    assertThat(
            ReadinessCheck.ofStart(
                id("c"), reports.survey(), WELL, ids("abc")::contains, node -> true, true))
        .containsExactly(
            Trouble.BEHIND.of(id("c")),
            "the nodes [b] do not reach node c yet",
            "node c has not started the entity types [Account] yet");
    assertThat(
            ReadinessCheck.ofStart(
                id("c"), reports.survey(), WELL, node -> true, node -> false, false))
        .containsExactly(Trouble.BEHIND.of(id("c")));
  }

  @Test
  void a_filled_node_is_neither_ready_nor_well_until_its_vote_can_replace_another() {
    Reports joint = new Reports();
    joint.majorities = List.of("ac", "abc");
    Survey now = joint.survey();
    String waits = "node b is becoming a voter";

    assertThat(ReadinessCheck.ofStart(id("b"), now, now, node -> true, node -> true, false))
        .singleElement(STRING)
        .contains(waits);
    assertThat(ReadinessCheck.ofRunning(new HealthCheck(id("b"), now, now, node -> true)))
        .singleElement(STRING)
        .contains(waits);
    assertThat(check(now, joint).health(false, List.of()).findings())
        .map(Finding::code)
        .containsExactly("replicas-filling");
    assertThat(new LostDisks(now).isFilled(id("b"))).isFalse();
    assertThat(ReadinessCheck.ofRunning(check(now, joint))).as("of node a").isEmpty();
  }

  @Test
  void a_store_is_served_while_most_of_its_nodes_are_becoming_voters_after_a_recovery() {
    Reports joint = new Reports();
    joint.majorities = List.of("a", "abc");

    assertThat(joint.isServed()).isTrue();
  }

  @Test
  void the_joint_consensus_of_a_move_is_no_trouble_of_any_node() {
    Reports moving = new Reports().with("d", d -> {});
    moving.members = "abcd";
    moving.moves = Map.of(0, ids("abd"), 1, ids("abd"));
    moving.majorities = List.of("abc", "abd");
    moving.next = "abd";
    GroupView shard = moving.survey().shards().get(0);

    assertThat(ids("abcd")).allMatch(node -> shard.trouble(node).isEmpty());
  }

  @Test
  void a_node_that_starts_waits_for_artery_although_the_others_report() {
    assertThat(ReadinessCheck.ofStart(id("c"), WELL, WELL, node -> true, ids("ac")::contains, true))
        .containsExactly("the nodes [b] do not reach node c yet");
  }

  @Test
  void verdicts_are_kept_only_while_their_facts_are_the_same() {
    Set<NodeId> peers = Set.copyOf(ids("bc"));
    Verdicts verdicts =
        new Verdicts(new HealthCheck(id("a"), WELL, WELL, node -> true), peers, Set.of());
    Function<Reports, Survey> next =
        it -> WELL.next(it.survey().placement(), it.survey().reports());
    Reports moving = new Reports();
    moving.moves = Map.of(0, ids("abd"));
    Survey same =
        next.apply(new Reports().with("b", b -> b.disk = new Disk(49L << 30, 100L << 30)));

    assertThat(verdicts.holdFor(same, same, peers, Set.of())).isTrue();
    assertThat(verdicts.holdFor(same, same, Set.of(id("b")), Set.of())).isFalse();
    assertThat(verdicts.holdFor(same, same, peers, Set.of(id("d")))).isFalse();
    assertThat(verdicts.holdFor(same, next.apply(moving), peers, Set.of())).isFalse();
    assertThat(
            Stream.of(
                    moving,
                    new Reports().without("b"),
                    new Reports().with("b", b -> b.index--),
                    new Reports().with("b", b -> b.unreachable = "c"),
                    new Reports().with("b", b -> b.isDamaged = true),
                    new Reports().with("b", b -> b.problems = lines("late")),
                    new Reports().with("b", b -> b.disk = new Disk(1, 100L << 30)))
                .map(next))
        .noneMatch(now -> verdicts.holdFor(now, WELL, peers, Set.of()));
  }

  @Test
  void messages_keep_their_bytes() throws IOException {
    HealthMessage.Origin origin = new HealthMessage.Origin(id("a"), 1, 2);
    Stop stop = new Stop(id("c"), 3);
    Reports reports = new Reports().with("a", a -> a.reserved = List.of(stop));
    reports.node("a").unreachable = "b";
    reports.majorities = List.of("abc", "abd");
    HealthSerializer serializer = new HealthSerializer();
    List<String> lines = new ArrayList<>();
    for (HealthMessage message :
        List.of(
            new HealthMessage.Question(origin, Optional.empty()),
            new HealthMessage.Question(origin, Optional.of(stop)),
            new HealthMessage.Answer(2, reports.report("a"), 0, OptionalLong.empty()),
            new HealthMessage.Release(origin))) {
      byte[] bytes = serializer.toBinary(message);
      assertThat(serializer.fromBinary(bytes, serializer.manifest(message))).isEqualTo(message);
      lines.add(serializer.manifest(message) + " " + HexFormat.of().formatHex(bytes));
    }

    assertThat(Files.readAllLines(Path.of("src/test/resources/golden/health-level-2.txt")))
        .map(HealthCheckTest::withoutUnusedField)
        .isEqualTo(lines);
  }

  /** The golden answer has the field {@code problems}, which no node sends. */
  private static String withoutUnusedField(String line) throws IOException {
    HealthEnvelope.Builder message =
        HealthEnvelope.parseFrom(HexFormat.of().parseHex(line.substring(2))).toBuilder();
    if (message.hasReport()) {
      message.getReportBuilder().clearProblems();
    }
    return line.substring(0, 2) + HexFormat.of().formatHex(message.build().toByteArray());
  }

  private static List<Finding> lines(String... lines) {
    return Stream.of(lines).map(line -> FindingCode.OTHER.of(line, "")).toList();
  }

  @Test
  void a_cause_hides_its_symptoms_on_its_own_nodes_only() {
    List<Finding> full =
        List.of(
            FindingCode.DISK_FAILS.of("it fails", "check it"),
            FindingCode.DISK_FULL.of("it is full", "enlarge it"));
    Reports reports = new Reports("abcde");
    for (String node : List.of("b", "c")) {
      reports.node(node).problems = full;
      reports.node(node).hasReplicas = false;
    }
    List.of("b", "c", "d").forEach(node -> reports.node(node).disk = new Disk(1, 100L << 30));

    assertThat(check(reports.survey(), reports).health(false, List.of()).findings())
        .map(it -> it.code() + " " + it.severity() + " " + it.nodes())
        .containsExactly("disk-full CRITICAL [b, c]", "disk-low WARNING [d]");
  }

  @Test
  void a_report_carries_findings_also_with_the_codes_of_a_later_release() {
    Reports reports = new Reports().with("a", a -> a.hasReplicas = false);
    reports.node("a").problems =
        List.of(new Finding("new-code", Finding.Severity.CRITICAL, ids("bc"), "wrong", "mend it"));
    HealthMessage answer =
        new HealthMessage.Answer(2, reports.report("a"), 0, OptionalLong.empty());
    byte[] bytes = new HealthSerializer().toBinary(answer);

    assertThat(new HealthSerializer().fromBinary(bytes, "A")).isEqualTo(answer);
    assertThat(Path.of("src/test/resources/golden/health-findings-level-6.txt"))
        .hasContent(HexFormat.of().formatHex(bytes));
  }

  @Test
  void the_manual_has_the_severity_and_the_steps_of_each_code() throws IOException {
    for (FindingCode code : FindingCode.values()) {
      String[] link = code.of("", "").manual().split("#", -1);
      assertThat(Files.readString(Path.of("..", link[0])))
          .withFailMessage("%s needs `### %s`, and below it %s", link[0], link[1], code.severity())
          .containsIgnoringCase("### " + link[1] + "\n\n" + code.severity() + ". ");
    }
  }
}
