package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testing.DirectoriesOnDisk;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard of clusters in trouble. Needs {@code apt install chromium chromium-driver}. */
@Tag("soak")
class DashboardClusterTest {
  private static final String TOKEN = "the-token-of-this-test";
  private static final String WITH_TOKEN = "troupe.management.token = " + TOKEN;

  @AutoClose private static Browser browser;

  @TempDir(factory = DirectoriesOnDisk.class)
  Path directory;

  @BeforeAll
  static void start(@TempDir Path profile) throws IOException {
    browser = new Browser(profile);
  }

  @AfterEach
  void no_script_has_failed() {
    assertThat(browser.errors()).isEmpty();
  }

  private static void signIn(ActorSystem<?> system, String address) {
    browser.emulate(1280, 900, "light");
    browser.open(URI.create(Browser.dashboardOf(system) + "#/" + address));
    browser.await("#role", "need a token");
    browser.type("#token", TOKEN);
    browser.await("#role", "may read");
  }

  private static void goTo(String address) {
    browser.eval("location.hash = arguments[0]", "#/" + address);
  }

  /** Returns a cluster with one failing call, whose page is open, and which has lost two nodes. */
  private TestCluster withoutMajority() {
    TestCluster cluster =
        TestCluster.in(directory)
            .settings(Carts.SETTINGS + WITH_TOKEN)
            .onStart(new Carts()::start)
            .start();
    try {
      Carts.awaitViews(cluster.system("node-1"));
      Carts.store(cluster.system("node-1"), "anna", "create:Anna:1", "pay");
      signIn(cluster.system("node-1"), "deliveries");
      browser.await("#deliveries", "0outbox messages waiting.*1failing");
      List.of("node-2", "node-3").forEach(cluster::kill);
      browser.await("#verdict", "3 shards not served");
      return cluster;
    } catch (RuntimeException | AssertionError failed) {
      cluster.close();
      throw failed;
    }
  }

  @Test
  void without_a_majority_no_figure_is_zero() throws IOException {
    try (var _ = withoutMajority()) {
      browser.await("#deliveries", "not knownoutbox messages waiting.*not knownfailing");
      browser.await("#waiting", "Shards 0, 1, 2 have no majority");
      browser.await("nav", "not known");
      browser.click("#refresh-stuck");
      browser.await("#stuck", "^Shards 0, 1, 2 have no majority");
      browser.checkLayouts("no-majority");
      goTo("projections");
      browser.await("#projections-note", "not known");
      goTo("entities");
      browser.await("#types [data-label=Active]", "^not known$");
      goTo("");
      browser.await("#lag .values", "^not known$");
      browser.await("#rate .values", "^–events");
    }
  }

  @Test
  void a_read_without_a_majority_names_the_shards_and_does_not_blame_the_node() {
    try (var _ = withoutMajority()) {
      goTo("views");
      browser.await("#views", "Shards 0, 1, 2 have no majority");
      goTo("search?text=anna");
      browser.await("#found", "Shards 0, 1, 2 have no majority");
      goTo("entity?type=Cart&id=anna");
      browser.await("#state", "Shard \\d has no majority");
      browser.await("#timeline", "Shard \\d has no majority");
    }
  }

  @Test
  void all_findings_of_the_doctor_are_seen_and_counted() throws IOException {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(2)
            .settings("java.io.tmpdir = /elsewhere\ntroupe.private-network = on\n" + WITH_TOKEN)
            .settings(Carts.SETTINGS + "troupe.sharding.bootstrap = command")
            .build()) {
      ShardingAdmin admin = ShardingAdmin.get(cluster.start("node-1"));
      cluster.start("node-2", "troupe.sharding { replace-after = 2h, backup.keep = 9d }");
      Waiting.until(
          "the cluster is bootstrapped",
          () -> Waiting.get(admin.init()),
          AdminResult.Done.class::isInstance);
      Waiting.until("the node is ready", () -> admin.readiness().isYes());
      signIn(cluster.system("node-1"), "");
      browser.await("#doctor", "settings-differ");

      int findings = browser.count("#doctor li");
      assertThat(findings).isGreaterThanOrEqualTo(6);
      String list = "document.querySelector('#doctor ul')";
      assertThat(browser.eval(list + ".scrollHeight"))
          .isEqualTo(browser.eval(list + ".clientHeight"));
      assertThat(browser.text("#doctor h2")).contains(findings + " findings");
      browser.checkLayouts("doctor");
    }
  }

  @Test
  void a_migration_shows_its_phase_and_what_holds_the_cutover_up() throws IOException {
    String database =
        """
        pekko.persistence.journal.plugin = pekko.persistence.journal.leveldb
        pekko.persistence.journal.leveldb.dir = "%s"
        """
            .formatted(directory.resolve("database"));
    try (TestCluster old =
        TestCluster.in(directory.resolve("old")).size(1).settings(database).start()) {
      Carts.storeAlone(old.system("node-1"), "anna", "create:Anna:1");
    }
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(1)
            .settings(database + Carts.SETTINGS + WITH_TOKEN)
            .settings(
                """
                include required(classpath("troupe-switch.conf"))
                troupe.sharding.switch.replaces = [pekko.persistence.journal.leveldb]
                troupe.sharding.bootstrap = command
                """)
            .onStart(new Carts()::start)
            .start()) {
      ShardingAdmin admin = ShardingAdmin.get(cluster.system("node-1"));
      assertThat(
              Waiting.get(
                  admin.startMigration(List.of(), Set.of(Migration.Option.NO_TAGS), _ -> {})))
          .isInstanceOf(AdminResult.Done.class);
      signIn(cluster.system("node-1"), "");

      browser.await("#migration", "followingphase.*not verified.*Holds the cutover up.*Next: ");
      browser.checkLayouts("migration");
      Waiting.get(admin.verifyMigration(_ -> {}));
      browser.await("#migration", "0differences");
    }
  }
}
