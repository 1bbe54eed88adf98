package io.troupe.mover;

import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The key that names the replaced plugins, and the switch without it. */
class ReplacedPluginsTest {
  private static final String KEY = "troupe.sharding.switch.replaces";
  private static final String ON_PEKKO = "troupe.sharding.switch.on-pekko = [Cart]";

  private final String url = BothStores.newDatabase(Optional.empty());

  @TempDir Path data;

  @Test
  void a_wrong_key_ends_the_start_with_its_name_and_the_fix() {
    Map.of(
            "replaces = jbdc", "jbdc is not the id of another plugin",
            "replaces = [jdbc, nothing]", "but not both",
            "replaces = [-jdbc, nothing]", "but not both",
            "replaces = [jdbc, -jdbc-journal]", "both replaces and leaves jdbc-journal",
            "replaces = jdbc, on-pekko = [Cart]", "need the real plugins",
            "replaces = jdbc, enabled = off", "it needs the switch")
        .forEach((keys, error) ->
            assertThatThrownBy(
                    () -> ShopNode.switched(url, data, "troupe.sharding.switch { " + keys + " }"))
                .hasStackTraceContaining("troupe.sharding.switch.replaces")
                .hasStackTraceContaining(error));
  }

  @Test
  void a_cast_to_the_class_of_a_replaced_read_journal_names_the_interface_to_use() {
    try (ShopNode node = ShopNode.switched(url, data, ShopNode.KEY)) {
      PersistenceQuery queries = PersistenceQuery.get(node.system());
      assertThatThrownBy(() ->
              queries
                  .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
                  .currentPersistenceIds())
          .hasMessageContaining("UseAnInterfaceSuchAsEventsByTagQuery");
    }
  }

  @Test
  void a_database_that_the_switch_leaves_behind_refuses_the_start_and_nothing_is_written() {
    assertThatThrownBy(() -> ShopNode.switched(url, data, "").close())
        .isInstanceOf(TroupeConfigurationException.class)
        .hasMessageContainingAll("jdbc-journal", KEY + " = [jdbc]", KEY + " = [-jdbc]");
    assertThatThrownBy(() -> ShopNode.switched(url, data, ON_PEKKO).close())
        .hasMessageContaining(KEY + " = [-jdbc]")
        .hasMessageNotContaining("= [jdbc]");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void durable_states_that_the_key_does_not_name_refuse_the_start() {
    String named = KEY + " = [jdbc-journal, jdbc-snapshot-store";

    assertThatThrownBy(() -> ShopNode.switched(url, data, named + "]").close())
        .hasMessageContainingAll(
            named + ", jdbc-durable-state-store]", named + ", -jdbc-durable-state-store]");
    ShopNode.switched(url, data, named + ", -jdbc-durable-state-store]").close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pekko.persistence.journal.leveldb.dir = events      | pekko.persistence.journal.leveldb
          pekko.persistence.snapshot-store.local.dir = states | pekko.persistence.snapshot-store.local
          troupe.persistence.leveldb.journal.dir = events     | troupe.persistence.leveldb.journal
          own = ${jdbc-journal} { use-shared-db = slick }     | own
          jdbc-snapshot-store.use-shared-db = slick           | jdbc
          pekko-persistence-jdbc.database-provider-fqcn = Own | jdbc
          """)
  void each_plugin_that_is_set_up_must_be_named(String settings, String name) {
    assertThatThrownBy(() -> check(settings)).hasMessageContaining(KEY + " = [-" + name + "]");
    check(settings + "\n" + KEY + " = -" + name);
    check(settings + "\n" + KEY + " = nothing");
    check(settings + "\ntroupe.sharding.switch.enabled = off");
  }

  @Test
  void the_local_journal_is_not_replaced_and_no_error_recommends_that() {
    String id = "troupe.persistence.leveldb.journal";
    String setUp = id + ".dir = events\n";

    assertThatThrownBy(() -> check(setUp)).hasMessageNotContaining("= [" + id);
    assertThatThrownBy(() -> check(setUp + KEY + " = [" + id + "]"))
        .hasMessageContainingAll("cannot be replaced", "Write -" + id, "troupe copy");
  }

  /** JDBC's plugins are on the class path here, and so are those of Pekko and of Troupe. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "troupe.persistence.leveldb.journal.native = off",
        "pekko.persistence.journal.inmem.test-serialization = on",
        "jdbc-journal.use-shared-db = slick, pekko.persistence.journal.plugin = jdbc-journal",
        "jdbc-snapshot-store.use-shared-db = slick, pekko.persistence.journal.plugin ="
            + " pekko.persistence.journal.inmem",
        "log = ${troupe.persistence.leveldb.journal} { dir = log }, troupe.log.journal-plugin-id ="
            + " log"
      })
  void a_plugin_that_is_not_set_up_or_stays_in_use_needs_no_key(String settings) {
    check(settings);
  }

  private static void check(String settings) {
    String include = "include required(classpath(\"troupe-switch.conf\"))\n";
    Troupe.check("shop", ConfigFactory.load(ConfigFactory.parseString(include + settings)));
  }

  @Test
  void with_the_database_left_by_name_the_store_is_open() {
    try (ShopNode node =
        ShopNode.switched(
            url, data, KEY + " = -jdbc, jdbc-read-journal = ${troupe.sharding.query}")) {
      Shop.createTables(node.system());
      Shop.startCarts(node.system());
      Shop.startProjection(node.system());

      assertThat(node.pay("anna", 5)).isEqualTo(5);
      Waiting.until(
          "the projection reads Troupe's section under the old id", () -> Shop.total(url) == 5);
      assertThat(node.findings()).isEmpty();
      assertThat(refusal(node.admin().startMigration(progress -> {})))
          .contains("troupe.sharding.switch.replaces");

      ShardedDaemonProcess.get(node.system())
          .init(
              String.class,
              "broken",
              1,
              worker -> {
                throw new IllegalStateException("planted");
              });
      node.awaitFinding("workers-fail");
    }
    try (ShopNode node = ShopNode.onTroupe(url, data)) {
      assertThat(node.cents("anna")).as("a store in use takes the key").isEqualTo(5);
      assertThat(refusal(node.admin().startMigration(progress -> {})))
          .contains("was bootstrapped without a migration");
    }
  }
}
