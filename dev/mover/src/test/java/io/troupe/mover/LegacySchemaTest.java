package io.troupe.mover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.CopySource;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Copies from the legacy schema of the JDBC plugin, and through a DAO of the application. */
class LegacySchemaTest {
  @RegisterExtension private static final DatabaseServer SERVER = new DatabaseServer();

  static final String DAOS =
      """
      jdbc-journal.dao = org.apache.pekko.persistence.jdbc.journal.dao.legacy.ByteArrayJournalDao
      jdbc-snapshot-store.dao = org.apache.pekko.persistence.jdbc.snapshot.dao.legacy.ByteArraySnapshotDao
      jdbc-read-journal.dao = org.apache.pekko.persistence.jdbc.query.dao.legacy.ByteArrayReadJournalDao
      """;

  @Test
  void an_entity_whose_events_are_all_deleted_moves(@TempDir Path directory) {
    String own = "own = ${jdbc-journal} { dao = com.example.OwnDao }";
    try (BothStores stores =
        new BothStores(BothStores.newDatabase(SERVER.postgres()), directory, DAOS, url -> own)) {
      stores.database().add("PURGING|anna", 1, 2);
      stores.database().run("PURGING|anna", Action.SAVE_SNAPSHOT);
      stores.database().add("PURGING|berta", 3);
      CopySource legacy =
          CopySource.empty()
              .withJournal("jdbc-journal")
              .withSnapshotStore("jdbc-snapshot-store")
              .withTags(Ledgers.TAGS);

      stores.copyIn(legacy);

      assertEquals(new Ledger("1 2 ", 2, 2), stores.troupe().recover("PURGING|anna"));
      assertEquals(new Ledger("3 ", 1, 0), stores.troupe().recover("PURGING|berta"));
      String why =
          BothStores.refusal(stores.admin().copyFrom(legacy.withJournal("own"), step -> {}));
      assertTrue(why.contains("deleted all events") && why.contains("--ids"), why);
    }
  }
}
