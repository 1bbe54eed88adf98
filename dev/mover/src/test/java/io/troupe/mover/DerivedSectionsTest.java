package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static io.troupe.mover.ShopNode.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings of replaced plugins, and the sections that an application derives from them. */
@Tag("full")
class DerivedSectionsTest {
  private static final String KEY = "troupe.sharding.switch.replaces";
  private static final String ELSEWHERE = "tables.event_journal.schemaName = b";
  private static final String LOUD =
      """
      event-adapters.loud = "io.troupe.mover.Tabs$Loud"
      event-adapter-bindings { "java.lang.String" = loud }
      """;

  private final String url = BothStores.newDatabase(Optional.empty());

  @TempDir Path data;

  /** Starts a node whose store has begun without a migration, and has the event "a" of "tab". */
  private ShopNode open(String settings) {
    try (ShopNode first = ShopNode.switched(url, data, KEY + " = nothing")) {
      Tabs.DEFAULT.add(first, "tab", "a");
    }
    return ShopNode.switched(url, data, settings);
  }

  private static Config derived(ShopNode node, String from, String id, String changes) {
    return ConfigFactory.parseString(changes)
        .withFallback(node.system().settings().config().getConfig(from))
        .atPath(id);
  }

  private static Tabs journal(ShopNode node, String id, String changes) {
    return new Tabs(id, "", derived(node, "jdbc-journal", id, changes));
  }

