package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ShardingAdmin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void event_copy_needs_only_the_settings_of_the_read_journal() {
    Config url = ConfigFactory.parseString("slick.db.url = \"jdbc:h2:mem:read;DB_CLOSE_DELAY=-1\"");
    ActorTestKit before = ActorTestKit.create(with(url.withFallback(BEFORE)));
    ActorTestKit now =
        ActorTestKit.create(with(url.withFallback(DATABASE.withoutPath("jdbc-journal"))));
    try {
      SchemaUtils.createIfNotExists(before.system()).toCompletableFuture().join();
      change(before, "anna", 100, -30);
      JdbcReadJournal old =
          PersistenceQuery.get(now.system())
              .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier());

      EventCopy.run(now.system(), old, BankAccount::tagsOf).toCompletableFuture().join();

      assertEquals(70, balance(now, "anna"));
    } finally {
      now.shutdownTestKit();
      before.shutdownTestKit();
    }
  }

  @Test
  void accounts_and_their_tags_move_from_pekkos_leveldb_plugin(@TempDir Path directory) {
    Config files =
        ConfigFactory.parseString(
            "pekko.actor.provider = local, pekko.persistence.journal.leveldb.dir = \"%s\""
                .formatted(directory));
    String journal = "pekko.persistence.journal.leveldb";
    Config old = ConfigFactory.parseString("pekko.persistence.journal.plugin = " + journal);
    ActorTestKit before = ActorTestKit.create(with(old.withFallback(files)));
    try {
      change(before, "anna", 100, -30);
    } finally {
      before.shutdownTestKit(); // only one process can open these files
    }
    ActorTestKit now = ActorTestKit.create(with(files));
    try {
      ShardingAdmin admin = ShardingAdmin.get(now.system());
      CopySource source =
          CopySource.empty().withJournal(journal).withTags(List.of("deposit", "withdrawal"));

      AdminResult<Copied> result =
          admin.copyFrom(source, progress -> {}).toCompletableFuture().join();

      Copied copied = ((AdminResult.Done<Copied>) result).value();
      assertEquals(Map.of(), copied.refused());
      assertEquals(2, copied.events());
      assertEquals(70, balance(now, "anna"));
      assertEquals(
          Set.of("deposit", "withdrawal"),
          admin.offsetsOfCopy(journal).toCompletableFuture().join().keySet());
    } finally {
      now.shutdownTestKit();
    }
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
      Copied changes = CopyEvents.run(now.system()).toCompletableFuture().join();

      assertEquals(new Copied(2, 3, new TreeMap<>()), all);
      assertEquals(new Copied(2, 1, new TreeMap<>()), changes);
      assertEquals(77, balance(now, "anna"));
      assertEquals(5, balance(now, "berta"));
    } finally {
      now.shutdownTestKit();
      before.shutdownTestKit();
    }
  }
}
