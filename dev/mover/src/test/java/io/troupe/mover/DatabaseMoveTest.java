package io.troupe.mover;

import static io.troupe.mover.BothStores.DATABASE;
import static io.troupe.mover.BothStores.done;
import static io.troupe.mover.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ShardingAdmin;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Histories that a copy between a database and Troupe can get wrong, one at a time. */
class DatabaseMoveTest {
  @RegisterExtension private static final DatabaseServer SERVER = new DatabaseServer();

  private BothStores stores;
  private LedgerNode database;
  private LedgerNode troupe;

  @BeforeEach
  void start(@TempDir Path directory) {
    stores = new BothStores(SERVER.postgres(), directory);
    database = stores.database();
    troupe = stores.troupe();
  }

  @AfterEach
  void stop() {
    stores.close();
  }

  private void assertOnBoth(Ledger expected, String id) {
    assertEquals(expected, database.recover(id), id + " on the database");
    assertEquals(expected, troupe.recover(id), id + " on Troupe");
  }

  private void assertAdaptedEventsSurvive(Runnable copy) {
    database.run(Kind.CENTS.id("anna"), Action.ADD_EUROS, 500);
    database.add(Kind.CENTS.id("anna"), 300);
    database.add(Kind.HALVES.id("anna"), 7);
    database.add(Kind.CLASSIC.id("anna"), 300);
    database.add(Kind.CLASSIC_HALVES.id("anna"), 7, 9);

    copy.run();

    assertOnBoth(new Ledger("500 300 ", 2, 0), Kind.CENTS.id("anna"));
    assertOnBoth(new Ledger("3 4 ", 1, 0), Kind.HALVES.id("anna"));
    assertOnBoth(new Ledger("300 ", 1, 0), Kind.CLASSIC.id("anna"));
    assertOnBoth(new Ledger("3 4 4 5 ", 2, 0), Kind.CLASSIC_HALVES.id("anna"));
  }

  @Test
  void events_keep_their_manifests_and_are_not_adapted_again() {
    assertAdaptedEventsSurvive(() -> stores.copyIn(DATABASE));
  }

