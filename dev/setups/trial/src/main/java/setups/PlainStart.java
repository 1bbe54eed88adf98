package setups;

import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import wallets.Wallets;

/**
 * Starts the wallets and the read journal without Troupe's test kit, which checks the settings
 * before each start.
 */
public final class PlainStart {
  private PlainStart() {}

  public static void main(String[] args) {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "wallets");
    try {
      new Wallets(system);
      PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, "troupe.sharding.query");
    } finally {
      system.terminate();
    }
  }
}
