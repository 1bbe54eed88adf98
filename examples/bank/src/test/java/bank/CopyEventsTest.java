package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.EventCopy.Copied;
import java.time.Duration;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.junit.jupiter.api.Test;

/** The bank as it was, on a database, and as it is now. */
class CopyEventsTest {
  private static final Config DATABASE =
      ConfigFactory.parseString(
          """
          pekko.actor.provider = local
          slick {
            profile = "slick.jdbc.H2Profile$"
            db { url = "jdbc:h2:mem:bank;DB_CLOSE_DELAY=-1", driver = org.h2.Driver, numThreads = 2 }
          }
          jdbc-journal.slick = ${slick}
          jdbc-read-journal.slick = ${slick}
          jdbc-snapshot-store.slick = ${slick}
          """);

  private static final Config BEFORE =
      ConfigFactory.parseString(
              """
              pekko.persistence.journal.plugin = jdbc-journal
              pekko.persistence.snapshot-store.plugin = jdbc-snapshot-store
              """)
          .withFallback(DATABASE);

  private static void change(ActorTestKit bank, String account, long... amounts) {
    TestProbe<StatusReply<Long>> probe = bank.createTestProbe();
    var actor = bank.spawn(BankAccount.create(account));
    for (long cents : amounts) {
      actor.tell(new BankAccount.Change(cents, probe.getRef()));
      probe.receiveMessage(Duration.ofSeconds(30)).getValue();
    }
    bank.stop(actor);
  }

  private static long balance(ActorTestKit bank, String account) {
    TestProbe<StatusReply<Long>> probe = bank.createTestProbe();
    bank.spawn(BankAccount.create(account)).tell(new BankAccount.GetBalance(probe.getRef()));
    return probe.receiveMessage().getValue();
  }

  private static Config with(Config config) {
    return config.withFallback(ConfigFactory.load()).resolve();
  }

  @Test
  void accounts_have_their_balances_after_the_move() {
    ActorTestKit before = ActorTestKit.create(with(BEFORE));
    ActorTestKit now = ActorTestKit.create(with(DATABASE));
    try {
      SchemaUtils.createIfNotExists(before.system()).toCompletableFuture().join();
      change(before, "anna", 100, -30);
      change(before, "berta", 5);

      Copied all = CopyEvents.run(now.system()).toCompletableFuture().join();
      change(before, "anna", 7);
      Copied changes = CopyEvents.runForChanges(now.system()).toCompletableFuture().join();

      assertEquals(new Copied(2, 3, new TreeMap<>()), all);
      assertEquals(new Copied(1, 1, new TreeMap<>()), changes);
      assertEquals(77, balance(now, "anna"));
      assertEquals(5, balance(now, "berta"));
    } finally {
      now.shutdownTestKit();
      before.shutdownTestKit();
    }
  }
}
