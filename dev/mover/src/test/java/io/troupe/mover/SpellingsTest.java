package io.troupe.mover;

import static io.troupe.mover.BothStores.done;
import static io.troupe.mover.BothStores.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy;
import io.troupe.sharding.EventCopy.Copied;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies from and into databases that take different ids or tags for the same one. */
@Tag("mariadb")
class SpellingsTest {
  /** The plugin has no durable states on MariaDB. */
  private static final CopySource EVENTS =
      CopySource.empty().withJournal("jdbc-journal").withSnapshotStore("jdbc-snapshot-store");

  @AutoClose private static MariaDbServer server;

  @TempDir private Path directory;

  @BeforeAll
  static void startServer(@TempDir Path data) throws IOException {
    server = new MariaDbServer(data);
  }

  private BothStores onMariaDb(String settings) throws SQLException {
    return new BothStores(server.create(), directory, settings, url -> "");
  }

  private static Copied in(BothStores stores, CopySource source) {
    return done(stores.admin().copyFrom(source, step -> {}));
  }

  private static Copied out(BothStores stores, CopySource plugins) {
    return done(stores.admin().copyTo(plugins, false, step -> {}));
  }

  private static void assertRefuses(Copied copied, String... ids) {
    assertEquals(Set.of(ids), copied.refused().keySet(), copied.toString());
  }

  private static void assertSays(String words, Object text) {
    assertTrue(text.toString().contains(words), text.toString());
  }

  @Test
  void an_entity_with_two_spellings_is_refused_until_the_source_has_one() throws SQLException {
    try (BothStores stores = onMariaDb("")) {
      List<String> mixed = List.of("Anna", "anna", "bob", "bob ", "René", "Rene");
      mixed.forEach(name -> stores.database().add("CENTS|" + name, 2));
      stores.database().add("CLASSIC|Carl", 1);
      stores.database().run("CLASSIC|carl", Action.SAVE_SNAPSHOT);
      stores.database().add("CENTS|Dora", 1);

      Copied first = in(stores, EVENTS);

      assertRefuses(
          first,
          "CENTS|Anna",
          "CENTS|anna",
          "CENTS|bob",
          "CENTS|bob ",
          "CENTS|René",
          "CENTS|Rene",
          "CLASSIC|Carl",
          "CLASSIC|carl");
      assertEquals(1, first.events());
      assertSays(
          "takes \"CENTS|Anna\" and \"CENTS|anna\" for one", first.refused().get("CENTS|anna"));
      assertSays("ignores case and accents and trailing spaces in ids", first.warnings());

      for (String id : List.of("CENTS|anna", "CENTS|bob", "CENTS|René", "CLASSIC|carl")) {
        for (String table : List.of("event_journal", "snapshot")) {
          stores.execute(
              "update %s set persistence_id = '%2$s' where persistence_id = '%2$s'"
                  .formatted(table, id));
        }
      }
      assertEquals(7, stores.copyIn(EVENTS).events());
      assertEquals(new Ledger("2 2 ", 2, 0), stores.troupe().recover("CENTS|anna"));
      assertEquals(6, stores.troupe().currentEvents("even", Offset.noOffset()).size());
      assertRefuses(in(stores, EVENTS.withIds(List.of("CENTS|dora"))), "CENTS|dora");
    }
  }

  @Test
  void a_spelling_that_turns_up_after_a_copy_doubles_no_history_in_silence() throws SQLException {
    try (BothStores stores = onMariaDb("")) {
      stores.database().add("CENTS|Anna", 1);
      stores.database().add("PURGING|Berta", 2);
      stores.copyIn(EVENTS);

      stores.database().add("CENTS|anna", 3);
      Copied changes = in(stores, EVENTS);
      assertRefuses(changes, "CENTS|Anna", "CENTS|anna");
      assertEquals(0, changes.events());

      stores.execute(
          "update event_journal set persistence_id = 'CENTS|Anna' where persistence_id ="
              + " 'CENTS|anna'");
      assertEquals(1, stores.copyIn(EVENTS).events());

      // No row with the first spelling is left.
      stores.database().add("PURGING|berta", 4);
      stores.database().run("PURGING|berta", Action.SAVE_SNAPSHOT);
      for (int round = 0; round < 2; round++) {
        changes = in(stores, EVENTS);
        assertRefuses(changes, "PURGING|Berta");
        assertSays("stores it as \"PURGING|berta\"", changes.refused());
      }
      LedgerNode.await(stores.admin().erase("PURGING", "Berta", step -> {}));
      stores.copyIn(EVENTS);
      assertEquals("2 4 ", stores.troupe().recover("PURGING|berta").amounts());
    }
  }

  @Test
  void tags_and_types_with_two_spellings_are_refused() throws SQLException {
    try (BothStores stores = onMariaDb("")) {
      stores.database().add("CENTS|anna", 1);
      stores.database().add("CENTS|berta", 3);
      stores.execute(
          "update event_journal set persistence_id = 'cents|berta' where persistence_id ="
              + " 'CENTS|berta'");
      assertRefuses(
          in(stores, EVENTS.withTypes(List.of("CENTS")).withSplitTags(Ledgers.TAGS)),
          "cents|berta");
      stores.copyIn(EVENTS);

      stores.database().add("CENTS|anna", 5);
      stores.execute("update event_tag set tag = 'Most' where tag = 'most' and event_id = 3");

      assertSays("\"Most\" and \"most\"", refusal(stores.admin().copyFrom(EVENTS, step -> {})));
      stores.execute("update event_tag set tag = 'Most' where tag = 'most'");
      assertSays(
          "\"Most\" and \"most\"", refusal(stores.admin().copyTo(EVENTS, false, step -> {})));
    }
  }

