package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.mover.Ledgers.Kind;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Migration.Phase;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Each mistake of a migration gets an error or a finding, and costs no data. */
@Tag("full")
class MigrationRefusalsTest {
  private static final String STATE = Kind.STATE.id("a");

  @RegisterExtension static final DatabaseServer SERVER = new DatabaseServer();

  private final String url = BothStores.newDatabase(SERVER.postgres());

  @TempDir Path data;

  @Test
  void a_source_that_is_empty_or_down_starts_nothing() {
    ShopNode.onDatabase(url).close();
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      assertThat(refusal(next.admin().startMigration(progress -> {})))
          .contains("has no event and no state");
    }
    String nowhere = "jdbc:postgresql://127.0.0.1:" + FreePorts.take(1).get(0) + "/shop";
    try (ShopNode next = ShopNode.onTroupe(nowhere, data)) {
      assertThat(refusal(next.admin().startMigration(progress -> {})))
          .contains("the database of jdbc-journal cannot be reached");
      assertThat(next.migration().phase()).isEqualTo(Phase.WAITING);
    }
    try (ShopNode next =
        ShopNode.switched(url, data, "troupe.sharding.switch.replaces = [cassandra, -jdbc]")) {
      assertThat(refusal(next.admin().startMigration(progress -> {})))
          .contains("has no journal", "cassandra");
    }
  }

  @Test
  void init_opens_a_store_without_data_and_only_before_a_migration() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
    }
    for (String bootstrap : List.of("automatic", "command")) {
      String keys = ShopNode.KEY + "troupe.sharding.bootstrap = " + bootstrap;
      try (ShopNode next = ShopNode.switched(url, data.resolve("empty-" + bootstrap), keys)) {
        Shop.startCarts(next.system());
        done(next.admin().init());
        assertThat(next.cents("anna")).isZero();
        assertThat(refusal(next.admin().init())).contains("has a store already");
        assertThat(refusal(next.admin().startMigration(progress -> {})))
            .contains("was bootstrapped without a migration");
      }
      try (ShopNode next = ShopNode.switched(url, data.resolve("moved-" + bootstrap), keys)) {
        Shop.startCarts(next.system());
        assertThat(next.start().phase()).isEqualTo(Phase.FOLLOWING);
        assertThat(refusal(next.admin().init())).contains("waits for its cutover");
        done(next.cutOver(Option.UNVERIFIED));
        assertThat(next.cents("anna")).isEqualTo(1);
      }
    }
  }

  @Test
  void an_empty_source_begins_no_store() {
    ShopNode.onDatabase(url).close();
    try (ShopNode next =
        ShopNode.switched(url, data, ShopNode.KEY + "troupe.sharding.bootstrap = command")) {
      assertThat(refusal(next.admin().startMigration(progress -> {})))
          .contains("has no event and no state");
      assertThat(next.admin().readiness().reasons().toString())
          .contains("has found no store", "troupe migrate start");
    }
  }

  @Test
  void no_other_job_opens_a_closed_store() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
    }
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      next.migration();
      LedgerNode.await(next.admin().erase("Cart", "ben", progress -> {}));
      LedgerNode.await(next.admin().pauseCalls("mail"));
      assertThat(
              refusal(next.admin().backup(data.resolve("backups").toUri(), true, progress -> {})))
          .contains("the store is closed");
      assertThat(refusal(next.admin().importFrom(data.resolve("export"), progress -> {})))
          .contains("the store is closed");
    }
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      assertThat(next.start().phase()).isEqualTo(Phase.FOLLOWING);
    }
  }

  @Test
  void a_cutover_waits_for_the_old_cluster_its_projections_and_equal_states() {
    try (ShopNode old = ShopNode.onDatabase(url);
        ShopNode next = ShopNode.onTroupe(url, data)) {
      old.pay("anna", 1);
      old.pay(Shop.MOODY, 1);
      Shop.execute(url, "DROP TABLE \"durable_state\"");
      Shop.execute(
          url,
          "INSERT INTO \"pekko_projection_offset_store\" VALUES ('totals', 'carts', '1', 'SEQ',"
              + " FALSE, 0)");
      next.start();

      Migration verified = next.verify();
      assertThat(verified.isVerified()).isFalse();
      assertThat(verified.verification().orElseThrow().findings()).containsOnlyKeys("Cart|moody");
      assertThat(refusal(next.cutOver())).contains("has not found all entities the same");
      assertThat(refusal(next.cutOver(Option.UNVERIFIED)))
          .contains("the worker totals/carts: it has not handled the events after offset 1");

      CompletionStage<AdminResult<Migration>> early =
          next.cutOver(Option.UNVERIFIED, Option.LEAVE_PROJECTIONS);
      long cents = 1;
      while (!early.toCompletableFuture().isDone()) {
        cents = old.pay("anna", 1);
      }
      assertThat(refusal(early)).contains("still changes");

      done(next.cutOver(Option.UNVERIFIED, Option.LEAVE_PROJECTIONS));
      assertThat(next.cents("anna")).isEqualTo(cents);
      Shop.startProjection(next.system());
      next.awaitFinding("reader-behind");
      assertThat(Shop.total(url)).isZero();
    }
  }

  @Test
  void a_second_migration_is_refused_while_a_projection_has_an_offset_of_the_first() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
    }
    try (ShopNode first = ShopNode.onTroupe(url, data.resolve("first")).moveIn()) {
      first.pay("anna", 2);
      Shop.execute(
          url,
          "INSERT INTO \"pekko_projection_offset_store\" VALUES ('totals', 'carts',"
              + " '2000000000000', 'SEQ', FALSE, 0)");
      assertThat(done(first.rollBack(Option.LEAVE_PROJECTIONS)).warnings())
          .singleElement()
          .asString()
          .contains("totals/carts", "set its offset yourself");
    }

    try (ShopNode second = ShopNode.onTroupe(url, data.resolve("second"))) {
      second.start();
      assertThat(refusal(second.cutOver(Option.UNVERIFIED)))
          .contains("the worker totals/carts", "of an earlier store");

      Shop.execute(url, "UPDATE \"pekko_projection_offset_store\" SET \"current_offset\" = '2'");
      done(second.cutOver(Option.UNVERIFIED));
      Shop.startProjection(second.system());
      second.pay("anna", 10);
      Waiting.until("only the new event counts", () -> Shop.total(url) == 10);
    }
  }

  @Test
  void a_verification_counts_only_with_the_behaviors_of_the_application() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay(Shop.MOODY, 1);
    }
    try (ShopNode next = ShopNode.switched(url, data, ShopNode.KEY)) {
      next.start();
      Migration early = next.verify();
      assertThat(early.isVerified()).isFalse();
      assertThat(early.verification().orElseThrow().findings().get("Cart|"))
          .contains("has called init");

      ClusterSharding.get(next.system())
          .init(
              Entity.of(EntityTypeKey.create(String.class, "Other"), context -> Behaviors.empty()));
      Migration withoutCarts = next.verify();
      assertThat(withoutCarts.isVerified()).isTrue();
      assertThat(withoutCarts.verification().orElseThrow().warnings())
          .anyMatch(it -> it.endsWith(": Cart"));

      Shop.startCarts(next.system());
      assertThat(refusal(next.cutOver())).contains("is not verified");
      assertThat(next.verify().verification().orElseThrow().different()).isEqualTo(1);
    }
  }

  @Test
  void without_triggers_the_events_of_an_old_cluster_after_the_cutover_are_named_and_kept()
      throws SQLException {
    try (ShopNode old = ShopNode.onDatabase(url);
        ShopNode next = ShopNode.onTroupe(url, data)) {
      old.pay("anna", 1);
      done(next.admin().startMigration(List.of(), Set.of(Option.NO_TRIGGERS), _ -> {}));
      done(next.cutOver(Option.UNVERIFIED));

      old.pay("anna", 1);
      old.pay("only-old", 1);
      old.ledgers().add(STATE, 1);
      Map<String, String> rows = rowsOfDatabase();
      next.pay("anna", 1); // the same bytes under the same number
      next.pay("anna", 1);
      next.awaitFinding("database-differs");

      assertThat(refusal(next.rollBack())).contains("refused (3)");
      assertThat(refusal(next.admin().completeMigration(Set.of()))).contains("refused (3)");
      assertThat(next.verify().refused()).containsOnlyKeys("Cart|anna", "Cart|only-old", STATE);
      assertThat(rowsOfDatabase()).isEqualTo(rows);
      assertThat(next.pay("anna", 1)).isEqualTo(4);

      Shop.execute(
          url,
          "DELETE FROM \"event_journal\" WHERE \"sequence_number\" = 2 OR \"persistence_id\" ="
              + " 'Cart|only-old'");
      Shop.execute(url, "DELETE FROM \"durable_state\"");
      Migration repaired = next.verify();
      assertThat(repaired.refused()).isEmpty();
      assertThat(repaired.verification().orElseThrow().same()).isEqualTo(1);
      assertThat(done(next.admin().completeMigration(Set.of())).phase()).isEqualTo(Phase.COMPLETE);
      assertThat(refusal(next.rollBack())).contains("is complete");
    }
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      assertThat(next.cents("anna")).isEqualTo(4);
      assertThat(next.migration().phase()).isEqualTo(Phase.COMPLETE);
    }
  }

  private Map<String, String> rowsOfDatabase() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      return StoredBytes.ofTables(connection);
    }
  }

  @Test
  void a_rollback_waits_for_timers_and_projections_also_if_the_database_has_not_followed() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
    }
    try (ShopNode next = ShopNode.switched(url, data, ShopNode.KEY)) {
      ReplicatedSharding.get(next.system())
          .init(
              Entity.of(Shop.CART, context -> new Shop.Cart(context.getEntityId())),
              DurableEffects.ofEvents(Shop.CART, Shop.Paid.class, Long.class)
                  .on(
                      Shop.Paid.class,
                      (cents, paid, out) ->
                          out.schedule(
                              "remind",
                              Duration.ofDays(1),
                              new Shop.Get(next.system().ignoreRef()))));
      next.start();
      done(next.cutOver(Option.UNVERIFIED, Option.NO_FOLLOW));
      next.pay("named", 2);
      assertThat(next.migration().lag()).isEmpty();
      assertThat(refusal(next.rollBack())).contains("timers", "--leave-sends-and-timers");
      assertThat(Shop.execute(url, "SELECT COUNT(*) FROM \"event_journal\"")).isEqualTo(1);

      long first =
          next.ledgers().currentEvents(Shop.TAG, Offset.noOffset()).stream()
              .mapToLong(it -> ((Sequence) it.offset()).value())
              .min()
              .orElseThrow();
      Shop.execute(
          url,
          "INSERT INTO \"pekko_projection_offset_store\" VALUES ('totals', 'k', '"
              + first
              + "', 'SEQ', FALSE, 0)");
      assertThat(refusal(next.rollBack(Option.LEAVE_SENDS_AND_TIMERS)))
          .contains("the worker totals/k");
      assertThat(next.pay("anna", 1)).as("a refused rollback lifts its seal").isEqualTo(2);

      long last =
          next.ledgers().currentEvents(Shop.TAG, Offset.noOffset()).stream()
              .mapToLong(it -> ((Sequence) it.offset()).value())
              .max()
              .orElseThrow();
      Shop.execute(
          url, "UPDATE \"pekko_projection_offset_store\" SET \"current_offset\" = '" + last + "'");
      Migration back = done(next.rollBack(Option.LEAVE_SENDS_AND_TIMERS));
      assertThat(
              Shop.execute(
                  url,
                  "SELECT CAST(\"current_offset\" AS BIGINT) FROM"
                      + " \"pekko_projection_offset_store\""))
          .isEqualTo(3);
      assertThat(back.offsets()).isEqualTo(Map.of(Shop.TAG, "3"));
    }
  }

  @Test
  void an_erasure_is_refused_until_the_migration_is_complete() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
      old.pay("ben", 1);
    }
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      next.start();
      assertThat(refusal(next.admin().erase("Cart", "ben", progress -> {})))
          .contains("would copy the entity again");
      Shop.execute(url, "DELETE FROM \"event_journal\" WHERE \"persistence_id\" = 'Cart|anna'");
      next.start();
      done(next.admin().erase("Cart", "anna", progress -> {}));
      done(next.cutOver(Option.UNVERIFIED));
      assertThat(next.cents("anna")).isZero();
      assertThat(refusal(next.admin().erase("Cart", "ben", progress -> {})))
          .contains("the database would keep the entity", "troupe migrate complete");
      assertThat(next.cents("ben")).isEqualTo(1);

      done(next.admin().completeMigration(Set.of()));
      done(next.admin().erase("Cart", "ben", progress -> {}));
      assertThat(next.cents("ben")).isZero();
    }
  }

  @Test
  void a_restored_store_leaves_the_database_alone() {
    URI backups = data.resolve("backups").toUri();
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
      old.pay("ben", 1);
    }
    try (ShopNode next = ShopNode.onTroupe(url, data.resolve("first"))) {
      next.start();
      done(next.cutOver(Option.UNVERIFIED));
      done(next.admin().backup(backups, true, progress -> {}));
    }
    try (ShopNode restored = ShopNode.onTroupe(url, data.resolve("second"))) {
      done(restored.admin().restore(backups, progress -> {}));

      assertThat(restored.pay("anna", 1)).isEqualTo(2);
      assertThat(restored.migration().phase()).isEqualTo(Phase.NONE);
      assertThat(refusal(restored.rollBack())).contains("from a backup");
    }
    try (ShopNode restarted = ShopNode.onTroupe(url, data.resolve("second"))) {
      assertThat(restarted.migration().warnings())
          .singleElement()
          .asString()
          .contains("restored", "the database does not follow");
    }
  }
}
