package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.TimestampOffset;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Copies from tables that are filled by SQL, as the DAOs of {@code pekko-persistence-r2dbc} fill
 * them. The plugin itself does not run.
 */
@Tag("postgres")
class R2dbcTablesTest {
  private static final CopySource R2DBC =
      CopySource.empty()
          .withJournal("pekko.persistence.r2dbc.journal")
          .withSnapshotStore("pekko.persistence.r2dbc.snapshot")
          .withStateStore("pekko.persistence.r2dbc.state");
  private static final Instant START = Instant.parse("2020-01-01T00:00:00.000001Z");

  private static final String SETTINGS =
      """
      pekko.persistence.r2dbc {
        dialect = postgres
        schema = App
        connection-factory { host = "127.0.0.1", port = %1$s, database = %2$s, user = bank, password = "" }
        by-url.url = "r2dbc:postgresql://bank:a%%40b@127.0.0.1:%1$s/%2$s?schema=app"
        journal { class = %3$s.journal.R2dbcJournal, table = event_journal }
        snapshot { class = %3$s.snapshot.R2dbcSnapshotStore, table = snapshot }
        state { class = %3$s.state.R2dbcDurableStateStoreProvider, table = durable_state }
        state { dialect = postgres, use-connection-factory = pekko.persistence.r2dbc.by-url }
        state { payload-column-type = JSONB, custom-table.Wish = wishes }
      }
      """;

  /** The plugin's columns, but for the slice, which follows from the id. */
  private static final String TABLES =
      """
      create schema app;
      set search_path = app;
      create table event_journal (entity_type text, persistence_id text, seq_nr bigint,
        db_timestamp timestamptz, event_ser_id int, event_ser_manifest text, event_payload bytea,
        deleted boolean, writer text, adapter_manifest text, tags text array,
        meta_ser_id int, meta_ser_manifest text, meta_payload bytea, primary key (persistence_id, seq_nr));
      create table snapshot (entity_type text, persistence_id text primary key, seq_nr bigint,
        write_timestamp bigint, ser_id int, ser_manifest text, snapshot bytea,
        meta_ser_id int, meta_ser_manifest text, meta_payload bytea);
      create table durable_state (entity_type text, persistence_id text, revision bigint,
        db_timestamp timestamptz, state_ser_id int, state_ser_manifest text, state_payload jsonb,
        tags text array, primary key (persistence_id, revision));
      create table wishes (like durable_state)
      """;

  @AutoClose private static PostgresServer postgres;

  private BothStores stores;

  @BeforeAll
  static void startServer() throws IOException {
    postgres = new PostgresServer();
  }

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    stores = new BothStores(Optional.of(postgres), directory, R2dbcTablesTest::settings);
    stores.execute(TABLES);
  }

  private static String settings(String url) {
    URI place = URI.create(url.substring("jdbc:".length()));
    return SETTINGS.formatted(
        place.getPort(), place.getPath().substring(1), "org.apache.pekko.persistence.r2dbc");
  }

  @AfterEach
  void stop() {
    stores.close();
  }

  /** Pekko's serializer 18 writes a Long with its lowest byte first. */
  private void add(String name, long number, Instant time, long amount) throws SQLException {
    stores.execute(
        "insert into app.event_journal values ('CENTS', 'CENTS|%s', %s, '%s', 18, '', '\\x%016x', false, 'w', '', '{red,round}')"
            .formatted(name, number, time, Long.reverseBytes(amount)));
  }

  private List<Long> bySlices(Offset after) {
    var system = stores.troupe().system();
    return await(
        PersistenceQuery.get(system)
            .getReadJournalFor(CurrentEventsBySliceQuery.class, ReplicatedReadJournal.IDENTIFIER)
            .<Long>currentEventsBySlices("CENTS", 0, 1023, after)
            .map(it -> it.event())
            .runWith(Sink.seq(), system));
  }

  @Test
  void events_keep_tags_times_and_order_and_a_query_by_slices_goes_on() throws SQLException {
    add("anna", 1, START, 1);
    add("anna", 2, START.plusNanos(2_000), 3);
    add("berta", 1, START.plusNanos(1_000), 2);
    assertEquals(List.of(), stores.copyIn(R2DBC).warnings());
    for (String tag : List.of("red", "round")) {
      var events = stores.troupe().currentEvents(tag, Offset.noOffset());
      assertEquals(List.of(1L, 2L, 3L), events.stream().map(it -> it.event()).toList());
      assertEquals(START.toEpochMilli(), events.get(0).timestamp());
    }

    Instant last = Instant.now().truncatedTo(ChronoUnit.MICROS);
    add("anna", 3, last, 4);
    assertEquals(1, stores.copyIn(R2DBC.onlyChanges()).events());
    add("carla", 1, last.minusSeconds(1), 5); // its transaction has begun earlier
    assertEquals(1, stores.copyIn(R2DBC.onlyChanges()).events());
    assertEquals(4, stores.troupe().add("CENTS|anna", 6));

    TimestampOffset caughtUp = Offset.timestamp(last);
    assertEquals(List.of(6L), bySlices(caughtUp));
    assertEquals(
        List.of(6L), bySlices(await(stores.admin().offsetAfterCopy("CENTS", 0, 1023, caughtUp))));
    String why =
        assertThrows(CompletionException.class, () -> bySlices(Offset.timestamp(START)))
            .getMessage();
    assertTrue(why.contains("let it catch up"), why);
  }

  @Test
  void deletions_snapshots_and_states_move() throws Exception {
    stores.execute(
        """
        set search_path = app;
        insert into event_journal values ('PURGING', 'PURGING|a', 7, now(), 0, '', '', true, '', '');
        insert into snapshot values ('PURGING', 'PURGING|a', 7, 5, 20, '', '9 ');
        insert into durable_state values ('STATE', 'STATE|a', 3, now(), 20, '', '12', '{notes}'),
          ('STATE', 'STATE|deleted', 4, now(), 0, '', '{}', null), ('Wish', 'Wish|a', 1, now(), 20, '', '1', null);
        insert into wishes values ('Wish', 'Wish|a', 2, now(), 999, 'gone', '2')
        """);

    stores.copyIn(R2DBC);

    assertEquals(
        Map.of(
            "PURGING|a snapshot",
            "7 20//3920",
            "STATE|a state",
            "3 20//3132",
            "Wish|a state",
            "2 999/gone/32"),
        stores.bytesOfTroupe());
    assertEquals(8, stores.troupe().add("PURGING|a", 1));
    assertEquals(5, stores.troupe().add("STATE|deleted", 1));
  }
}