  @Test
  void events_keep_their_manifests_through_a_read_journal_too() {
    JdbcReadJournal old =
        PersistenceQuery.get(troupe.system())
            .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier());
    assertAdaptedEventsSurvive(() ->
        assertEquals(
            Map.of(), await(EventCopy.run(troupe.system(), old, event -> Set.of())).refused()));
  }

  @Test
  void a_named_id_that_the_tables_lack_is_listed() {
    String anna = Kind.CENTS.id("anna");
    String nobody = Kind.CENTS.id("nobody");
    database.add(anna, 300);
    var named = DATABASE.withIds(List.of(anna, nobody, "anna"));

    var result = await(ShardingAdmin.get(troupe.system()).copyFrom(named, progress -> {}));
    assertEquals(
        Set.of(nobody, "anna"),
        ((AdminResult.Done<EventCopy.Copied>) result).value().refused().keySet());
  }

  @Test
  void an_empty_state_store_deletes_no_state() throws SQLException {
    String state = Kind.STATE.id("anna");
    database.add(state, 5);
    database.add(Kind.CENTS.id("anna"), 300);
    stores.copyIn(DATABASE);
    Ledger moved = troupe.recover(state);
    stores.emptyStatesOfDatabase();

    Copied copied = BothStores.done(stores.admin().copyFrom(DATABASE, progress -> {}));
    assertEquals(moved, troupe.recover(state));
    assertEquals(1, copied.warnings().size(), copied.toString());
  }

  @Test
  void entities_without_events_move_in_and_go_on_counting() {
    String purged = Kind.PURGING.id("anna");
    String state = Kind.STATE.id("anna");
    database.add(purged, 1, 2, 3);
    database.run(purged, Action.SAVE_SNAPSHOT);
    database.add(state, 4, 5);

    stores.copyIn(DATABASE);

    assertOnBoth(new Ledger("1 2 3 ", 3, 3), purged);
    assertOnBoth(new Ledger("4 5 ", 2, 0), state);
    assertEquals(4, troupe.add(purged, 6));
    assertEquals(3, troupe.add(state, 7));
  }

  @Test
  void a_retention_may_delete_past_the_end_of_the_last_copy() {
    String retained = Kind.RETAINED.id("anna");
    String purged = Kind.PURGING.id("anna");
    database.add(retained, 1, 2, 3);
    database.add(purged, 1);
    stores.copyIn(DATABASE);
    database.add(retained, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13);
    database.add(purged, 2, 3);
    database.run(purged, Action.SAVE_SNAPSHOT);

    stores.copyIn(DATABASE);

    assertOnBoth(new Ledger("1 2 3 4 5 6 7 8 9 10 11 12 13 ", 13, 0), retained);
    assertOnBoth(new Ledger("1 2 3 ", 3, 3), purged);
  }

  @Test
  void a_state_that_was_deleted_and_begun_anew_replaces_its_higher_revision() {
    String state = Kind.TAGGED_STATE.id("anna");
    database.add(state, 1, 2, 3);
    stores.copyIn(DATABASE);
    database.deleteState(state);
    database.add(state, 4);

    stores.copyIn(DATABASE);

    assertOnBoth(new Ledger("4 ", 1, 0), state);
  }

  @Test
  void an_entity_that_changes_between_the_scans_of_events_and_of_snapshots_arrives_whole() {
    String retained = Kind.RETAINED.id("anna");
    String purged = Kind.PURGING.id("anna");
    String growing = Kind.CENTS.id("anna");
    List.of(retained, purged, growing).forEach(id -> database.add(id, 1, 2));

    BothStores.whole(
        stores
            .admin()
            .copyFrom(
                DATABASE,
                progress -> {
                  if (progress.step().equals("reading snapshots")) {
                    database.add(retained, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16);
                    database.add(purged, 3);
                    database.run(purged, Action.SAVE_SNAPSHOT);
                    database.add(growing, 3);
                  }
                }));

    assertEquals(database.recover(retained), troupe.recover(retained));
    assertOnBoth(new Ledger("1 2 3 ", 3, 3), purged);
    stores.copyIn(DATABASE);
    assertOnBoth(new Ledger("1 2 3 ", 3, 0), growing);
  }

  @Test
  void a_copy_into_new_tables_gives_their_offsets_and_not_those_of_the_old_ones() {
    String purged = Kind.PURGING.id("anna");
    String kept = Kind.CENTS.id("anna");
    database.add(purged, 1, 3, 5);
    database.add(kept, 11);
    stores.copyIn(DATABASE);
    troupe.run(purged, Action.SAVE_SNAPSHOT);
    stores.renewTablesOfDatabase();

    stores.copyOut();

    Map<String, Offset> offsets = await(stores.admin().offsetsOfCopy("jdbc-journal"));
    assertEquals(Map.of("most", Offset.sequence(1)), offsets);

    database.add(kept, 13);
    Offset caughtUp = database.currentEvents("most", offsets.get("most")).get(0).offset();
    stores.copyIn(DATABASE);
    troupe.add(kept, 15);
    assertEquals(
        List.of(15L),
        troupe.currentEvents("most", caughtUp).stream().map(it -> it.event()).toList());
  }

  @Test
  void a_deleted_snapshot_is_deleted_in_the_database_too() {
    String id = Kind.CLASSIC.id("anna");
    for (long amount : new long[] {1, 2}) {
      troupe.add(id, amount);
      troupe.run(id, Action.SAVE_SNAPSHOT);
    }
    stores.copyOut();
    assertOnBoth(new Ledger("1 2 ", 2, 2), id);

    for (long left : new long[] {1, 0}) {
      troupe.run(id, Action.DELETE_SNAPSHOT);
      stores.copyOut();
      assertOnBoth(new Ledger("1 2 ", 2, left), id);
    }
  }

  @Test
  void an_entity_that_was_erased_after_a_copy_to_the_database_is_refused() {
    String id = Kind.CENTS.id("anna");
    troupe.add(id, 1);
    troupe.add(Kind.CENTS.id("berta"), 2);
    stores.copyOut();
    assertInstanceOf(
        AdminResult.Done.class, await(stores.admin().erase("CENTS", "anna", progress -> {})));

    assertEquals(Set.of(id), done(stores.copyOut(progress -> {})).refused().keySet());
  }

  @Test
  void an_id_that_is_too_long_for_the_database_is_refused_alone() {
    String longState = Kind.STATE.id("s".repeat(299));
    String longHistory = Kind.CENTS.id("e".repeat(299));
    troupe.add(Kind.CENTS.id("anna"), 1);
    troupe.add(longState, 2);
    troupe.add(longHistory, 3);
    troupe.add(Kind.STATE.id("berta"), 4);
    troupe.add(Kind.CENTS.id("anna"), 5);

    Copied copied = done(stores.copyOut(progress -> {}));

    assertEquals(Set.of(longState, longHistory), copied.refused().keySet());
    assertOnBoth(new Ledger("1 5 ", 2, 0), Kind.CENTS.id("anna"));
    assertOnBoth(new Ledger("4 ", 1, 0), Kind.STATE.id("berta"));
  }
}
