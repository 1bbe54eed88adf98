package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.mover.Ledgers.Action;
import io.troupe.sharding.Migration.Option;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A migration from the tables of R2DBC, and back. The plugins do not run: SQL writes and reads the
 * tables by their rules, also those of projections. {@link PluginsOfPekko2Test} runs the plugins.
 */
@Tag("full")
@Tag("postgres")
class R2dbcMigrationTest {
  private static final String SETTINGS =
      """
      troupe.sharding.switch.replaces = [r2dbc, -jdbc]
      pekko.projection.r2dbc.offset-store { offset-table = offsets, timestamp-offset-table = timestamps }
      pekko.persistence.r2dbc {
        dialect = postgres
        connection-factory { host = "127.0.0.1", port = %1$s, database = shop, user = bank, password = "" }
        journal { class = %2$s.journal.R2dbcJournal, table = event_journal }
        snapshot { class = %2$s.snapshot.R2dbcSnapshotStore, table = snapshot }
        state { class = %2$s.state.R2dbcDurableStateStoreProvider, table = durable_state, custom-table.TAGGED_STATE = notes }
      }
      """;

  static final String TABLES =
      """
      CREATE TABLE event_journal (slice int NOT NULL, entity_type text NOT NULL, persistence_id text, seq_nr bigint,
        db_timestamp timestamptz NOT NULL, event_ser_id int NOT NULL, event_ser_manifest text NOT NULL,
        event_payload bytea NOT NULL, deleted boolean NOT NULL DEFAULT false, writer text NOT NULL, adapter_manifest text, tags text array,
        meta_ser_id int, meta_ser_manifest text, meta_payload bytea, PRIMARY KEY (persistence_id, seq_nr));
      CREATE TABLE snapshot (slice int NOT NULL, entity_type text NOT NULL, persistence_id text PRIMARY KEY, seq_nr bigint NOT NULL,
        write_timestamp bigint NOT NULL, ser_id int NOT NULL, ser_manifest text NOT NULL, snapshot bytea NOT NULL,
        meta_ser_id int, meta_ser_manifest text, meta_payload bytea);
      CREATE TABLE durable_state (slice int NOT NULL, entity_type text NOT NULL, persistence_id text PRIMARY KEY,
        revision bigint NOT NULL, db_timestamp timestamptz NOT NULL, state_ser_id int NOT NULL, state_ser_manifest text,
        state_payload bytea NOT NULL, tags text array);
      CREATE TABLE notes (LIKE durable_state INCLUDING ALL);
      CREATE TABLE offsets (projection_name text, projection_key text, current_offset text NOT NULL, manifest text NOT NULL,
        mergeable boolean NOT NULL, last_updated bigint NOT NULL, PRIMARY KEY (projection_name, projection_key));
      CREATE TABLE timestamps (projection_name text, projection_key text NOT NULL, slice int, persistence_id text, seq_nr bigint,
        timestamp_offset timestamptz, timestamp_consumed timestamptz NOT NULL,
        PRIMARY KEY (slice, projection_name, timestamp_offset, persistence_id, seq_nr));
      """;

  /**
   * Handles what the offset store takes for new, up to two minutes before its offset, and counts
   * it.
   */
  private static final String PROJECT =
      """
      WITH o AS (SELECT * FROM timestamps WHERE projection_name = 'totals'),
      handled AS (INSERT INTO timestamps SELECT 'totals', 'all-0-1023', slice, persistence_id, seq_nr, db_timestamp, now()
        FROM event_journal e WHERE entity_type = 'CENTS' AND NOT deleted
          AND db_timestamp > COALESCE((SELECT MAX(timestamp_offset) FROM o) - interval '2 minutes', '-infinity')
          AND NOT EXISTS (SELECT 1 FROM o WHERE o.persistence_id = e.persistence_id AND o.seq_nr >= e.seq_nr) RETURNING 1)
      SELECT COUNT(*) FROM handled
      """;

  @AutoClose private final PostgresServer server = new PostgresServer();
  private final String url = server.create("shop");

  @TempDir Path data;

  R2dbcMigrationTest() throws IOException {
    Shop.execute(url, TABLES);
  }

  private ShopNode newNode() {
    int port = URI.create(url.substring("jdbc:".length())).getPort();
    return ShopNode.switched(
        url, data, SETTINGS.formatted(port, "org.apache.pekko.persistence.r2dbc"));
  }

  private void add(ShopNode node, String id, long number) {
    int slice = Persistence.get(node.system()).sliceForPersistenceId(id);
    Shop.execute(
        url,
        "INSERT INTO event_journal VALUES (%d, 'CENTS', '%s', %d, now(), 18, '', '\\x0100000000000000', false, 'w', 'v2', '{most}')"
            .formatted(slice, id, number));
  }

