package io.troupe.persistence.store;

import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BiConsumer;
import scala.concurrent.Await;
import scala.concurrent.duration.Duration;

/** Changes a closed journal's entries behind its back, as a bug or a bad disk would. */
public final class Tampering {
  private Tampering() {}

  /** Deletes an event of the first persistence id. */
  public static void deleteEvent(Path journal, long sequenceNr) throws IOException {
    with(journal, (database, puts) -> puts.delete(Keys.event(1, sequenceNr)));
  }

  /** Alters the last byte of a durable state. */
  public static void alterState(Path journal, String persistenceId) throws IOException {
    byte[] key = Keys.state(persistenceId);
    with(
        journal,
        (database, puts) -> {
          byte[] value = Objects.requireNonNull(database.get(key));
          value[value.length - 1] ^= 1;
          puts.put(key, value);
        });
  }

  /** Deletes a durable state and its revision. */
  public static void deleteState(Path journal, String persistenceId) throws IOException {
    with(journal, (database, puts) -> puts.delete(Keys.state(persistenceId)));
  }

  /** Makes a change that reads what is there, and puts what shall be there instead. */
  static void with(Path journal, BiConsumer<Database, Puts> change) throws IOException {
    try (StoreDirectory store = StoreDirectory.open(JournalSettings.of(journal))) {
      Puts puts = new Puts();
      change.accept(store.database(), puts);
      GroupCommit commits = store.newGroupCommit();
      commits.start();
      try {
        Await.result(commits.append(puts), Duration.Inf());
      } catch (Exception e) {
        throw new AssertionError(e);
      } finally {
        commits.close();
      }
    }
  }
}
