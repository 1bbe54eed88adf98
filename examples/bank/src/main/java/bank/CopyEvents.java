package bank;

import io.troupe.sharding.EventCopy;
import io.troupe.sharding.EventCopy.Copied;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.PersistenceQuery;

/** Copies all accounts' events from the database that the bank has had. */
public final class CopyEvents {
  private CopyEvents() {}

  /** Can be repeated: then it copies what has come since. */
  public static CompletionStage<Copied> run(ActorSystem<?> system) {
    JdbcReadJournal database =
        PersistenceQuery.get(system)
            .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier());
    return EventCopy.run(system, database, BankAccount::tagsOf);
  }
}
