package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.backup.cut.Cuts;
import io.troupe.sharding.internal.proto.cut.ShardSummary;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.persistence.jdbc.snapshot.JdbcSnapshotStore;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database follows the store after a cutover, through failures, mends and load. */
@Tag("full")
class FollowingDatabaseTest {

  @RegisterExtension static final DatabaseServer SERVER = new DatabaseServer();

  private final String url = BothStores.newDatabase(SERVER.postgres());
  @TempDir Path data;

  private ShopNode cutOver() {
    return ShopNode.onTroupe(url, data).moveIn();
  }

  private ShopNode cutOverWithOneCart() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
    }
    return cutOver();
  }

  private void rename(String table, String to) {
    Shop.execute(url, "ALTER TABLE \"%s\" RENAME TO \"%s\"".formatted(table, to));
  }

  @Test
  void rounds_wait_for_no_turn_and_commit_many_events_at_once_in_their_order() {
    try (ShopNode next = cutOverWithOneCart()) {
      Pace pace = ReplicaHost.get(next.system()).pace();
      long turns = pace.begun(BackgroundWork.COPIES) + pace.begun(BackgroundWork.BACKUPS);
      rename("event_journal", "away");
      IntStream.range(0, 600).forEach(payment -> next.pay("c" + payment % 200, 1));
      List<String> inOrder =
          next.ledgers().currentEvents(Shop.TAG, Offset.noOffset()).stream()
              .map(FollowingDatabaseTest::nameOf)
              .toList();
      rename("away", "event_journal");

      assertThat(next.afterRound().refused()).isEmpty();
      assertThat(pace.begun(BackgroundWork.COPIES) + pace.begun(BackgroundWork.BACKUPS))
          .isEqualTo(turns);
      if (SERVER.postgres().isPresent()) {
        assertThat(Shop.execute(url, "SELECT COUNT(DISTINCT xmin::text) FROM event_journal"))
            .isEqualTo(3);
      }
      try (ShopNode old = ShopNode.onDatabase(url)) {
        assertThat(old.ledgers().liveEvents(Shop.TAG, Offset.noOffset(), 601))
            .map(FollowingDatabaseTest::nameOf)
            .isEqualTo(inOrder);
      }
    }
  }

  /** A copy writes no table of a plugin with another class, and gives it objects. */
  public static final class OwnSnapshotStore extends JdbcSnapshotStore {
    public OwnSnapshotStore(Config config) {
      super(config);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {JdbcSnapshotStore.class, OwnSnapshotStore.class})
  void snapshots_that_the_retention_deletes_do_not_pile_up_in_the_database(Class<?> plugin) {
    String settings = ShopNode.KEY + "jdbc-snapshot-store.class = \"" + plugin.getName() + "\"";
    try (ShopNode old = ShopNode.onDatabase(url)) {
      IntStream.range(0, 11).forEach(payment -> old.pay("anna", 1));
      Waiting.until("two snapshots", this::snapshotNumbers, List.of(5L, 10L)::equals);
    }
    try (ShopNode next = ShopNode.switched(url, data, settings)) {
      Shop.startCarts(next.system());
      next.start();
      done(next.cutOver(Option.UNVERIFIED));
      for (int snapshots = 0; snapshots < 5; snapshots++) {
        IntStream.range(0, 5).forEach(payment -> next.pay("anna", 1));
        next.afterRound();
      }

      Waiting.until(
          "the database has its own snapshots, and the store's",
          this::snapshotNumbers,
          List.of(5L, 10L, 30L, 35L)::equals);
    }
  }

  private List<Long> snapshotNumbers() {
    String query = "SELECT COUNT(*) FROM \"snapshot\" WHERE \"sequence_number\" = ";
    return LongStream.iterate(5, number -> number <= 35, number -> number + 5)
        .filter(number -> Shop.execute(url, query + number) > 0)
        .boxed()
        .toList();
  }

  @Test
  void rounds_use_up_no_base_of_a_backup() {
    try (ShopNode next = cutOverWithOneCart()) {
      next.pay("anna", 1);
      next.afterRound();
      try (Cut cut =
          LedgerNode.await(BackupModule.backupsOf(next.system()).cuts().thenCompose(Cuts::take))) {
        ShardSummary shard = LedgerNode.await(cut.summary(0, Optional.empty()));
        assertThat(shard.getRounds()).isGreaterThan(1).isEqualTo(shard.getGeneration());
      }
    }
  }

  private static String nameOf(EventEnvelope event) {
    return event.persistenceId() + ":" + event.sequenceNr();
  }

  @Test
  void an_event_that_the_table_does_not_take_holds_up_no_other_id() {
    try (ShopNode next = cutOverWithOneCart()) {
      Shop.execute(
          url, "ALTER TABLE \"event_journal\" ADD CHECK (\"persistence_id\" <> 'Cart|odd')");
      rename("event_journal", "away");
      Stream.of("anna", "odd", "ben", "odd", "anna").forEach(cart -> next.pay(cart, 1));
      rename("away", "event_journal");

      assertThat(next.afterRound().refused()).containsOnlyKeys("Cart|odd");
      assertThat(Shop.execute(url, "SELECT COUNT(*) FROM \"event_tag\"")).isEqualTo(4);
    }
  }

  @Test
  void a_rollback_does_not_wait_for_a_verification() {
    CompletableFuture<Boolean> isComparing = new CompletableFuture<>();
    CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
    cutOverWithOneCart().close();
    try (ShopNode next = ShopNode.switched(url, data, ShopNode.KEY)) {
      ClusterSharding.get(next.system())
          .init(
              Entity.of(
                  Shop.CART,
                  context -> {
                    isComparing.complete(true);
                    LedgerNode.await(mayGoOn);
                    return new Shop.Cart(context.getEntityId());
                  }));
      CompletionStage<AdminResult<Migration>> verification =
          next.admin().verifyMigration(progress -> {});
      try {
        LedgerNode.await(isComparing);
        assertThat(done(next.rollBack()).phase()).isEqualTo(Migration.Phase.ROLLED_BACK);
        assertThat(LedgerNode.await(verification).toString())
            .contains("another step has followed it");
      } finally {
        mayGoOn.complete(true);
      }
    }
  }

  @Test
  void mends_and_their_undoing_reach_the_database() {
    List<String> carts = List.of("before", "after", "undone", "dropped");
    try (ShopNode old = ShopNode.onDatabase(url)) {
      IntStream.range(0, 12).forEach(payment -> old.pay("before", 1));
    }
    try (ShopNode next = cutOver()) {
      IntStream.range(0, 7)
          .forEach(payment -> carts.subList(1, 3).forEach(cart -> next.pay(cart, 1)));
      // The adapter makes cents of these only in a replay, so their snapshot is wrong.
      IntStream.range(0, 7).forEach(payment -> next.payEuros("dropped", 1));
      next.afterRound();
      mend(next, Mend.toEvent("Cart", 3), "before", "after", "undone");
      mend(next, Mend.dropSnapshots("Cart", Instant.EPOCH), "dropped");
      next.afterRound();
      mend(next, Mend.undo("Cart"), "undone");
      next.pay("after", 100);

      assertThat(next.verify().isVerified()).isTrue();
      assertThat(done(next.rollBack()).refused()).isEmpty();
    }
    try (ShopNode old = ShopNode.onDatabase(url)) {
      assertThat(carts).map(old::cents).containsExactly(3L, 103L, 7L, 700L);
    }
  }

  private static void mend(ShopNode node, Mend mend, String... carts) {
    Mend.Plan plan = done(node.admin().planMend(mend, List.of(carts), progress -> {}));
    assertThat(done(node.admin().mend(mend, plan.versions(), progress -> {})).mended())
        .as("%s", plan)
        .containsExactlyInAnyOrder(carts);
  }
}