  /**
   * Starts a worker on Troupe, which takes its timestamps if it has any, and returns what it
   * handles.
   */
  private int projectOnTroupe(ShopNode node) {
    long micros =
        Shop.execute(
            url,
            "SELECT (EXTRACT(EPOCH FROM MAX(timestamp_offset)) * 1000000)::bigint FROM timestamps"
                + " WHERE projection_name = 'totals'");
    Offset offset =
        micros > 0
            ? Offset.timestamp(Instant.EPOCH.plus(micros, ChronoUnit.MICROS))
            : Offset.sequence(Shop.execute(url, "SELECT MAX(current_offset::bigint) FROM offsets"));
    var events =
        LedgerNode.await(
            PersistenceQuery.get(node.system())
                .getReadJournalFor(CurrentEventsBySliceQuery.class, "pekko.persistence.r2dbc.query")
                .currentEventsBySlices("CENTS", 0, 1023, offset)
                .runWith(Sink.seq(), node.system()));
    events.forEach(event ->
        Shop.execute(
            url,
            "INSERT INTO offsets VALUES ('totals', 'all-0-1023', '%1$d', 'SEQ', false, 0) ON CONFLICT (projection_name, projection_key) DO UPDATE SET current_offset = '%1$d'"
                .formatted(((Sequence) event.offset()).value())));
    return events.size();
  }

  @Test
  void a_projection_by_slices_handles_each_event_once_through_restarts_and_a_rollback() {
    try (ShopNode next = newNode()) {
      IntStream.range(0, 9).forEach(at -> add(next, "CENTS|" + at % 3, at / 3 + 1));
      assertThat(Shop.execute(url, PROJECT)).isEqualTo(9);
      next.start();
      add(next, "CENTS|0", 4);
      assertThat(refusal(next.cutOver(Option.UNVERIFIED))).contains("totals/all-0-1023");
      assertThat(Shop.execute(url, PROJECT)).isOne();
      done(next.cutOver(Option.UNVERIFIED));

      IntStream.range(0, 10).forEach(at -> next.ledgers().add("CENTS|" + at % 5, 1));
      assertThat(projectOnTroupe(next)).isEqualTo(10);
      assertThat(projectOnTroupe(next)).as("after a restart").isZero();
      assertThatThrownBy(() -> Shop.execute(url, PROJECT))
          .hasStackTraceContaining("stop this node");
      assertThat(done(next.rollBack()).warnings()).isEmpty();

      assertThat(Shop.execute(url, PROJECT)).as("after the rollback").isZero();
      add(next, "CENTS|new", 1);
      assertThat(Shop.execute(url, PROJECT)).isOne();
      assertThat(Shop.execute(url, "SELECT COUNT(*) FROM offsets")).isZero();
    }
  }

  @Test
  void events_snapshots_deletions_and_states_go_back_as_the_plugin_would_write_them() {
    try (ShopNode next = newNode()) {
      add(next, "CENTS|anna", 1);
      next.moveIn();
      LedgerNode ledgers = next.ledgers();
      for (int round = 0; round < 2; round++) {
        ledgers.add("PURGING|ben", 2, 4);
        ledgers.run("PURGING|ben", Action.SAVE_SNAPSHOT);
        ledgers.add("TAGGED_STATE|note", 5);
        ledgers.add("STATE|gone", 6);
        next.afterRound();
      }
      ledgers.deleteState("STATE|gone");
      ledgers.add("CENTS|anna", 8);
      assertThat(done(next.rollBack()).refused()).isEmpty();

      int slice = Persistence.get(next.system()).sliceForPersistenceId("CENTS|anna");
      assertThat(
              List.of(
                  "event_journal WHERE seq_nr = 2 AND entity_type = 'CENTS' AND tags @>"
                      + " '{most,even,early}' AND slice = "
                      + slice,
                  "event_journal WHERE persistence_id = 'PURGING|ben'",
                  "event_journal WHERE persistence_id = 'PURGING|ben' AND seq_nr = 4 AND deleted",
                  "snapshot WHERE seq_nr = 4 AND entity_type = 'PURGING'",
                  "notes WHERE revision = 2 AND state_payload = '5 5 ' AND tags = '{notes}'",
                  "durable_state WHERE revision = 3 AND state_ser_id = 0"))
          .allMatch(rows -> Shop.execute(url, "SELECT COUNT(*) FROM " + rows) == 1);
    }
  }
}
