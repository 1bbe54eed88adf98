package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.internal.migration.tables.DatabaseFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever stock Pekko recovers can move there and back, and no row is invented or deleted. */
@Tag("full")
@Tag("postgres")
class UnusualSourcesTest {
  private static final String ANNA = Kind.CENTS.id("anna");
  private static final String BEN = Kind.CLASSIC.id("ben");
  private static final String ROWS = "SELECT COUNT(*) FROM event_journal";

  @AutoClose private static PostgresServer server;

  private String url = BothStores.newDatabase(Optional.of(server));

  @TempDir Path data;

  @BeforeAll
  static void startServer() throws IOException {
    server = new PostgresServer();
  }

  /** Moves in, lets each id write once, and moves back. Both sides must agree at both times. */
  private void moveThereAndBack(String settings, String... ids) {
    Map<String, String> expected = Observed.onDatabase(url, settings, List.of(ids));
    try (ShopNode next = ShopNode.onTroupe(url, data, settings)) {
      assertThat(next.start().refused()).isEmpty();
      done(next.cutOver(Option.UNVERIFIED));
      assertThat(Observed.on(next.ledgers(), List.of(ids))).isEqualTo(expected);
      Stream.of(ids).forEach(id -> next.ledgers().add(id, 50));
      assertThat(next.afterRound().refused()).isEmpty();
      Migration verified = next.verify();
      assertThat(verified.refused()).isEmpty();
      assertThat(verified.isVerified()).as("%s", verified).isTrue();
      expected = Observed.on(next.ledgers(), List.of(ids));
      done(next.rollBack());
    }
    assertThat(Observed.onDatabase(url, settings, List.of(ids))).isEqualTo(expected);
  }

  private void fill(String settings) {
    try (ShopNode old = ShopNode.onDatabase(url, settings)) {
      old.ledgers().add(ANNA, 1, 2, 3, 4, 5);
      old.ledgers().add(BEN, 6, 7, 8);
      old.ledgers().run(BEN, Action.SAVE_SNAPSHOT);
    }
  }

  @Test
  void a_snapshot_beyond_the_events_and_rows_that_are_only_marked_as_deleted_stay() {
    fill("");
    String alone = Kind.CLASSIC.id("alone");
    Shop.execute(
        url,
        """
        UPDATE snapshot SET sequence_number = 40;
        INSERT INTO snapshot SELECT 'CLASSIC|alone', 9, created, snapshot_ser_id, snapshot_ser_manifest, snapshot_payload FROM snapshot;
        UPDATE event_journal SET deleted = TRUE WHERE persistence_id = 'CENTS|anna' AND sequence_number <= 3
        """);

    moveThereAndBack("", ANNA, BEN, alone);

    assertThat(Shop.execute(url, ROWS)).isEqualTo(8 + 3);
  }

  @Test
  void an_id_whose_last_row_is_marked_as_deleted_goes_on_behind_that_row() {
    fill("");
    Shop.execute(
        url,
        "UPDATE event_journal SET deleted = TRUE WHERE persistence_id = 'CENTS|anna' AND"
            + " sequence_number = 5");

    moveThereAndBack("", ANNA, BEN);

    assertThat(Shop.execute(url, ROWS + " WHERE persistence_id = 'CENTS|anna'")).isEqualTo(6);
  }

  @Test
  void events_without_a_time_get_none() {
    fill("");
    Shop.execute(url, "UPDATE event_journal SET write_timestamp = 0");

    moveThereAndBack("", ANNA, BEN);
  }

  /** A copy reads no table of a plugin with another class. */
  public static final class OwnJournal extends JdbcAsyncWriteJournal {
    public OwnJournal(Config config) {
      super(config);
    }
  }

  @Test
  void a_copy_through_the_plugin_goes_on_behind_a_gap() {
    fill("");
    Shop.execute(
        url,
        """
        INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp, adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
        SELECT persistence_id, n, writer, 0, adapter_manifest, event_ser_id, event_ser_manifest, event_payload
        FROM event_journal, generate_series(6, 813) n WHERE ordering = 1 AND n NOT IN (501, 502)
        """);
    try (ShopNode next =
        ShopNode.onTroupe(
            url, data, "jdbc-journal.class = \"" + OwnJournal.class.getName() + "\"")) {
      Migration started = next.start();
      assertThat(started.refused()).isEmpty();
      assertThat(started.warnings().getFirst()).contains("no fence", "jdbc-journal", "its class");
      done(next.cutOver(Option.UNVERIFIED));

      assertThat(next.ledgers().recover(ANNA).amounts().split(" ")).hasSize(811);
      assertThat(Observed.on(next.ledgers(), List.of(ANNA)).get(ANNA + " events"))
          .endsWith("813 at 0: 1; ");
    }
  }

  @Test
  void the_legacy_schema_moves_as_bytes_and_its_projection_goes_on() {
    fill(LegacySchemaTest.DAOS);
    try (ShopNode old = ShopNode.onDatabase(url, LegacySchemaTest.DAOS)) {
      old.ledgers().run(BEN, Action.ADD_RETIRED, 9);
      old.ledgers().run(BEN, Action.ADD_WITH_NOTE, 10);
    }
    moveThereAndBack(LegacySchemaTest.DAOS, ANNA, BEN);
    assertProjectionCountsOnce(LegacySchemaTest.DAOS);
  }

