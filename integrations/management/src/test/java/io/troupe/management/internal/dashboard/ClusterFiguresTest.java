package io.troupe.management.internal.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.internal.dashboard.ClusterView.Node;
import io.troupe.management.internal.dashboard.ClusterView.Shard;
import io.troupe.management.internal.dashboard.DashboardReport.Asks;
import io.troupe.management.internal.dashboard.DashboardReport.Deliveries;
import io.troupe.management.internal.dashboard.DashboardReport.Failures;
import io.troupe.management.internal.dashboard.DashboardReport.Latencies;
import io.troupe.management.internal.dashboard.DashboardReport.TypeFigures;
import io.troupe.management.internal.dashboard.DashboardReport.Workers;
import io.troupe.management.internal.dashboard.GoneNodes.Gone;
import io.troupe.management.internal.routes.Topic;
import io.troupe.sharding.spi.JobSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterFiguresTest {
  private final ClusterFigures figures = new ClusterFigures();
  private List<Shard> shards = List.of(ledBy("a", true));

  @Test
  void the_nodes_of_a_larger_store_report_less_often_and_still_count() {
    assertThat(
            Stream.of(3, 16, 17, 48, 100, 1000)
                .map(nodes -> ReportExchange.pause(nodes, true).toSeconds()))
        .containsExactly(0L, 0L, 2L, 3L, 5L, 5L);
  }

  @Test
  void rates_are_sums_and_quantiles_are_of_the_asks_of_all_nodes() {
    add("a", report(1, 90, 5, 0), 0);
    add("b", report(1, 10, 500, 0), 0);

    ClusterFigures.Now now = at(0, true);

    assertThat(now.point().asks()).isEqualTo(100);
    assertThat(now.point().ask50()).isBetween(5.0, 10.0);
    assertThat(now.point().ask99()).isEqualTo(950);
    assertThat(now.point().lag()).isEqualTo(Map.of("a", 0L, "b", 8L));
    assertThat(now.types()).containsExactly(new TypeFigures("Cart", 2, 100, 100, 0, 0, 0, 0));
    assertThat(now.deliveries()).isEqualTo(new Deliveries(2, 4, 0, 50, List.of()));
  }

  @Test
  void a_node_that_is_away_or_silent_is_not_counted() {
    add("a", report(1, 90, 5, 0), 10);
    add("b", report(1, 10, 5, 0), 0);

    assertThat(at(10, true).counted()).containsExactly("a", "b");
    assertThat(at(11, false).point().asks()).isEqualTo(90);
    assertThat(at(ClusterFigures.FRESH.toSeconds(), true).counted()).containsExactly("a");
  }

  @Test
  void a_failed_ask_counts_once_and_for_five_minutes_although_its_node_restarts() {
    add("b", report(1, 10, 5, 0), 0);
    add("b", report(1, 10, 5, 35), 1);
    assertThat(at(1, true).point().failed().timedOut()).isEqualTo(35);
    add("b", report(1, 10, 5, 35), 2);
    assertThat(at(2, true).point().failed().timedOut()).isZero();
    assertThat(at(3, false).failed().timedOut()).isEqualTo(35);

    add("b", report(2, 10, 5, 2), 60);

    assertThat(at(60, true).failed().timedOut()).isEqualTo(37);
    assertThat(at(302, true).failed().timedOut()).isEqualTo(2);
    assertThat(at(361, true).failed()).isEqualTo(Failures.NONE);
  }

  @Test
  void a_node_that_has_just_started_knows_the_earlier_failures_of_others() {
    add("b", report(1, 10, 5, 35), 0);

    ClusterFigures.Now now = at(0, true);

    assertThat(now.failed().timedOut()).isEqualTo(35);
    assertThat(now.point().failed()).isEqualTo(Failures.NONE);
  }

  @Test
  void a_report_is_that_of_the_golden_file_and_may_have_further_fields_but_not_fewer() {
    DashboardReport report = report(1, 10, 5, 3);

    String text = DashboardReport.TOPIC.encode(report);

    assertThat(Path.of("src/test/resources/golden", DashboardReport.TOPIC.name() + ".json"))
        .hasContent(text);
    assertThat(DashboardReport.TOPIC.decode("{\"later\":1," + text.substring(1))).contains(report);
    assertThat(DashboardReport.TOPIC.decode("{\"run\":1}")).isEmpty();
  }

  @Test
  void the_calls_in_a_report_keep_their_form_and_add_up_by_kind() {
    Topic<Deliveries> topic = new Topic<>("deliveries", Deliveries.class);
    Deliveries one =
        new Deliveries(0, 0, 1, 5, List.of(new DashboardReport.Calls("mail", 2, 1, true)));
    Deliveries other =
        new Deliveries(0, 0, 0, 0, List.of(new DashboardReport.Calls("mail", 3, 0, false)));

    assertThat(Path.of("src/test/resources/golden/figures-1-calls.json"))
        .hasContent(topic.encode(one));
    assertThat(topic.decode(topic.encode(one))).contains(one);
    assertThat(topic.decode("{\"sends\":1}")).isEmpty();
    assertThat(other.plus(one).calls())
        .containsExactly(new DashboardReport.Calls("mail", 5, 1, true));
  }

  @Test
  void the_figures_are_complete_once_the_leader_of_each_shard_has_had_time_to_report() {
    add("a", report(1, 1, 1, 0), 0);
    assertThat(at(0, true).point().complete()).isTrue();

    for (Shard uncounted : List.of(ledBy(null, true), ledBy("b", true), ledBy("a", false))) {
      shards = List.of(ledBy("a", true), uncounted);
      assertThat(at(1, true).point().complete()).isFalse();
      assertThat(at(1, true).point().lag()).containsOnlyKeys("b");
    }
    shards = List.of(ledBy("a", true));

    assertThat(at(2, true).point().complete()).isFalse();
    assertThat(at(4, true).point().complete()).isTrue();
  }

  private static Shard ledBy(String leader, boolean isServed) {
    return new Shard(List.of("a", "b"), leader, List.of(), isServed);
  }

  private void add(String node, DashboardReport report, long second) {
    figures.add(node, report, TimeUnit.SECONDS.toNanos(second));
  }

  private ClusterFigures.Now at(long second, boolean reachesB) {
    List<Node> nodes = List.of(new Node("a", "", true, false), new Node("b", "", reachesB, false));
    return figures.next(nodes, shards, Set.of(), 0, TimeUnit.SECONDS.toNanos(second));
  }

  private static DashboardReport report(long run, int asks, double millis, int timedOut) {
    Failures failed = new Failures(timedOut, 0);
    Times times = new Times(List.of(new Times.Bucket(millis, 2 * millis, asks)));
    return new DashboardReport(
        run,
        new Asks(asks, failed, failed),
        new Latencies(times, Times.NONE, Times.NONE),
        List.of(new TypeFigures("Cart", 1, asks, asks, 0, 0, 0, timedOut)),
        Map.of("b", 4L),
        new Deliveries(1, 2, 0, 50, List.of()),
        new Workers(2, 1),
        List.of(new JobSummary("export", "running", 7, "reading shards", 1, 2)),
        List.of(new Gone("z", 9, true)));
  }
}
