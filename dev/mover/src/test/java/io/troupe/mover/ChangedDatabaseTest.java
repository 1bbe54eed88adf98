package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Migration.Phase;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The store gets whatever happens to the database before the cutover, and the other way round. */
@Tag("full")
@Tag("postgres")
class ChangedDatabaseTest {
  private static final String ANNA = Kind.CENTS.id("anna");
  private static final String BEN = Kind.CLASSIC.id("ben");
  private static final String STATE = Kind.STATE.id("only");
  private static final List<String> IDS = List.of(ANNA, BEN, STATE, Kind.CENTS.id("late"));

  /** Copies Anna's last event for another id. */
  private static final String LATE_EVENT =
      """
      INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp, adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
      SELECT 'CENTS|late', 1, writer, 1, adapter_manifest, event_ser_id, event_ser_manifest, event_payload
      FROM event_journal WHERE persistence_id = 'CENTS|anna' AND sequence_number = 4
      """;

  @AutoClose private final PostgresServer server = new PostgresServer();
  private final String url = server.create("shop");

  @TempDir Path data;

  ChangedDatabaseTest() throws IOException {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.ledgers().add(ANNA, 1, 2, 3, 4);
      old.ledgers().add(BEN, 5, 6);
      old.ledgers().run(BEN, Action.SAVE_SNAPSHOT);
      old.ledgers().add(STATE, 7);
    }
  }

  private ShopNode following(boolean hasTriggers) {
    ShopNode next = ShopNode.onTroupe(url, data);
    Set<Option> options = hasTriggers ? Set.of() : Set.of(Option.valueOf("NO_TRIGGERS"));
    done(next.admin().startMigration(List.of(), options, _ -> {}));
    return next;
  }

  private void assertCutsOverAsTheDatabaseIs(ShopNode next) {
    assertThat(done(next.cutOver(Option.UNVERIFIED)).refused()).isEmpty();
    assertThat(Observed.on(next.ledgers(), IDS)).isEqualTo(Observed.onDatabase(url, "", IDS));
  }

  static Stream<String> changes() {
    String anna = " WHERE persistence_id = 'CENTS|anna'";
    return Stream.of(
        "DELETE FROM durable_state",
        "DELETE FROM snapshot",
        "DELETE FROM event_journal" + anna,
        "UPDATE event_journal SET event_payload = '\\x0900000000000000'"
            + anna
            + " AND sequence_number = 2",
        "DELETE FROM event_journal"
            + anna
            + " AND sequence_number = 3; DELETE FROM event_tag WHERE tag = 'even'",
        "TRUNCATE snapshot, durable_state",
        "SET session_replication_role = replica; UPDATE durable_state SET state_payload = '8 '");
  }

  @ParameterizedTest
  @MethodSource("changes")
  void a_change_without_an_event_reaches_the_store(String sql) {
    try (ShopNode next = following(/* hasTriggers= */ true)) {
      Shop.execute(url, sql);

      assertCutsOverAsTheDatabaseIs(next);
    }
  }

  @Test
  void without_triggers_the_cutover_finds_all_such_changes() {
    try (ShopNode next = following(/* hasTriggers= */ false)) {
      changes().filter(sql -> !sql.endsWith("anna'")).forEach(sql -> Shop.execute(url, sql));
      Shop.execute(url, "DELETE FROM event_journal WHERE persistence_id = 'CLASSIC|ben'");

      assertCutsOverAsTheDatabaseIs(next);
      assertThat(Shop.execute(url, "SELECT COUNT(*) FROM pg_class WHERE relname LIKE 'troupe%'"))
          .isZero();
    }
  }

  @Test
  void a_trigger_that_is_off_stops_the_migration_until_it_is_started_again() {
    try (ShopNode next = following(/* hasTriggers= */ true)) {
      Shop.execute(url, "ALTER TABLE event_journal DISABLE TRIGGER USER; " + LATE_EVENT);

      assertThat(refusal(next.cutOver(Option.UNVERIFIED)))
          .contains("lacks the triggers", "troupe migrate start");
      next.start();
      assertCutsOverAsTheDatabaseIs(next);
    }
  }

  @Test
  void the_partitions_of_a_table_are_watched_too() {
    Shop.execute(
        url,
        """
        ALTER TABLE durable_state RENAME TO first_part;
        CREATE TABLE durable_state (LIKE first_part INCLUDING DEFAULTS) PARTITION BY RANGE (persistence_id);
        ALTER TABLE durable_state ATTACH PARTITION first_part DEFAULT
        """);
    try (ShopNode next = following(/* hasTriggers= */ true)) {
      Shop.execute(url, "TRUNCATE first_part");
      next.afterRound();
      Shop.execute(
          url,
          """
          CREATE TABLE second_part PARTITION OF durable_state FOR VALUES FROM ('STATE|a') TO ('STATE|z');
          INSERT INTO second_part VALUES (1, 'STATE|only', 5, '9 ', 20, '', NULL, 1)
          """);

      assertCutsOverAsTheDatabaseIs(next);
      assertThat(next.ledgers().recover(STATE).amounts()).isEqualTo("9 ");
      assertThatThrownBy(() -> Shop.execute(url, "DELETE FROM second_part"))
          .hasStackTraceContaining("moved_to_troupe");
    }
  }

  /** All times in the table are old, so nothing suggests that a transaction is open. */
  @Test
  void a_transaction_that_commits_long_after_a_later_one_is_copied() throws SQLException {
    try (ShopNode next = following(/* hasTriggers= */ true);
        Connection slow = DriverManager.getConnection(url);
        Statement statement = slow.createStatement()) {
      slow.setAutoCommit(false);
      statement.execute(LATE_EVENT);
      Shop.execute(url, LATE_EVENT.replace("'CENTS|late', 1", "'CENTS|anna', 5"));
      next.afterRound();
      next.afterRound();
      slow.commit();

      assertCutsOverAsTheDatabaseIs(next);
    }
  }

  @Test
  void a_transaction_that_hangs_refuses_the_cutover_and_is_named() throws SQLException {
    try (ShopNode next = following(/* hasTriggers= */ true);
        Connection slow = DriverManager.getConnection(url + "&ApplicationName=nightly-job");
        Statement statement = slow.createStatement()) {
      slow.setAutoCommit(false);
      statement.execute(LATE_EVENT);

      assertThat(refusal(next.cutOver(Option.UNVERIFIED)))
          .contains("open transaction", "nightly-job");
      slow.commit();
      Shop.execute(url, "DELETE FROM snapshot");
      assertCutsOverAsTheDatabaseIs(next);
    }
  }

  @Test
  void a_database_that_goes_back_before_the_cutover_is_copied_again() {
    try (ShopNode next = following(/* hasTriggers= */ true)) {
      server.takeCopy();
      try (ShopNode old = ShopNode.onDatabase(url)) {
        old.ledgers().add(BEN, LongStream.rangeClosed(11, 50).toArray());
      }
      next.afterRound();

      server.goBack();
      Shop.execute(url, LATE_EVENT);

      assertCutsOverAsTheDatabaseIs(next);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false"})
  void a_database_that_goes_back_after_the_cutover_gets_all_again(
      boolean hasTriggers, boolean isCopyUnfenced) {
    Map<String, String> expected;
    try (ShopNode next = following(hasTriggers)) {
      server.takeCopy();
      done(next.cutOver(Option.UNVERIFIED));
      if (!isCopyUnfenced) {
        server.takeCopy();
      }
      next.ledgers().add(ANNA, 8);
      next.ledgers().add(STATE, 9);
      next.afterRound();

      server.goBack();

      next.ledgers().add(BEN, 10);
      expected = Observed.on(next.ledgers(), IDS);
      assertThat(done(next.rollBack()).refused()).isEmpty();
    }
    assertThat(Observed.onDatabase(url, "", IDS)).isEqualTo(expected);
  }

  @Test
  void a_database_that_is_read_only_for_a_while_is_waited_out() {
    try (ShopNode next = following(/* hasTriggers= */ true)) {
      done(next.cutOver(Option.UNVERIFIED));
      setReadOnly("on");
      next.ledgers().add(STATE, 8);
      Waiting.until(
          "a round has failed",
          next::migration,
          now -> now.problem().isPresent() || !now.refused().isEmpty());
      AtomicInteger reports = new AtomicInteger();
      CompletionStage<AdminResult<Migration>> rollback =
          next.admin().rollBack(Set.of(), _ -> reports.incrementAndGet());
      Waiting.until(
          "the rollback has waited",
          () -> rollback.toCompletableFuture().isDone() || reports.get() > 30);

      setReadOnly("off");

      assertThat(done(rollback).refused()).isEmpty();
    }
    assertThat(Observed.onDatabase(url, "", IDS).get(STATE + " recovers")).contains("7 8 ");
  }

  private void setReadOnly(String value) {
    Shop.execute(url, "ALTER SYSTEM SET default_transaction_read_only = " + value);
    Shop.execute(url, "SELECT 1 FROM pg_reload_conf()");
    Waiting.until(
        "the setting",
        () ->
            Shop.execute(
                    url, "SELECT (current_setting('transaction_read_only') = '" + value + "')::int")
                == 1);
  }

  private void addStates(int count) {
    Shop.execute(
        url,
        "INSERT INTO durable_state SELECT n, 'STATE|' || n, 1, '1 ', 20, '', NULL, 1 FROM"
            + " generate_series(1, "
            + count
            + ") n");
  }

  @Test
  void an_idle_round_reads_fewer_than_ten_rows() {
    addStates(1_000);
    String rows = "SELECT SUM(seq_tup_read + COALESCE(idx_tup_fetch, 0)) FROM pg_stat_user_tables";
    try (ShopNode next = following(/* hasTriggers= */ true)) {
      server.restart(); // ends the sessions, which then report what they have read
      next.afterRound();
      server.restart();
      long before = Shop.execute(url, rows);
      Instant from = Instant.now();
      IntStream.range(0, 4).forEach(_ -> next.afterRound());
      server.restart();

      assertThat(Shop.execute(url, rows) - before)
          .isBetween(1L, 10 * Duration.between(from, Instant.now()).toSeconds());
    }
  }

  @Test
  void a_limit_on_statements_does_not_stop_the_copy() {
    addStates(1_000);
    Shop.execute(
        url,
        """
        CREATE ROLE app LOGIN; ALTER ROLE app SET statement_timeout = '2s'; GRANT ALL ON SCHEMA public TO app;
        ALTER TABLE durable_state ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
        CREATE POLICY slow ON durable_state USING ((SELECT true FROM pg_sleep(0.002 * (global_offset % 2) * 3)))
        """);
    Stream.of(
            "event_journal",
            "event_tag",
            "snapshot",
            "durable_state",
            "pekko_projection_offset_store")
        .forEach(table -> Shop.execute(url, "ALTER TABLE " + table + " OWNER TO app"));
    try (ShopNode next = ShopNode.onTroupe(url.replace("user=bank", "user=app"), data)) {
      assertThat(next.start().phase()).isEqualTo(Phase.FOLLOWING);
    }
  }
}
