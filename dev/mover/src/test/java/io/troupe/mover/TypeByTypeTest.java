package io.troupe.mover;

import static io.troupe.mover.BothStores.DATABASE;
import static io.troupe.mover.BothStores.refusal;
import static io.troupe.mover.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.mover.Ledgers.Kind;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.ReplicatedSharding;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Moves one entity type at a time. */
class TypeByTypeTest {
  @RegisterExtension private static final DatabaseServer SERVER = new DatabaseServer();

  private BothStores stores;

  @BeforeEach
  void start(@TempDir Path directory) {
    stores = new BothStores(SERVER.postgres(), directory);
  }

  @AfterEach
  void stop() {
    stores.close();
  }

  private static CopySource only(String... types) {
    return DATABASE.withTypes(List.of(types));
  }

  private record Count(ActorRef<Long> replyTo) {}

  /** Counts its commands, on the database's journal or on the default one. */
  private static final class Counter extends EventSourcedBehavior<Count, Long, Long> {
    private final boolean isOnDatabase;

    Counter(String type, boolean isOnDatabase) {
      super(PersistenceId.of(type, "a"));
      this.isOnDatabase = isOnDatabase;
    }

    @Override
    public String journalPluginId() {
      return isOnDatabase ? "jdbc-journal" : "";
    }

    @Override
    public String snapshotPluginId() {
      return isOnDatabase ? "jdbc-snapshot-store" : "";
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Count, Long, Long> commandHandler() {
      return (state, count) -> Effect().persist(1L).thenReply(count.replyTo(), sum -> sum);
    }

    @Override
    public EventHandler<Long, Long> eventHandler() {
      return Long::sum;
    }
  }

  /** Starts the type on Troupe's node unless it runs, and counts once. */
  private long count(String type, boolean isOnDatabase) {
    var system = stores.troupe().system();
    EntityTypeKey<Count> key = EntityTypeKey.create(Count.class, type);
    ClusterSharding sharding =
        isOnDatabase ? ClusterSharding.get(system) : ReplicatedSharding.get(system);
    sharding.init(Entity.of(key, context -> new Counter(type, isOnDatabase)));
    return await(sharding.entityRefFor(key, "a").ask(Count::new, LedgerNode.TIMEOUT));
  }

  @Test
  void a_second_type_follows_the_first_while_one_application_runs_on_both_stores()
      throws SQLException {
    assertEquals(1, count("Order", true));
    stores.execute(
        """
        insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
          adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
        select 'Cart|a', 1, writer, write_timestamp, '', event_ser_id, '', event_payload from event_journal
        """);

    assertEquals(1, stores.copyIn(only("Cart")).events());
    assertEquals(List.of(2L, 2L), List.of(count("Cart", false), count("Order", true)));

    // How far the carts are copied says nothing of the orders.
    assertEquals(2, stores.copyIn(only("Order")).events());
    assertEquals(List.of(3L, 3L), List.of(count("Cart", false), count("Order", true)));
    assertEquals(List.of(), stores.copyIn(only("Order")).warnings());
    stores.restartTroupe();
    assertEquals(List.of(4L, 4L), List.of(count("Cart", false), count("Order", false)));

    assertEquals(3, stores.copyOut(only("Cart")).events());
    assertRefusedBothWays(only("Cart", "Oder"), "nothing of the type \"Oder\"");
  }

  private void assertRefusedBothWays(CopySource source, String words) {
    for (String why :
        List.of(
            refusal(stores.admin().copyFrom(source, progress -> {})),
            refusal(stores.admin().copyTo(source, false, progress -> {})))) {
      assertTrue(why.contains(words), why);
    }
  }

  @Test
  void a_tag_that_would_be_in_both_stores_is_refused_by_name_unless_it_is_split() {
    stores.database().add(Kind.CENTS.id("anna"), 11);
    stores.copyIn(only("CENTS"));
    stores.database().add(Kind.HALVES.id("anna"), 13);

    assertRefusedBothWays(only("CENTS"), "\"most\" (of \"CENTS\" and \"HALVES\")");

    // Only Troupe knows that the first type has the tag "even".
    stores.troupe().add(Kind.CENTS.id("anna"), 12);
    stores.database().add(Kind.HALVES.id("anna"), 14);
    String why =
        refusal(
            stores.admin().copyFrom(only("HALVES").withSplitTags(List.of("most")), progress -> {}));
    assertTrue(why.contains("\"even\"") && !why.contains("\"most\""), why);

    stores.copyIn(only("HALVES").withSplitTags(List.of("most", "even")));
    assertEquals(
        List.of(12L, 13L),
        stores.troupe().currentEvents("most", Offset.sequence(1)).stream()
            .map(it -> it.event())
            .toList());
  }
}
