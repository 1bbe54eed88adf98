package io.troupe.mover;

import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.spi.StorePresence;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key that names the replaced plugins, and the switch without it. */
class ReplacedPluginsTest {
  private final String url = BothStores.newDatabase(Optional.empty());

  @TempDir Path data;

  @Test
  void a_wrong_key_ends_the_start_with_its_name_and_the_fix() {
    Map.of(
            "replaces = jbdc", "jbdc is not the id of another plugin",
            "replaces = [jdbc, nothing]", "but not both",
            "replaces = jdbc, on-pekko = [Cart]", "need the real plugins",
            "replaces = jdbc, enabled = off", "it needs the switch",
            "replaces = [jdbc, pekko.persistence.journal.inmem]", "are of one kind")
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
  void without_the_key_the_store_is_open_and_says_what_is_left_behind() {
    try (ShopNode node =
        ShopNode.switched(url, data, "jdbc-read-journal = ${troupe.sharding.query}")) {
      Shop.createTables(node.system());
      Shop.startCarts(node.system());
      Shop.startProjection(node.system());

      assertThat(node.pay("anna", 5)).isEqualTo(5);
      Waiting.until(
          "the projection reads Troupe's section under the old id", () -> Shop.total(url) == 5);
      assertThat(StorePresence.notices(node.system()))
          .singleElement()
          .asString()
          .contains("jdbc-journal are left behind", "troupe.sharding.switch.replaces = jdbc");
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
          .contains("has begun without a migration");
    }
  }
}
