package io.troupe.mover;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import bank.BankAccount;
import bank.CopyEvents;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bank leaves its database for Troupe, and returns: to that one, and to an empty one. */
class ThereAndBackTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<String> TAGS = List.of("deposit", "withdrawal");

  /** Data of kinds that accounts do not have. */
  private static final String OTHERS =
      """
      {"format":"troupe-export","version":1}
      {"kind":"history","id":"Note|none","deletedTo":9,"highest":9}
      {"kind":"history","id":"Note|some","deletedTo":4,"highest":6}
      {"kind":"event","id":"Note|some","sequenceNr":6,"timestamp":1,"payload":TEXT}
      {"kind":"snapshot","id":"Note|some","sequenceNr":4,"timestamp":1,"payload":TEXT}
      {"kind":"state","id":"Note|state","revision":3,"timestamp":1,"tag":"notes","payload":TEXT}
      {"kind":"end","histories":2,"events":1,"snapshots":1,"states":1,"remembered":0}
      """
          .replace("TEXT", "{\"serializer\":20,\"text\":\"note\"}");

  private final List<ActorTestKit> systems = new ArrayList<>();

  /** Null on H2. */
  private PostgresServer postgres;

  @AfterEach
  void stop() {
    systems.forEach(kit -> ActorTestKit.shutdown(kit.system(), TIMEOUT));
    if (postgres != null) {
      postgres.close();
    }
  }

  /** Returns the settings of an empty database. */
  private String database(String name) {
    boolean isH2 = postgres == null;
    return ("{ profile = \"slick.jdbc.%sProfile$\", db { url = \"%s\", driver = %s,"
            + " numThreads = 2, minConnections = 2, maxConnections = 2 } }")
        .formatted(
            isH2 ? "H2" : "Postgres",
            isH2
                ? "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;DATABASE_TO_UPPER=false"
                : postgres.create(name),
            isH2 ? "org.h2.Driver" : "org.postgresql.Driver");
  }

  private ActorTestKit start(String database, String more) {
    String config =
        """
        pekko.actor.provider = local
        jdbc-journal.slick %1$s
        jdbc-read-journal.slick %1$s
        jdbc-snapshot-store.slick %1$s
        jdbc-durable-state-store.slick %1$s
        """
            .formatted(database);
    systems.add(
        ActorTestKit.create(
            ConfigFactory.parseString(config + more).withFallback(ConfigFactory.load()).resolve()));
    return systems.get(systems.size() - 1);
  }

  private ActorTestKit onDatabase(String database) {
    ActorTestKit bank =
        start(
            database,
            "pekko.persistence { journal.plugin = jdbc-journal, "
                + "snapshot-store.plugin = jdbc-snapshot-store }");
    await(SchemaUtils.createIfNotExists(bank.system()));
    return bank;
  }

  private static <T> T await(CompletionStage<T> stage) {
    return assertDoesNotThrow(
        () -> stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
  }

  /** Returns the new balance. */
  private static long change(ActorTestKit bank, String account, long cents) {
    TestProbe<StatusReply<Long>> probe = bank.createTestProbe();
    var actor = bank.spawn(BankAccount.create(account));
    actor.tell(new BankAccount.Change(cents, probe.getRef()));
    long balance = probe.receiveMessage(TIMEOUT).getValue();
    bank.stop(actor, TIMEOUT);
    return balance;
  }

  /** Returns the events of one tag after those of the other. Each event has one. */
  private static List<String> events(ActorTestKit bank, String readJournal) {
    CurrentEventsByTagQuery query =
        PersistenceQuery.get(bank.system())
            .getReadJournalFor(CurrentEventsByTagQuery.class, readJournal);
    List<String> events = new ArrayList<>();
    for (String tag : TAGS) {
      events.addAll(
          await(
              query
                  .currentEventsByTag(tag, Offset.noOffset())
                  .map(it -> tag + " " + it.persistenceId() + " " + it.sequenceNr() + it.event())
                  .runWith(Sink.seq(), bank.system())));
    }
    return events;
  }

  /**
   * @param plugins what the ids of the journal and the snapshot store begin with
   */
  private static AdminResult<Copied> copy(ActorTestKit troupe, String plugins) {
    return await(
        ShardingAdmin.get(troupe.system())
            .copyTo(
                Optional.of(plugins + "-journal"),
                Optional.of(plugins + "-snapshot-store"),
                Optional.of("jdbc-durable-state-store"),
                progress -> {}));
  }

  private static AdminResult<Copied> copied(long ids, long events, long snapshots, long states) {
    return new AdminResult.Done<>(
        new Copied(ids, events, snapshots, states, new TreeMap<>(), 0, 0, 0, List.of()));
  }

  @Test
  void events_tags_and_balances_are_the_same_on_each_side(@TempDir Path files) throws IOException {
    moveThereAndBack(files);
  }

  @Test
  @Tag("postgres")
  void they_are_the_same_on_postgresql_too(@TempDir Path files) throws IOException {
    postgres = new PostgresServer();
    moveThereAndBack(files);
  }

  private void moveThereAndBack(Path files) throws IOException {
    String old = database("former");
    String empty = database("fresh");
    ActorTestKit onOld = onDatabase(old);
    ActorTestKit onEmpty = onDatabase(empty);
    for (long cents : new long[] {100, -30, 7}) {
      change(onOld, "anna", cents);
      change(onOld, "berta", 2 * cents);
    }

    ActorTestKit troupe =
        start(
            old,
            """
            troupe.sharding.shards = 3
            fresh-journal = ${jdbc-journal} { slick %1$s }
            fresh-snapshot-store = ${jdbc-snapshot-store} { slick %1$s }
            """
                .formatted(empty));
    assertEquals(new Copied(2, 6, new TreeMap<>()), await(CopyEvents.run(troupe.system())));
    assertEquals(
        Set.copyOf(events(onOld, JdbcReadJournal.Identifier())),
        Set.copyOf(events(troupe, ReplicatedReadJournal.IDENTIFIER)));
    assertEquals(70, change(troupe, "anna", -7));
    assertEquals(5, change(troupe, "carla", 5));
    assertEquals(160, change(troupe, "berta", 6));
    Path others = Files.writeString(files.resolve("others.jsonl"), OTHERS);
    assertInstanceOf(
        AdminResult.Done.class,
        await(ShardingAdmin.get(troupe.system()).importFrom(others, progress -> {})));

    assertEquals(copied(5, 4, 1, 1), copy(troupe, "jdbc"));
    assertEquals(copied(5, 0, 0, 0), copy(troupe, "jdbc"));
    assertEquals(copied(5, 10, 1, 0), copy(troupe, "fresh"));

    List<String> events = events(troupe, ReplicatedReadJournal.IDENTIFIER);
    assertEquals(9, events.size());
    assertEquals(events, events(onEmpty, JdbcReadJournal.Identifier()));
    assertEquals(Set.copyOf(events), Set.copyOf(events(onOld, JdbcReadJournal.Identifier())));
    for (ActorTestKit bank : List.of(onOld, onEmpty)) {
      assertEquals(71, change(bank, "anna", 1));
      assertEquals(161, change(bank, "berta", 1));
      assertEquals(6, change(bank, "carla", 1));
    }
  }
}
