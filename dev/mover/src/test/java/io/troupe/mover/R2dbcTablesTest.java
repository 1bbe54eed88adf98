package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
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
        secure = ${pekko.persistence.r2dbc.connection-factory} { ssl { enabled = on, root-cert = "certs/root.pem" } }
        by-tls = ${pekko.persistence.r2dbc.journal} { use-connection-factory = pekko.persistence.r2dbc.secure }
        by-tls { dialect = postgres, schema = App }
      }
      """;

  /** The plugin's columns. No reader needs the true slice. */
  private static final String TABLES =
      """
      create schema app;
      set search_path = app;
      create table event_journal (entity_type text, persistence_id text, seq_nr bigint,
        db_timestamp timestamptz, event_ser_id int, event_ser_manifest text, event_payload bytea,
        deleted boolean, writer text, adapter_manifest text, tags text array,
        meta_ser_id int, meta_ser_manifest text, meta_payload bytea, slice int default 0,
        primary key (persistence_id, seq_nr));
      create table snapshot (entity_type text, persistence_id text primary key, seq_nr bigint,
        write_timestamp bigint, ser_id int, ser_manifest text, snapshot bytea,
        meta_ser_id int, meta_ser_manifest text, meta_payload bytea);
      create table durable_state (entity_type text, persistence_id text, revision bigint,
        db_timestamp timestamptz, state_ser_id int, state_ser_manifest text, state_payload jsonb,
        tags text array, primary key (persistence_id, revision));
      create table wishes (like durable_state)
      """;

  @AutoClose private static PostgresServer postgres;

  @AutoClose private static URLClassLoader withCertificate;

  private BothStores stores;
  private Path scratch;

  @BeforeAll
  static void startServer(@TempDir Path directory) throws IOException {
    postgres = new PostgresServer();
    Path jar = directory.resolve("application.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("certs/root.pem"));
      out.write(postgres.offerTls().getBytes(StandardCharsets.UTF_8));
    }
    withCertificate =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, R2dbcTablesTest.class.getClassLoader());
  }

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    scratch = directory.resolve("scratch");
    String more = "troupe.sharding.scratch-dir = \"" + scratch + "\"";
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(withCertificate);
    try {
      stores = new BothStores(Optional.of(postgres), directory, url -> settings(url) + more);
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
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
    assertEquals(1, stores.copyIn(R2DBC).events());
    add("carla", 1, last.minusSeconds(1), 5); // its transaction has begun earlier
    assertEquals(1, stores.copyIn(R2DBC).events());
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
  void the_root_certificate_may_be_a_resource_in_a_jar() throws SQLException {
    add("anna", 1, START, 1);

    assertEquals(
        1,
        stores.copyIn(CopySource.empty().withJournal("pekko.persistence.r2dbc.by-tls")).events());
    assertEquals(List.of(), List.of(scratch.toFile().list()));
  }

  /** Stores an offset as a projection of {@code pekko-projection-r2dbc} does. */
  private void handle(String name, long number, Instant time) throws SQLException {
    stores.execute(
        "insert into projection_timestamp_offset_store values ('totals', '0-1023', 'CENTS|%s', %s, '%s')"
            .formatted(name, number, time));
  }

  @Test
  void a_projection_that_was_stopped_before_it_found_a_late_event_has_not_caught_up()
      throws SQLException {
    stores.execute(
        """
        create table projection_timestamp_offset_store (projection_name text, projection_key text,
          persistence_id text, seq_nr bigint, timestamp_offset timestamptz, slice int default 0)
        """);
    Instant last = START.plusSeconds(600);
    add("forgotten", 1, START, 1);
    add("anna", 1, last.minusSeconds(2), 2);
    add("anna", 2, last, 3);
    handle("anna", 2, last);
    assertEquals(List.of(), stores.copyIn(R2DBC).warnings());
    assertEquals(List.of(), bySlices(Offset.timestamp(last)));

    add("berta", 1, last.minusSeconds(1), 4); // its transaction has committed late
    String warnings = stores.copyIn(R2DBC).warnings().toString();

    String why =
        assertThrows(CompletionException.class, () -> bySlices(Offset.timestamp(last)))
            .getMessage();
    assertTrue(why.contains("has late events"), why);
    assertTrue(warnings.contains("the projection \"totals\" has not handled"), warnings);
    assertEquals(List.of(), bySlices(Offset.timestamp(last.plusSeconds(1))));

    handle("berta", 1, last.minusSeconds(1));
    assertEquals(List.of(), stores.copyIn(R2DBC).warnings());
    assertEquals(List.of(), bySlices(Offset.timestamp(last)));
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
