package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cluster of {@code ./troupe demo --watch}, as Chromium and Prometheus see it. Needs {@code apt
 * install chromium chromium-driver prometheus}.
 */
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringTest {
  private static final Path RULES = Path.of("../../integrations/monitoring/alerts.yml");
  private static final Path BOARD = Path.of("../../integrations/monitoring/grafana.json");
  private static final Path METRICS = Path.of("../../docs/reference/metrics.md");

  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private WatchedCluster cluster;
  private WatchPage page;
  private Browser browser;
  private Prometheus prometheus;

  @BeforeAll
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    Stream.of("chromium", "chromedriver", "prometheus", "promtool").forEach(Program::find);
    cluster = keep(new WatchedCluster(Path.of("../.."), directory));
    page = keep(new WatchPage(cluster));
    cluster.start();
    browser = keep(new Browser(directory));
    List<URI> nodes = WatchedCluster.NODES.stream().map(cluster::management).toList();
    Waiting.until(
        "the fourth node is ready",
        Program.TIMEOUT,
        () ->
            Optional.of(cluster.management("node-4").resolve("troupe/ready"))
                .filter(Program::answers));
    prometheus = keep(new Prometheus(directory, RULES, nodes));
  }

  private <T extends AutoCloseable> T keep(T started) {
    running.push(started);
    return started;
  }

  @AfterEach
  void no_script_has_failed() {
    assertThat(browser.errors()).isEmpty();
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable started : running) {
      started.close();
    }
  }

  @Test
  @Order(1)
  void the_page_of_a_node_shows_the_cluster_at_work_and_cannot_kill() throws IOException {
    browser.emulate(1280, 900, "light");
    browser.open(cluster.management("node-4").resolve("troupe"));

    browser.await("#nodes", "rack a.*node-1.*rack b.*node-2.*rack c.*node-3.*node-4.*leads [1-9]");
    browser.await("#rate .values", "[1-9]\\d*events");
    browser.await("#persist .values", "\\d m?smedian");

    browser.await("#ring-center", "31shards3 replicas each");
    browser.await("#problems", "all served");
    browser.await("#where", "figures of 4 nodes");
    browser.await("#asks .values", "[1-9]\\d*answered");
    browser.await("#answer .values", "\\d m?smedian");
    browser.await("#ring:not(:has(.unled))", "30");
    browser.click("nav [href='#/entities']");
    browser.await("#types", "account[1-9]");
    browser.type("#entity-id", "account-50");
    browser.click("#open-entity");
    browser.await("#place", "account account-50shard \\d+ on node");
    browser.click("nav [href='#/']");
    browser.await("#problems", "all served");

    assertThat(browser.count("#ring .shard")).isEqualTo(31);
    assertThat(browser.count("#nodes button")).isZero();
    URI kill = cluster.management("node-4").resolve("demo/nodes/node-2/kill");
    assertThat(Program.send("POST", kill, "").statusCode()).isEqualTo(404);
    browser.checkLayouts("healthy");
  }

  @Test
  @Order(2)
  void every_expression_of_the_rules_and_the_board_works_and_names_metrics_that_exist()
      throws IOException {
    prometheus.await("count(rate(troupe_persisted_events_total{type='account'}[1m]) > 0) == 4");
    Program.run("", "promtool", "check", "rules", "--lint=all", "--lint-fatal", RULES.toString());
    Program.run(
        "", "promtool", "test", "rules", RULES.resolveSibling("alerts-test.yml").toString());
    assertThat(
            all(
                "alertname(?:=\"|: )(\\w+)",
                Files.readString(RULES.resolveSibling("alerts-test.yml"))))
        .as("the alerts that a test fires")
        .containsAll(all("alert: (\\w+)", Files.readString(RULES)));
    String scraped =
        Program.send("GET", cluster.management("node-1").resolve("metrics"), "").body();
    Program.run(scraped, "promtool", "check", "metrics");
    List<String> stored = new ArrayList<>();
    prometheus.get("label/__name__/values").forEach(name -> stored.add(name.asText()));
    // The demo has no projection, no view and no call.
    String metrics = Files.readString(METRICS);
    stored.addAll(all("(?m)^\\| `(troupe_(?:view|projection|calls?)_\\w+)`", metrics));
    stored.add("troupe_call_attempt_seconds_count");
    JsonNode rules = prometheus.get("rules").at("/groups/0/rules");

    for (JsonNode rule : rules) {
      prometheus.query(rule.get("query").asText());
      assertThat(rule.path("lastError").asText()).isEmpty();
    }
    List<String> panels = Program.MAPPER.readTree(BOARD.toFile()).findValuesAsText("expr");
    for (String panel : panels) {
      String expression =
          panel
              .replace("$job", "troupe")
              .replaceAll("\\$(node|type)", ".*")
              .replace("$__rate_interval", "1m");
      assertThat(prometheus.query(expression)).as(expression).isNotEmpty();
    }

    assertThat(panels).isNotEmpty();
    assertThat(all("(troupe_\\w+)", Files.readString(RULES) + Files.readString(BOARD)))
        .isSubsetOf(stored);
    assertThat(all("(?m)^\\| `(troupe_(?!view_|projection_|calls?_)\\w+)`", metrics))
        .containsExactlyInAnyOrderElementsOf(all("(?m)^# TYPE (\\w+)(?<!_max) ", scraped));
    assertThat(rules.findValuesAsText("name"))
        .isEqualTo(all("alert: (\\w+)", Files.readString(RULES)));
    assertThat(prometheus.query("ALERTS{alertname=~'.*(Down|Unavailable)',alertstate='firing'}"))
        .isEmpty();
  }

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
  }

  @Test
  @Order(3)
  void a_node_that_the_page_kills_is_shown_as_away_loses_its_shards_and_fires_an_alert()
      throws IOException {
    browser.emulate(1280, 900, "light");
    browser.open(page.url());
    browser.await("#kill-node-3", "Kill");

    browser.click("#kill-node-3");

    browser.await("[data-node=node-3]", "away");
    browser.await("#problems", "node-3");
    browser.await("#lag .values", "[1-9]\\d+node-3");
    assertThat(browser.count("#ring .cell.away")).isPositive();
    browser.checkLayouts("away");
    browser.await("#changes", "moved from node-3.*node-3 stopped answering");
    browser.await("#changes", "node-\\d leads shard");
    browser.await("#gone", "node-3gonereplaced at");
    browser.await("#verdict", "1 node gone");
    browser.await("#where", "figures of 3 nodes");
    String down = cluster.management("node-3").getAuthority();
    JsonNode firing = prometheus.await("ALERTS{alertname='TroupeNodeDown',alertstate='firing'}");
    assertThat(firing.findValuesAsText("instance")).containsExactly(down);
    prometheus.await("max_over_time(troupe_replica_lag_entries{peer='node-3'}[2m]) > 0");
    prometheus.await("max_over_time(troupe_nodes_unreachable[2m]) == 1");
    prometheus.await("max_over_time(troupe_health_findings{code='node-down'}[2m]) == 1");
    prometheus.await("increase(troupe_elections_total[2m]) > 0");
    prometheus.await("increase(troupe_shard_moves_total[2m]) > 0");
    browser.checkLayouts("moved");
  }

  @Test
  @Order(4)
  void the_page_says_that_its_own_node_has_died_and_goes_on_when_that_is_back() throws IOException {
    cluster.kill("node-3");
    browser.emulate(1280, 900, "light");
    browser.open(page.url());
    browser.await("#kill-node-1", "Kill");
    browser.await("#verdict", "Healthy|problem|failed");

    browser.click("#kill-node-1");
    browser.click("#kill-node-2");

    browser.await("#lost", "node-1 does not answer");
    prometheus.await("troupe_held_messages{node='node-4'} > 0");
    prometheus.await("ALERTS{alertname='TroupeShardsUnavailable'}");
    browser.checkLayouts("lost");
    for (String node : List.of("node-1", "node-2")) {
      browser.await("#start-" + node, "Start");
      browser.click("#start-" + node);
    }
    browser.await("body:not(.is-lost) #rate .values", "[1-9]\\d*events");
    assertThat(browser.text("#lost")).isEmpty();
    browser.await("#verdict", "asks failed");
    browser.await("#gone", "node-3");
    browser.checkLayouts("back");
    prometheus.await("sum(troupe_held_messages) == 0");
  }

  @Test
  @Order(5)
  void a_page_of_another_origin_cannot_kill_a_node() {
    URI kill = page.url().resolve("/demo/nodes/node-4/kill");
    String other = "http://" + cluster.management("node-4").getAuthority();

    assertThat(Program.send("POST", kill, "", "Origin", other).statusCode()).isEqualTo(403);
    assertThat(Program.send("GET", kill, "").statusCode()).isEqualTo(404);
    assertThat(cluster.running()).containsEntry("node-4", true);
  }
}