  private static Object query(ShopNode node, String id, Config config) {
    return await(
            PersistenceQuery.get(node.system())
                .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, id, config)
                .currentEventsByPersistenceId("tab", 0, 1)
                .runWith(Sink.head(), node.system()))
        .event();
  }

  @Test
  void a_section_from_code_means_troupe_only_if_it_has_the_data_of_a_replaced_plugin() {
    try (ShopNode node = open(ShopNode.KEY)) {
      String tuned = LOUD + "recovery-event-timeout = 50s, slick.db.numThreads = 2, batchSize = 9";
      assertThat(journal(node, "tuned", tuned).recover(node, "tab")).isEqualTo("A");
      assertThat(
              query(
                  node,
                  "quick",
                  derived(node, "jdbc-read-journal", "quick", "max-buffer-size = 9")))
          .isEqualTo("a");

      assertThat(journal(node, "schema", ELSEWHERE).recover(node, "other"))
          .contains("the plugin schema", "tables.event_journal.schemaName", KEY);
      assertThat(journal(node, "base", "slick.db.url = secret").recoverClassic(node, "other"))
          .contains("the plugin base", "slick.db.url")
          .doesNotContain("secret");
      for (boolean isOptional : new boolean[] {false, true}) {
        String id = "snapshots-" + isOptional;
        String changes = "tables.snapshot.tableName = b, snapshot-is-optional = " + isOptional;
        Tabs tabs = new Tabs("", id, derived(node, "jdbc-snapshot-store", id, changes));
        assertThat(tabs.recover(node, "tab")).contains("the plugin " + id);
        assertThat(tabs.recoverClassic(node, "tab")).contains("the plugin " + id);
      }
      assertThatThrownBy(
              () -> query(node, "far", derived(node, "jdbc-read-journal", "far", ELSEWHERE)))
          .hasStackTraceContaining("the plugin far is refused");
    }
  }

  @Test
  void code_that_points_the_default_plugin_elsewhere_under_its_old_id_is_refused() {
    try (ShopNode node = open(ShopNode.KEY)) {
      Config config = ConfigFactory.parseString("jdbc-journal." + ELSEWHERE);

      assertThat(new Tabs("", "", config).recover(node, "other"))
          .contains("the plugin jdbc-journal");
      assertThat(new Tabs("jdbc-journal", "", config).recoverClassic(node, "other"))
          .contains("the plugin jdbc-journal");
    }
  }

  @Test
  void the_class_of_the_database_plugin_runs_under_another_id_but_not_under_a_replaced_id() {
    try (ShopNode node = open(ShopNode.KEY)) {
      Shop.createTables(node.system());
      String real = "class = org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal";
      journal(node, "left", real).add(node, "other", "b");
      assertThat(Shop.execute(url, "SELECT COUNT(*) FROM \"event_journal\"")).isEqualTo(1);

      Tabs unswitched = new Tabs("", "", derived(node, "jdbc-journal", "jdbc-journal", real));
      CompletableFuture<String> recovered = new CompletableFuture<>();
      node.kit()
          .createTestProbe()
          .expectTerminated(
              node.kit().spawn(unswitched.typed("tab", recovered)), Duration.ofSeconds(4));
      assertThat(recovered).isNotDone();
    }
  }

  @Test
  void a_section_from_code_works_once_it_is_replaced_also_without_the_class_of_its_plugin() {
    String tenant =
        "tenant = ${jdbc-journal} { %s }\n%s = [jdbc, tenant]\n".formatted(ELSEWHERE, KEY);
    try (ShopNode node = open(tenant)) {
      assertThat(journal(node, "tenant", ELSEWHERE).recover(node, "tab")).isEqualTo("a");
    }
    String own = "io.troupe.sharding.plugin.ReplicatedJournal";
    assertThatThrownBy(() -> ShopNode.switched(url, data, tenant + "tenant.class = Gone"))
        .hasStackTraceContaining("tenant.class")
        .hasStackTraceContaining(own);
    try (ShopNode node = ShopNode.switched(url, data, tenant + "tenant.class = " + own)) {
      assertThat(journal(node, "tenant", ELSEWHERE).recover(node, "tab")).isEqualTo("a");
    }
  }

  @Test
  void a_section_in_the_configuration_means_troupe_only_if_it_has_the_same_data() {
    String far = "far = ${jdbc-read-journal} { " + ELSEWHERE + " }\n";
    assertThatThrownBy(() -> ShopNode.switched(url, data, far + ShopNode.KEY).close())
        .hasMessageContainingAll("[jdbc, far]", "[jdbc, -far]");

    String loud = "loud = ${jdbc-journal} { " + LOUD + " }\n";
    try (ShopNode node = open(far + loud + KEY + " = [jdbc, -far]")) {
      assertThat(new Tabs("loud", "", ConfigFactory.empty()).recover(node, "tab")).isEqualTo("A");
      assertThat(node.system().settings().config().getString("far.class")).contains("jdbc");
    }
  }

  @Test
  void each_replaced_journal_keeps_its_own_adapters_and_its_read_journal() {
    String second =
        """
        second = ${jdbc-journal} { %1$s, %2$s }
        second-query = ${jdbc-read-journal} { %1$s, write-plugin = second }
        %3$s = [jdbc, second]
        """
            .formatted(ELSEWHERE, LOUD, KEY);
    try (ShopNode node = open(second)) {
      Config none = ConfigFactory.empty();

      assertThat(new Tabs("second", "", none).recover(node, "tab")).isEqualTo("A");
      assertThat(new Tabs("jdbc-journal", "", none).recover(node, "tab")).isEqualTo("a");
      assertThat(Tabs.DEFAULT.recover(node, "tab")).isEqualTo("a");
      assertThat(query(node, "second-query", none)).isEqualTo("A");
      assertThat(query(node, "jdbc-read-journal", none)).isEqualTo("a");
    }
  }

  @Test
  void an_optional_snapshot_that_is_unreadable_is_passed_over_by_verify_and_after_the_cutover() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      Tabs.DEFAULT.add(old, "Tab|a", "saved");
    }
    Shop.execute(
        url,
        "UPDATE \"snapshot\" SET \"snapshot_ser_id\" = 31, \"snapshot_ser_manifest\" = 'Gone'");
    String optional = "jdbc-snapshot-store.snapshot-is-optional = true\n";
    try (ShopNode node = ShopNode.switched(url, data, optional + ShopNode.KEY)) {
      ClusterSharding.get(node.system())
          .init(
              Entity.of(
                  EntityTypeKey.create(Tabs.Add.class, "Tab"),
                  it -> Tabs.DEFAULT.typed("Tab|" + it.getEntityId(), new CompletableFuture<>())));
      node.start();
      assertThat(node.verify().verification().orElseThrow().same()).isEqualTo(1);
      done(node.cutOver());

      assertThat(Tabs.DEFAULT.recover(node, "Tab|a")).isEqualTo("saved");
      assertThat(
              new Tabs("", "jdbc-snapshot-store", ConfigFactory.empty())
                  .recoverClassic(node, "Tab|a"))
          .isEqualTo("saved");
    }
  }
}