  @Test
  @Tag("mariadb")
  void mariadb_has_triggers_and_a_fence(@TempDir Path directory) throws Exception {
    try (MariaDbServer mariaDb = new MariaDbServer(directory)) {
      url = mariaDb.create();
      fill("");
      moveThereAndBack("", ANNA, BEN);
      assertProjectionCountsOnce("");

      try (ShopNode next = ShopNode.onTroupe(url, data.resolve("third"))) {
        assertThat(next.start().hasTriggers()).isTrue();
        assertThatThrownBy(() -> Shop.execute(url, "TRUNCATE snapshot"))
            .hasStackTraceContaining("foreign key");
        Shop.execute(url, "DELETE FROM snapshot; DELETE FROM event_tag WHERE tag = 'even'");
        Shop.execute(
            url,
            "UPDATE event_journal SET persistence_id = 'CENTS|Anna' WHERE persistence_id ="
                + " 'CENTS|anna'");
        done(next.cutOver(Option.UNVERIFIED));

        List<String> ids = List.of("CENTS|Anna", BEN);
        assertThat(Observed.on(next.ledgers(), ids)).isEqualTo(Observed.onDatabase(url, "", ids));
        assertThat(next.ledgers().recover(ANNA).number()).isZero();
        assertThatThrownBy(() -> Shop.execute(url, "DELETE FROM event_journal"))
            .hasStackTraceContaining("moved_to_troupe");
        assertThatThrownBy(() ->
                Shop.execute(url, "UPDATE pekko_projection_offset_store SET current_offset = '99'"))
            .hasStackTraceContaining("stop this node");
        next.awaitFinding("old-node-runs");
      }
    }
  }

  /** Pays one cent on the database, ten on Troupe, and a hundred on the database again. */
  private void assertProjectionCountsOnce(String settings) {
    try (ShopNode old = ShopNode.onDatabase(url, settings)) {
      payAndAwaitTotal(old, 1, 1);
    }
    try (ShopNode next = ShopNode.onTroupe(url, data.resolve("second"), settings).moveIn()) {
      payAndAwaitTotal(next, 10, 11);
      Migration back = done(next.rollBack());
      assertThat(back.warnings()).isEmpty();
      back.statements().forEach(sql -> Shop.execute(url, sql));
    }
    try (ShopNode old = ShopNode.onDatabase(url, settings)) {
      payAndAwaitTotal(old, 100, 111);
    }
  }

  private void payAndAwaitTotal(ShopNode node, long cents, long expected) {
    Shop.startProjection(node.system());
    node.pay("cart", cents);
    assertThat(Waiting.until("the total", () -> Shop.total(url), total -> total >= expected))
        .isEqualTo(expected);
  }

  @Test
  void two_journals_move_and_each_gets_its_own_entities_back() {
    String second =
        "second-journal = ${jdbc-journal} { tables { event_journal.tableName = second_journal,"
            + " event_tag.tableName = second_tag } }\n";
    ShopNode.onDatabase(url).close();
    Shop.execute(
        url,
        "CREATE TABLE second_journal (LIKE event_journal INCLUDING ALL); CREATE TABLE second_tag"
            + " (LIKE event_tag INCLUDING ALL)");
    try (ShopNode old = ShopNode.onDatabase(url, second)) {
      old.pay("anna", 1);
      old.pay("second-ben", 2);
    }
    try (ShopNode next =
        ShopNode.onTroupe(
            url, data, second + "troupe.sharding.switch.replaces = [jdbc, second-journal]")) {
      assertThat(refusal(next.admin().startMigration(_ -> {})))
          .contains("both jdbc-journal and second-journal have the tag carts");
      Shop.execute(url, "DELETE FROM event_tag");
      next.start();
      assertThat(next.verify().verification().orElseThrow().same()).isEqualTo(2);
      done(next.cutOver());

      assertThat(next.pay("second-ben", 10)).isEqualTo(12);
      next.pay("second-new", 20);
      next.pay("new", 30);
      assertThat(next.verify().isVerified()).isTrue();
      done(next.rollBack());
    }
    try (ShopNode old = ShopNode.onDatabase(url, second)) {
      assertThat(List.of("anna", "second-ben", "second-new", "new"))
          .map(old::cents)
          .containsExactly(1L, 12L, 20L, 30L);
    }
  }

  /**
   * No test runs Oracle or SQL Server, so H2 stands in for the names, and the manuals for the
   * codes.
   */
  @Test
  void the_offsets_are_found_under_the_names_that_they_have_on_oracle() {
    url = BothStores.newDatabase(Optional.empty());
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
      old.pay("anna", 1);
    }
    Shop.execute(
        url,
        """
        DROP TABLE "pekko_projection_offset_store";
        CREATE TABLE PEKKO_PROJECTION_OFFSET_STORE AS
        SELECT 'totals' PROJECTION_NAME, 'carts' PROJECTION_KEY, '1' CURRENT_OFFSET, 'SEQ' MANIFEST
        """);
    try (ShopNode next =
        ShopNode.onTroupe(url, data, "pekko.projection.jdbc.dialect = oracle-dialect")) {
      next.start();
      assertThat(refusal(next.cutOver(Option.UNVERIFIED))).contains("totals", "offset 1");
    }
    assertThat(DatabaseFailure.Cause.of("42000", 942)).isEqualTo(DatabaseFailure.Cause.NO_TABLE);
    assertThat(DatabaseFailure.Cause.of("S0002", 208)).isEqualTo(DatabaseFailure.Cause.NO_TABLE);
  }
}
