package io.troupe.sharding.internal.cluster.leave;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static io.troupe.sharding.internal.cluster.health.Reports.ids;
import static io.troupe.sharding.internal.cluster.leave.Leaving.Action.STOP;
import static io.troupe.sharding.internal.cluster.leave.Leaving.Action.STOP_UNSAFELY;
import static io.troupe.sharding.internal.cluster.leave.Leaving.Action.WAIT_FOR_NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.LeaveSettings;
import io.troupe.sharding.internal.cluster.health.HealthCheck;
import io.troupe.sharding.internal.cluster.health.NodeReport.Disk;
import io.troupe.sharding.internal.cluster.health.NodeReport.Phase;
import io.troupe.sharding.internal.cluster.health.NodeReport.Stop;
import io.troupe.sharding.internal.cluster.health.Reports;
import io.troupe.sharding.internal.cluster.health.SelfRepairs;
import io.troupe.sharding.internal.cluster.health.Survey;
import io.troupe.sharding.internal.cluster.leave.Leaving.Action;
import io.troupe.sharding.internal.cluster.leave.Leaving.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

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

  private static Arguments row(
      String name, Consumer<Reports.Node> ofC, boolean votes, Action early, Action late) {
    return arguments(name, ofC, votes, early, late);
  }

  /**
   * The trouble of c; whether health counts c; what a does after 1 s, and after 20 s. The store
   * fills no lost disk.
   */
  static Stream<Arguments> troubles() {
    Action waits = WAIT_FOR_NODES;
    Action warns = STOP_UNSAFELY;
    return Stream.of(
        row("reserved", c -> c.reserved = List.of(new Stop(id("c"), 1)), true, STOP, STOP),
        row("starting", c -> c.phase = Phase.STARTING, true, STOP, STOP),
        row("applies slowly", c -> c.keepsUp = false, true, STOP, STOP),
        row("behind", c -> c.index--, true, waits, waits),
        row("cut off", c -> c.unreachable = "b", true, waits, waits),
        row("damaged", c -> c.isDamaged = true, true, waits, warns),
        row("stopping", c -> c.phase = Phase.STOPPING, true, warns, warns),
        row("full", c -> c.disk = new Disk(4096, 100L << 30), true, warns, warns),
        row("no replicas", c -> c.hasReplicas = false, false, waits, warns),
        row("no state", c -> c.condition = Condition.LACKS_STATE, false, waits, waits),
        row("learning", c -> c.condition = Condition.NO_VOTER, false, waits, waits),
        row("empty", c -> c.condition = Condition.EMPTY, false, warns, warns),
        row("lost log", c -> c.condition = Condition.LOST_LOG, false, warns, warns));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("troubles")
  void health_can_stop_and_a_shutdown_differ_only_where_that_is_meant(
      String name, Consumer<Reports.Node> ofC, boolean votes, Action early, Action late) {
    Reports reports = new Reports().with("c", ofC);
    Leaving leaving = new Leaving(0, false, false);

    assertThat(reports.canStop("a")).as(name).isFalse();
    assertThat(next(leaving, reports, 1).action()).isEqualTo(early);
    assertThat(next(leaving, reports, 20).action()).isEqualTo(late);
    assertThat(reports.without("b").isServed()).isEqualTo(votes);
  }

  /** What a does if the store may fill lost disks, and c is changed so. */
  private static Action beside(Leaving leaving, Consumer<Reports.Node> ofC, int second) {
    return beside(leaving, ofC, second, new SelfRepairs.Enabled(true, true));
  }

  private static Action beside(
      Leaving leaving, Consumer<Reports.Node> ofC, int second, SelfRepairs.Enabled repairs) {
    Reports reports = new Reports().with("c", ofC).with("a", a -> a.phase = Phase.STOPPING);
    Survey now = reports.survey();
    HealthCheck health =
        new HealthCheck(id("a"), now, now, node -> true, node -> false, shard -> true, repairs);
    return leaving.next(health, Duration.ofSeconds(second)).action();
  }

  private static Consumer<Reports.Node> is(Condition condition) {
    return node -> node.condition = condition;
  }

  private static Consumer<Reports.Node> says(FindingCode... codes) {
    return node -> node.problems = Stream.of(codes).map(it -> it.of(ids("c"), "", "")).toList();
  }

  static Stream<Arguments> repairs() {
    Consumer<Reports.Node> damaged = c -> c.isDamaged = true;
    Consumer<Reports.Node> repairs = damaged.andThen(says(FindingCode.STATE_DAMAGED));
    return Stream.of(
        arguments("empty", is(Condition.EMPTY), WAIT_FOR_NODES),
        arguments("lost log", is(Condition.LOST_LOG), WAIT_FOR_NODES),
        arguments("learning", is(Condition.NO_VOTER), WAIT_FOR_NODES),
        arguments("no state", is(Condition.LACKS_STATE), WAIT_FOR_NODES),
        arguments("damaged", repairs, WAIT_FOR_NODES),
        arguments("copies its state", repairs.andThen(c -> c.hasReplicas = false), WAIT_FOR_NODES),
        arguments(
            "left empty",
            is(Condition.EMPTY).andThen(says(FindingCode.DISK_NOT_REPLACED)),
            STOP_UNSAFELY),
        arguments("old copy", is(Condition.OLD_COPY), STOP_UNSAFELY),
        arguments("last copy", damaged.andThen(says(FindingCode.LAST_COPY_DAMAGED)), STOP_UNSAFELY),
        arguments(
            "disk fails",
            damaged.andThen(says(FindingCode.STATE_DAMAGED, FindingCode.DISK_FAILS)),
            STOP_UNSAFELY));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("repairs")
  void a_node_waits_only_for_the_repairs_that_need_no_operator(
      String name, Consumer<Reports.Node> ofC, Action action) {
    assertThat(beside(new Leaving(0, false, false), ofC, 200)).as(name).isEqualTo(action);
  }

  @Test
  void a_node_waits_for_no_repair_that_is_switched_off() {
    Consumer<Reports.Node> damaged =
        says(FindingCode.STATE_DAMAGED).andThen(c -> c.isDamaged = true);

    assertThat(
            beside(
                new Leaving(0, false, false), damaged, 200, new SelfRepairs.Enabled(true, false)))
        .isEqualTo(STOP_UNSAFELY);
    assertThat(
            beside(
                new Leaving(0, false, false),
                is(Condition.EMPTY),
                200,
                new SelfRepairs.Enabled(false, true)))
        .isEqualTo(STOP_UNSAFELY);
  }

  @Test
  void a_repair_that_one_survey_does_not_show_still_counts_for_some_seconds() {
    Leaving leaving = new Leaving(0, false, false);
    Consumer<Reports.Node> hidden = c -> c.hasReplicas = false;

    assertThat(beside(leaving, is(Condition.EMPTY), 30)).isEqualTo(WAIT_FOR_NODES);
    assertThat(beside(leaving, hidden, 35)).isEqualTo(WAIT_FOR_NODES);
    assertThat(beside(leaving, hidden, 41)).isEqualTo(STOP_UNSAFELY);
  }

  @Test
  void a_shutdown_does_not_advise_to_replace_a_node_with_empty_replicas() {
    Reports started = new Reports().with("c", c -> c.condition = Condition.EMPTY);

    assertThat(next(new Leaving(0, false, false), started, 0).harm())
        .contains("empty")
        .doesNotContain("replace");
  }

  @Test
  void members_are_removed_after_a_moment_but_not_one_that_another_node_hears() {
    Leaving leaving = new Leaving(1 << 20, false, false);

    assertThat(next(leaving, fiveWithOneAway(), 0).remove()).isEmpty();
    assertThat(next(leaving, fiveWithOneAway(), 2).remove()).isEqualTo(ids("ca"));
    assertThat(next(leaving, fiveWithOneAway().with("d", d -> d.unreachable = ""), 3).remove())
        .isEqualTo(ids("a"));
  }

  @Test
  void no_shard_moves_to_a_disk_without_room() {
    Step step = next(new Leaving(20L << 30, false, false), fiveWithOneAway(), 20);

    assertThat(step.action()).isEqualTo(STOP_UNSAFELY);
    assertThat(step.harm()).contains("the disks of [d, e] have no room");
  }

  @Test
  void the_silence_of_all_other_nodes_does_not_end_the_wait() {
    Leaving leaving = new Leaving(0, false, false);
    next(leaving, fiveWithOneAway(), 0);

    assertThat(next(leaving, fiveWithOneAway().without("b").without("d").without("e"), 60).action())
        .isEqualTo(WAIT_FOR_NODES);
  }

  @Test
  void a_node_waits_for_one_that_reads_its_logs_but_not_for_one_that_has_lost_them() {
    Reports starting =
        new Reports()
            .with("c", c -> c.phase = Phase.STARTING)
            .with("c", c -> c.hasReplicas = false);
    Reports wiped = new Reports().with("c", c -> c.condition = Condition.LOST_LOG);

    assertThat(next(new Leaving(0, false, false), starting, 60).action()).isEqualTo(WAIT_FOR_NODES);
    assertThat(next(new Leaving(0, false, false), wiped, 1).action()).isEqualTo(STOP_UNSAFELY);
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
