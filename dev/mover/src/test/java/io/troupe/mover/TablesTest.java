package io.troupe.mover;

import static io.troupe.mover.BothStores.DATABASE;
import static io.troupe.mover.BothStores.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bank.CborSerializable;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.migration.tables.OrderedEventTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Copies that read and write the tables of the JDBC plugin. */
class TablesTest {
  @RegisterExtension private static final DatabaseServer SERVER = new DatabaseServer();

  private static final String ANNA = Kind.CLASSIC.id("anna");

  /** Tables with other names in another schema. The keys of the tags are those of newer plugins. */
  private static final String OTHER_NAMES =
      """
      named = ${jdbc-journal} { tables {
        event_journal { schemaName = Old, tableName = "My events", columnNames.eventPayload = Body }
        event_tag { schemaName = Old, tableName = labels, legacy-tag-key = %s }
        event_tag.columnNames { persistenceId = who, sequenceNumber = nr, tag = label }
      } }
      """;

  @TempDir private Path directory;

  public record Note(String text) implements CborSerializable {}

  private static void insert(
      Connection connection,
      String id,
      long number,
      int serializer,
      String manifest,
      byte[] payload)
      throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            "insert into event_journal (persistence_id, sequence_number, event_ser_id,"
                + " event_ser_manifest, event_payload, write_timestamp, writer, adapter_manifest)"
                + " values (?, ?, ?, ?, ?, ?, 'w', '')")) {
      int column = 1;
      for (Object value :
          List.of(id, number, serializer, manifest, payload, System.currentTimeMillis())) {
        insert.setObject(column++, value);
      }
      insert.executeUpdate();
    }
  }

  private static void assertBytesSurviveBothWays(BothStores stores) throws Exception {
    Map<String, String> stored = stores.bytesOfDatabase();

    assertEquals(List.of(), stores.copyIn(DATABASE).warnings());
    assertEquals(stored, stores.bytesOfTroupe());

    stores.renewTablesOfDatabase();
    assertEquals(List.of(), stores.copyOut().warnings());
    assertEquals(stored, stores.bytesOfDatabase());
  }

  /** A node that stops interrupts its jobs, and these then close their connections. */
  @Test
  void an_interrupted_job_closes_its_pool_without_a_warning_and_stays_interrupted() {
    try (BothStores stores = new BothStores(SERVER.postgres(), directory)) {
      Tables tables = new Tables(stores.troupe().system().classicSystem(), DATABASE);
      assertEquals(0, tables.all(OrderedEventTable.class).getFirst().lastOrdering());

      Logger pool = (Logger) LoggerFactory.getLogger("com.zaxxer.hikari");
      ListAppender<ILoggingEvent> warnings = new ListAppender<>();
      warnings.start();
      pool.addAppender(warnings);
      boolean isStillInterrupted;
      try {
        Thread.currentThread().interrupt();
        tables.close();
      } finally {
        isStillInterrupted = Thread.interrupted();
        pool.detachAppender(warnings);
      }

      warnings.list.removeIf(event -> !event.getLevel().isGreaterOrEqual(Level.WARN));
      assertEquals(List.of(), warnings.list);
      assertTrue(isStillInterrupted);
    }
  }

  @Test
  void a_field_that_the_class_has_lost_moves_in_and_back() throws Exception {
    try (BothStores stores = new BothStores(SERVER.postgres(), directory);
        Connection connection = stores.connect()) {
      byte[] json = "{\"text\":\"tea\",\"coupon\":\"X1\"}".getBytes(StandardCharsets.UTF_8);
      insert(connection, "Note|a", 1, 31, Note.class.getName(), json);

      assertBytesSurviveBothWays(stores);
    }
  }

  @Test
  void a_repeated_copy_destroys_nothing_that_one_side_alone_has() throws Exception {
    try (BothStores stores = new BothStores(SERVER.postgres(), directory);
        Connection connection = stores.connect()) {
      byte[] json = "{\"text\":\"tea\"}".getBytes(StandardCharsets.UTF_8);
      for (long number = 2; number <= 3; number++) {
        insert(connection, "Note|a", number, 31, Note.class.getName(), json);
      }
      stores.execute(
          """
          insert into snapshot select persistence_id, 2, 5, 31, event_ser_manifest, event_payload,
            null, null, null from event_journal where sequence_number = 2;
          insert into durable_state (persistence_id, revision, state_payload, state_serial_id, state_timestamp)
            values ('Moved|a', 1, 'x', 20, 5), ('Other|a', 1, 'x', 20, 5)
          """);
      stores.copyIn(
          CopySource.empty()
              .withStateStore("jdbc-durable-state-store")
              .withTypes(List.of("Moved")));
      stores.copyIn(DATABASE);
      Map<String, String> moved = stores.bytesOfTroupe();
      CopySource notes = DATABASE.withTypes(List.of("Note"));
      assertWarns("\"note|b\"", stores.copyIn(notes.withIds(List.of("note|b"))));

      // Both sides are then as a copy of objects leaves them.
      stores.execute(
          """
          update snapshot set snapshot_payload = '{"text":"tea","coupon":1}';
          update event_journal set event_payload = '{"text":"tea","coupon":1}' where sequence_number = 2
          """);
      assertEquals(0, stores.copyOut(notes).snapshots());
      assertWarns(
          "such as \"Note|a\"", stores.copyIn(CopySource.empty().withJournal("jdbc-journal")));

      stores.execute(
          "delete from snapshot; delete from durable_state where persistence_id = 'Moved|a'");
      Copied cleaned = BothStores.done(stores.admin().copyFrom(DATABASE, progress -> {}));
      assertWarns("\"Moved\"", cleaned);
      assertEquals(Set.of("Note|a"), cleaned.refused().keySet());
      stores.emptyStatesOfDatabase();
      BothStores.done(
          stores.admin().copyFrom(DATABASE.withIds(List.of("Other|a")), progress -> {}));
      assertEquals(moved, stores.bytesOfTroupe());
    }
  }

  private static void assertWarns(String words, Copied copied) {
    assertTrue(copied.warnings().toString().contains(words), copied.toString());
  }

  @Test
  void objects_that_no_class_can_hold_move_in_and_back() throws Exception {
    try (BothStores stores = new BothStores(SERVER.postgres(), directory);
        Connection connection = stores.connect()) {
      stores.database().add(ANNA, 1);
      stores.database().run(ANNA, Action.ADD_RETIRED);
      stores.database().add(ANNA, 2, 3);
      byte[] large = new byte[20_000];
      new Random(1).nextBytes(large);
      insert(connection, "Gone|large", 1, 999, "gone.Event", large);
      insert(connection, "Gone|empty", 1, -5, "", new byte[0]);
      stores.execute(
          """
          update event_journal set deleted = true where sequence_number = 3;
          update event_journal set meta_ser_id = 998, meta_ser_manifest = 'm', meta_payload = event_payload
            where writer = 'w';
          insert into snapshot select persistence_id, 1, 5, 997, 'gone.State', event_payload, 996, '',
            event_payload from event_journal where writer = 'w';
          insert into durable_state (persistence_id, revision, state_payload, state_serial_id, state_timestamp)
            select persistence_id || '-state', 9, event_payload, 995, 5 from event_journal where writer = 'w'
          """);

      assertBytesSurviveBothWays(stores);

      assertEquals(new Ledger("1 3 ", 4, 0), stores.troupe().recover(ANNA));
      assertEquals(new Ledger("1 3 ", 4, 0), stores.database().recover(ANNA));

      stores.execute(
          "update snapshot set snapshot_ser_id = 1997; update durable_state set state_serial_id ="
              + " 1995");
      stores.copyIn(DATABASE);
      assertEquals(stores.bytesOfDatabase(), stores.bytesOfTroupe());
    }
  }

  @Test
  void an_event_that_commits_after_a_later_one_comes_with_the_next_copy() throws Exception {
    try (BothStores stores = new BothStores(SERVER.postgres(), directory);
        Connection slow = stores.connect()) {
      stores.database().add(ANNA, 1);
      slow.setAutoCommit(false);
      insert(slow, "Note|slow", 1, 4, "", new byte[] {1});
      stores.database().add(ANNA, 2);
      assertEquals(2, stores.copyIn(DATABASE).events());
      assertEquals(0, stores.copyIn(DATABASE).events());

      slow.commit();

      assertEquals(1, stores.copyIn(DATABASE).events());
      assertEquals(stores.bytesOfDatabase(), stores.bytesOfTroupe());
    }
  }

  @ParameterizedTest
  @CsvSource({"true, event_id", "true, 'who, nr'", "false, 'who, nr'"})
  void the_settings_name_the_tables_and_the_key_of_the_tags(boolean isLegacy, String key)
      throws Exception {
    try (BothStores stores =
        new BothStores(SERVER.postgres(), directory, url -> OTHER_NAMES.formatted(isLegacy))) {
      stores.execute(
          """
          create schema "Old";
          create table "Old"."My events" as select * from event_journal;
          alter table "Old"."My events" drop column ordering;
          alter table "Old"."My events" add column ordering bigint generated by default as identity;
          alter table "Old"."My events" rename column event_payload to "Body";
          create table "Old".labels (event_id bigint %s, who varchar not null, nr bigint not null,
            label varchar, primary key (%s, label))
          """
              .formatted(isLegacy ? "not null" : "", key));
      CopySource named = CopySource.empty().withJournal("named");
      stores.troupe().add(ANNA, 2, 21, 11);

      stores.copyOut(named);
      stores.execute(
          """
          update "Old"."My events" set persistence_id = 'CLASSIC|berta';
          update "Old".labels set who = 'CLASSIC|berta'
          """);

      assertEquals(3, stores.copyIn(named).events());
      assertEquals("2 21 11 ", stores.troupe().recover("CLASSIC|berta").amounts());
      Map.of("most", List.of(1L, 3L), "even", List.of(1L))
          .forEach((tag, numbers) ->
              assertEquals(
                  numbers,
                  stores.troupe().currentEvents(tag, Offset.noOffset()).stream()
                      .filter(it -> !it.persistenceId().equals(ANNA))
                      .map(it -> it.sequenceNr())
                      .toList()));
    }
  }

  /** A journal whose tables a copy does not take at their word. */
  public static final class OwnJournal extends JdbcAsyncWriteJournal {
    public OwnJournal(Config config) {
      super(config);
    }
  }

  @Test
  void a_copy_through_the_plugin_says_that_it_has_serialized_again() throws Exception {
    String own = "jdbc-journal.class = \"" + OwnJournal.class.getName() + "\"";
    try (BothStores stores = new BothStores(SERVER.postgres(), directory, url -> own)) {
      String retained = Kind.RETAINED.id("anna");
      stores.database().add(retained, 1, 2);

      Copied in =
          BothStores.whole(
              stores
                  .admin()
                  .copyFrom(
                      DATABASE,
                      progress -> {
                        if (progress
                            .step()
                            .equals("reading ids")) { // after the listing, and past a deletion
                          stores
                              .database()
                              .add(retained, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16);
                        }
                      }));
      assertEquals(stores.database().recover(retained), stores.troupe().recover(retained));
      stores.troupe().add(ANNA, 1);
      Copied out =
          stores.copyOut(DATABASE.withTypes(List.of("CLASSIC")).withSplitTags(Ledgers.TAGS));

      assertEquals("1 ", stores.database().recover(ANNA).amounts());
      for (Copied copied : List.of(in, out)) {
        assertEquals(1, copied.warnings().size(), copied.toString());
        assertTrue(copied.warnings().get(0).startsWith("events were serialized again"));
      }
    }
  }

  @Test
  @Tag("postgres")
  void a_copy_names_a_restart_of_the_database_and_the_next_one_goes_on() throws Exception {
    try (PostgresServer postgres = new PostgresServer();
        BothStores stores = new BothStores(Optional.of(postgres), directory)) {
      stores.execute(
          """
          insert into event_journal (persistence_id, sequence_number, writer, event_ser_id,
            event_ser_manifest, event_payload) select 'Note|a', generate_series(1, 3000), '', 20, '', 'x'
          """);

      String why =
          refusal(
              stores
                  .admin()
                  .copyFrom(
                      DATABASE,
                      progress -> {
                        if (progress.step().equals("reading events") && progress.done() == 500) {
                          postgres.restart();
                        }
                      }));

      assertTrue(why.startsWith("cannot copy: the database of jdbc-journal has failed: "), why);
      assertEquals(3000, stores.copyIn(DATABASE).events());
    }
  }
}