  @Test
  void the_database_says_which_of_many_names_are_the_same() throws SQLException {
    try (BothStores stores = onMariaDb("")) {
      stores.execute(
          "alter table event_tag modify tag varchar(255) collate utf8mb4_uca1400_ai_ci; alter table"
              + " event_journal modify persistence_id varchar(255) collate utf8mb4_uca1400_ai_ci"
              + " not null; alter table snapshot modify persistence_id varchar(255) collate"
              + " latin1_swedish_ci not null");
      stores.database().add("CENTS|anna", 1, 3);
      stores.execute(
          "insert into event_tag select 1, concat('tag', seq) from seq_1_to_500;"
              + " insert into event_tag values (1, 'Łódź'), (2, 'Lodz')");

      assertSays("\"Lodz\" and \"Łódź\"", refusal(stores.admin().copyFrom(EVENTS, step -> {})));

      List.of("Łódź", "Lodz", "Ærø", "aero", "other")
          .forEach(name -> stores.troupe().add("CENTS|" + name, 1));
      Copied copied = out(stores, EVENTS);
      assertRefuses(copied, "CENTS|Łódź", "CENTS|Lodz", "CENTS|Ærø", "CENTS|aero");
      assertEquals(1, copied.events());
    }
  }

  @Test
  void ids_that_the_destination_takes_for_one_are_refused_before_either_is_written()
      throws SQLException {
    try (BothStores stores = onMariaDb("")) {
      stores.database().add("CENTS|Dora", 1);
      stores.troupe().add("CENTS|dora", 1, 2);
      stores.troupe().add("PURGING|Anna", 1);
      stores.troupe().add("PURGING|anna", 2, 3);
      stores.troupe().run("PURGING|anna", Action.SAVE_SNAPSHOT);
      List.of("bob", "bob ", "Maß", "mas", "mass")
          .forEach(name -> stores.troupe().add("CENTS|" + name, 1));

      Copied copied = out(stores, EVENTS);

      assertRefuses(
          copied,
          "CENTS|dora",
          "PURGING|Anna",
          "PURGING|anna",
          "CENTS|bob",
          "CENTS|bob ",
          "CENTS|Maß",
          "CENTS|mas");
      assertEquals(1, copied.events());
      assertEquals(new Ledger("", 0, 0), stores.database().recover("PURGING|anna"));
      assertEquals("1 ", stores.database().recover("CENTS|Dora").amounts());

      stores.execute(
          """
          alter table event_journal modify persistence_id varchar(255) collate utf8mb4_nopad_bin not null;
          alter table snapshot modify persistence_id varchar(255) collate utf8mb4_nopad_bin not null
          """);
      stores.copyOut(EVENTS);
      assertEquals("2 3 ", stores.database().recover("PURGING|anna").amounts());
      assertEquals("1 ", stores.database().recover("PURGING|Anna").amounts());
    }
  }

  @Test
  void the_legacy_schema_and_a_copy_through_queries_are_checked_too() throws SQLException {
    try (BothStores stores = onMariaDb(LegacySchemaTest.DAOS)) {
      stores.database().add("CENTS|Anna", 1);
      stores.database().add("CENTS|anna", 2);

      assertRefuses(in(stores, EVENTS.withTags(Ledgers.TAGS)), "CENTS|Anna", "CENTS|anna");

      var system = stores.troupe().system();
      JdbcReadJournal queries =
          PersistenceQuery.get(system)
              .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier());
      assertSays(
          "for one entity",
          LedgerNode.await(EventCopy.run(system, queries, event -> Set.of())).refused());
    }
  }

  /** On H2, whose tables a copy reads and writes itself, and which has durable states. */
  @Test
  void stored_bytes_and_durable_states_are_checked_too() throws SQLException {
    String url = BothStores.newDatabase(Optional.empty()) + ";IGNORECASE=TRUE";
    try (BothStores stores = new BothStores(url, directory, "", same -> "")) {
      List.of("Anna", "anna", "Anna").forEach(name -> stores.database().add("CENTS|" + name, 1));
      stores.database().add("STATE|Berta", 1);
      assertRefuses(in(stores, BothStores.DATABASE), "CENTS|Anna", "CENTS|anna");

      stores.database().deleteState("STATE|Berta");
      stores.database().add("STATE|berta", 2);
      CopySource states = CopySource.empty().withStateStore("jdbc-durable-state-store");
      assertRefuses(in(stores, states), "STATE|Berta");

      stores.troupe().add("STATE|Carl", 1);
      stores.troupe().add("STATE|carl", 1, 2);
      assertRefuses(out(stores, states), "STATE|Berta", "STATE|berta", "STATE|Carl", "STATE|carl");

      stores.database().add("TAGGED_STATE|a", 1);
      stores.database().add("TAGGED_STATE|b", 1);
      stores.execute(
          "update durable_state set tag = 'Notes' where persistence_id = 'TAGGED_STATE|a'");
      assertSays("\"Notes\" and \"notes\"", refusal(stores.admin().copyFrom(states, step -> {})));
    }
  }
}
