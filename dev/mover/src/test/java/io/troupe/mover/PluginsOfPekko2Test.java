package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static io.troupe.mover.ShopNode.done;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.Migration.Option;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A migration there and back, with the real plugins of Pekko 2 on PostgreSQL. */
@Tag("full")
@Tag("postgres")
@EnabledIf("io.troupe.persistence.internal.pekko.PekkoVersion#isAtLeast2")
class PluginsOfPekko2Test {
  private static final String R2DBC =
      """
      pekko.persistence.r2dbc {
        connection-factory { host = "127.0.0.1", port = %s, database = shop, user = bank, initial-size = 1 }
        state.custom-table.TAGGED_STATE = notes
        journal %s
      }
      """;

  private static final String R2DBC_BY_DEFAULT =
      """
      pekko.persistence {
        journal.plugin = pekko.persistence.r2dbc.journal
        snapshot-store.plugin = pekko.persistence.r2dbc.snapshot
        state.plugin = pekko.persistence.r2dbc.state
      }
      """;

  /** The tables of version 2 of the plugin have these too. */
  private static final String NEW_COLUMNS =
      "ALTER TABLE snapshot ADD db_timestamp timestamptz, ADD tags text array";

  private static final List<String> IDS =
      Stream.of(Kind.values()).flatMap(kind -> Stream.of(kind.id("a"), kind.id("b"))).toList();

  @AutoClose private final PostgresServer server = new PostgresServer();
  private final String url = server.create("shop");

  @TempDir Path data;

  PluginsOfPekko2Test() throws IOException {}

  @Test
  void the_plugins_of_r2dbc_read_what_troupe_has_written_and_troupe_what_they_have() {
    Shop.execute(url, R2dbcMigrationTest.TABLES + NEW_COLUMNS);
    String r2dbc =
        R2DBC.formatted(
            URI.create(url.substring("jdbc:".length())).getPort(), Ledgers.ADAPTERS.strip());
    String old = Shop.settings(url) + r2dbc + R2DBC_BY_DEFAULT;

    moveThereAndBack(old, r2dbc + "troupe.sharding.switch.replaces = [r2dbc, -jdbc]", false);

    try (ShopNode back = ShopNode.start(old)) {
      List<String> all =
          Stream.of("a", "b")
              .flatMap(name -> Stream.of(1, 2, 3, 4, 5, 6, 7, 8).map(n -> "CENTS|" + name + n))
              .toList();
      Waiting.untilAsserted(
          () -> assertThat(centsBySlices(back)).containsExactlyInAnyOrderElementsOf(all));
    }
  }

  @Test
  void the_plugins_of_jdbc_read_what_troupe_has_written_and_troupe_what_they_have() {
    try (ShopNode first = ShopNode.start(Shop.settings(url))) {
      await(SchemaUtils.createIfNotExists(first.system()));
    }

    moveThereAndBack(Shop.settings(url), "troupe.sharding.switch.replaces = [jdbc, -r2dbc]", true);
  }

  /**
   * Each id gets two amounts before and two during the copy, two on Troupe, and two afterwards.
   *
   * @param hasManifests whether the plugin gives event adapters their manifests. If not, they read
   *     each amount as euros, also those that Troupe has written
   */
  private void moveThereAndBack(String onDatabase, String onTroupe, boolean hasManifests) {
    Map<String, Ledger> written;
    try (ShopNode next = ShopNode.switched(url, data, onTroupe)) {
      try (ShopNode old = ShopNode.start(onDatabase)) {
        write(old, 1);
        next.start();
        write(old, 3);
        old.ledgers().deleteState("STATE|b");
        written = recovered(old);
        done(next.cutOver(Option.UNVERIFIED));
        // R2DBC's plugin reports each broken constraint as a state that exists.
        assertThatThrownBy(() -> writeLate(old))
            .hasMessageFindingMatch("fenced_as_the_data_has_moved|Insert failed");
      }
      assertThat(recovered(next)).isEqualTo(written);

      write(next, 5);
      next.ledgers().deleteState("TAGGED_STATE|b");
      written = recovered(next);
      assertThat(done(next.rollBack()).refused()).isEmpty();
    }
    try (ShopNode back = ShopNode.start(onDatabase)) {
      for (String id : IDS) {
        boolean isAlike = hasManifests || Kind.of(id).isState();
        assertThat(back.ledgers().recover(id))
            .usingRecursiveComparison()
            .ignoringFields(isAlike ? new String[0] : new String[] {"amounts"})
            .isEqualTo(written.get(id));
      }
      write(back, 7);
      assertThat(back.ledgers().recover("CENTS|a").amounts())
          .isEqualTo("1 2 3 4 5 6 7 8 ".replace(" ", hasManifests ? " " : "00 "));
    }
  }

  private static void write(ShopNode node, long first) {
    for (String id : IDS) {
      node.ledgers().add(id, first);
      if (Kind.of(id).isClassic()) {
        node.ledgers().run(id, Action.SAVE_SNAPSHOT);
      }
      node.ledgers().add(id, first + 1);
    }
  }

  private static Map<String, Ledger> recovered(ShopNode node) {
    return IDS.stream().collect(toMap(id -> id, node.ledgers()::recover));
  }

  @SuppressWarnings("unchecked")
  private static void writeLate(ShopNode old) {
    String plugin = old.system().settings().config().getString("pekko.persistence.state.plugin");
    DurableStateUpdateStore<String> store =
        DurableStateStoreRegistry.get(old.system())
            .getDurableStateStoreFor(DurableStateUpdateStore.class, plugin);
    await(store.upsertObject("STATE|late", 1, "late", ""));
  }

  private static List<String> centsBySlices(ShopNode node) {
    return await(
        PersistenceQuery.get(node.system())
            .getReadJournalFor(CurrentEventsBySliceQuery.class, "pekko.persistence.r2dbc.query")
            .currentEventsBySlices("CENTS", 0, 1023, Offset.noOffset())
            .map(event -> event.persistenceId() + event.sequenceNr())
            .runWith(Sink.seq(), node.system()));
  }
}
