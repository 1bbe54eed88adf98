package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Migration.Phase;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a migration leaves in the database in each phase, and whom that keeps out. */
@Tag("postgres")
class FenceTest {
  private static final String OBJECTS =
      "SELECT (SELECT COUNT(*) FROM pg_class WHERE relname LIKE 'troupe%') + (SELECT COUNT(*) FROM"
          + " pg_proc WHERE proname LIKE 'troupe%')";

  @AutoClose private static PostgresServer server;

  private final String url = BothStores.newDatabase(Optional.of(server));

  @TempDir Path data;

  @BeforeAll
  static void startServer() throws IOException {
    server = new PostgresServer();
  }

  private void payOnDatabase(long cents) {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", cents);
    }
  }

  @Test
  void an_old_node_that_outlives_the_cutover_neither_writes_nor_projects() {
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      try (ShopNode old = ShopNode.onDatabase(url)) {
        Shop.startProjection(old.system());
        old.pay("anna", 300);
        Waiting.until("the projection has caught up", () -> Shop.total(url) == 300);
        next.moveIn();

        assertThatThrownBy(
                () -> LedgerNode.await(Shop.ask(old.system(), "anna", 1, Duration.ofSeconds(2))))
            .isInstanceOf(CompletionException.class);
        next.pay("anna", 5);
        next.awaitFinding("old-node-runs");
        assertThat(Shop.total(url)).isEqualTo(300);
        Shop.startProjection(next.system());
        next.pay("anna", 10);
        Waiting.until("the new node has projected", () -> Shop.total(url) == 315);
        assertThat(Shop.execute(url, "SELECT COUNT(*) FROM event_journal")).isEqualTo(2);
      }

      assertThat(next.verify().isVerified()).isTrue();
      assertThat(next.findings()).isEmpty();
      done(next.rollBack());
    }
    assertThat(Shop.execute(url, OBJECTS)).isZero();
    try (ShopNode old = ShopNode.onDatabase(url)) {
      Shop.startProjection(old.system());
      assertThat(old.pay("anna", 1)).isEqualTo(316);
      assertThat(Waiting.until("the total", () -> Shop.total(url), total -> total > 315))
          .isEqualTo(316);
    }
  }

  @Test
  @Tag("full")
  void a_database_whose_data_has_moved_does_not_move_again() {
    payOnDatabase(1);
    try (ShopNode next = ShopNode.onTroupe(url, data.resolve("lost")).moveIn()) {
      done(next.admin().completeMigration(Set.of()));
      next.pay("anna", 1);
    }

    try (ShopNode empty = ShopNode.onTroupe(url, data.resolve("empty"))) {
      String why = refusal(empty.admin().startMigration(_ -> {}));
      assertThat(why).contains("has moved to the store", "stale");
      assertThat(
              Shop.execute(
                  url, "SELECT COUNT(*) FROM troupe_event_journal_mark WHERE phase = 'complete'"))
          .isOne();
      assertThat(
              Shop.execute(
                  url, "SELECT COUNT(*) FROM pg_trigger WHERE tgname LIKE 'troupe%offset%'"))
          .isZero();
      assertThatThrownBy(() -> Shop.execute(url, "DELETE FROM event_journal"))
          .hasStackTraceContaining("moved_to_troupe");

      Shop.execute(url, why.split("SQL first: ", 2)[1]);
      assertThat(Shop.execute(url, OBJECTS)).isZero();
      assertThat(empty.moveIn().cents("anna")).isEqualTo(1);
    }
  }

  @Test
  @Tag("full")
  void a_rollback_before_the_cutover_removes_the_triggers() {
    payOnDatabase(1);
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      assertThat(next.start().hasTriggers()).isTrue();

      assertThat(done(next.rollBack()).phase()).isEqualTo(Phase.ROLLED_BACK);
      assertThat(next.findings()).contains("store-closed");
    }
    assertThat(Shop.execute(url, OBJECTS)).isZero();
  }

  @Test
  @Tag("full")
  void a_second_migration_takes_over_from_one_that_was_left_and_that_one_cannot_cut_over() {
    payOnDatabase(1);
    try (ShopNode left = ShopNode.onTroupe(url, data.resolve("left"));
        ShopNode next = ShopNode.onTroupe(url, data.resolve("next"))) {
      left.start();
      next.start();
      payOnDatabase(2);

      assertThat(refusal(left.cutOver(Option.UNVERIFIED))).contains("the mark of this migration");
      done(left.rollBack());
      done(next.cutOver(Option.UNVERIFIED));
      assertThat(next.cents("anna")).isEqualTo(3);
    }
  }

  @Test
  @Tag("full")
  void a_user_without_rights_gets_the_sql_and_then_needs_no_more() {
    payOnDatabase(1);
    Shop.execute(
        url,
        """
        CREATE ROLE clerk LOGIN; GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO clerk;
        GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO clerk;
        CREATE ROLE keeper; GRANT clerk TO keeper; ALTER SCHEMA public OWNER TO keeper
        """);
    Stream.of(
            "event_journal",
            "event_tag",
            "snapshot",
            "durable_state",
            "pekko_projection_offset_store")
        .forEach(table -> Shop.execute(url, "ALTER TABLE " + table + " OWNER TO keeper"));
    try (ShopNode next = ShopNode.onTroupe(url.replace("user=bank", "user=clerk"), data)) {
      assertThat(refusal(next.admin().startMigration(_ -> {})))
          .contains("may not make triggers", "--no-triggers");
      Shop.execute(url, "SET ROLE keeper; " + String.join("\n", next.migration().statements()));

      assertThat(next.start().statements()).isEmpty();
      payOnDatabase(2);
      done(next.cutOver(Option.UNVERIFIED));
      assertThat(next.pay("anna", 4)).isEqualTo(7);
      done(next.rollBack());
    }
    assertThat(Shop.execute(url, OBJECTS)).isZero();
    assertThat(Shop.execute(url, "SELECT COUNT(*) FROM event_journal")).isEqualTo(3);
  }

  @Test
  @Tag("full")
  void a_plugin_that_is_replaced_only_after_the_cutover_keeps_the_node_closed() {
    payOnDatabase(1);
    ShopNode.onTroupe(url, data).moveIn().close();
    String second =
        "second = ${jdbc-journal} { tables.event_journal.tableName = other },"
            + " troupe.sharding.switch.replaces = [jdbc, second]";

    try (ShopNode next = ShopNode.onTroupe(url, data, second)) {
      next.awaitFinding("store-closed");
      assertThat(next.admin().readiness().reasons().toString())
          .contains("second", "has copied only");
    }
  }
}
