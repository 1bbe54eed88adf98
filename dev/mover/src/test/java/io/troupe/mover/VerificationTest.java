package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Rehearsal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.jdbc.config.SnapshotConfig;
import org.apache.pekko.persistence.jdbc.snapshot.dao.DefaultSnapshotDao;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.ExecutionContext;
import slick.jdbc.JdbcBackend;
import slick.jdbc.JdbcProfile;

/** A migration is verified only if each id is accounted for: also a busy one, and a dead one. */
@Tag("full")
class VerificationTest {
  @RegisterExtension static final DatabaseServer SERVER = new DatabaseServer();

  private final String url = BothStores.newDatabase(SERVER.postgres());
  @TempDir Path data;

  /** Registers ledgers, and calls the hook with the id before each recovery by their behavior. */
  private static void register(ShopNode node, Kind kind, Consumer<String> beforeRecovery) {
    ClusterSharding.get(node.system())
        .init(
            Entity.of(
                EntityTypeKey.create(Ledgers.Command.class, kind.name()),
                context -> {
                  String id = kind.id(context.getEntityId());
                  aside(() -> beforeRecovery.accept(id)).join();
                  return Ledgers.typed(id, Action.GET);
                }));
  }

  private static CompletableFuture<Void> aside(Runnable work) {
    return CompletableFuture.runAsync(work, task -> new Thread(task).start());
  }

  private static Rehearsal.Result resultOf(Migration migration) {
    return migration.verification().orElseThrow();
  }

  private static void assertAllSame(Migration migration, long ids) {
    Rehearsal.Result found = resultOf(migration);
    assertThat(List.of(found.same(), found.different(), found.behind(), found.failed()))
        .as(found.toString())
        .containsExactly(ids, 0L, 0L, 0L);
    assertThat(migration.isVerified()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void busy_entities_are_compared_at_a_common_number_or_else_as_bytes(boolean isCutOver) {
    try (ShopNode old = ShopNode.onDatabase(url);
        ShopNode next = ShopNode.switched(url, data, ShopNode.KEY)) {
      List<Kind> kinds = List.of(Kind.CENTS, Kind.HALVES, Kind.STATE, Kind.RETAINED);
      kinds.forEach(kind -> old.ledgers().add(kind.id("busy"), 1, 2, 3));
      LedgerNode leader = (isCutOver ? next : old).ledgers();
      for (Kind kind : kinds) {
        // The retention of the leading side deletes all events that the other side has.
        long[] amounts = LongStream.rangeClosed(1, kind == Kind.RETAINED ? 15 : 1).toArray();
        register(next, kind, id -> leader.add(id, amounts));
      }
      next.start();
      if (isCutOver) {
        done(next.cutOver(Option.UNVERIFIED));
      }

      Migration verified = next.verify();

      assertAllSame(verified, 4);
      assertThat(resultOf(verified).warnings())
          .singleElement()
          .asString()
          .startsWith("2 of the ids")
          .contains("compared as bytes");
    }
  }

  @Test
  void the_difference_of_a_busy_entity_is_found() {
    try (ShopNode old = ShopNode.onDatabase(url);
        ShopNode next = ShopNode.switched(url, data, ShopNode.KEY)) {
      List<String> carts = List.of("anna", Shop.MOODY);
      carts.forEach(cart -> IntStream.range(0, 7).forEach(payment -> old.pay(cart, 1)));
      old.pay("idle", 1);
      ClusterSharding.get(next.system())
          .init(
              Entity.of(
                  Shop.CART,
                  context -> {
                    String cart = context.getEntityId();
                    // So many that the database loses the snapshot that the store has.
                    IntStream.range(0, carts.contains(cart) ? 20 : 0)
                        .forEach(payment -> old.pay(cart, 1));
                    return new Shop.Cart(cart);
                  }));
      next.start();

      Migration verified = next.verify();

      assertThat(verified.isVerified()).isFalse();
      assertThat(resultOf(verified).findings()).containsOnlyKeys("Cart|moody");
      assertThat(resultOf(verified).different()).isEqualTo(1);
      assertThat(resultOf(verified).same()).isEqualTo(2);
      assertThat(resultOf(verified).warnings()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void classic_actors_that_save_and_delete_all_the_time_are_the_same(boolean isCutOver) {
    try (ShopNode old = ShopNode.onDatabase(url);
        ShopNode next = ShopNode.onTroupe(url, data)) {
      List<String> ids =
          List.of(Kind.CLASSIC.id("a"), Kind.CLASSIC_HALVES.id("a"), Kind.PURGING.id("a"));
      ids.forEach(id -> old.ledgers().add(id, 1, 2));
      next.start();
      if (isCutOver) {
        done(next.cutOver(Option.UNVERIFIED));
      }
      LedgerNode leader = (isCutOver ? next : old).ledgers();
      AtomicBoolean goesOn = new AtomicBoolean(true);
      CompletableFuture<Void> load =
          aside(() -> {
            while (goesOn.get()) {
              ids.forEach(id -> leader.add(id, 3, 4));
              ids.forEach(id -> leader.run(id, Action.SAVE_SNAPSHOT));
            }
          });
      try {
        IntStream.range(0, 5).forEach(time -> assertAllSame(next.verify(), ids.size()));
      } finally {
        goesOn.set(false);
        load.join();
      }
    }
  }

  @Test
  void a_busy_state_is_not_verified_unless_bytes_are_copied() {
    String busy = Kind.STATE.id("busy");
    String ownDao = "jdbc-snapshot-store.dao = \"%s\"".formatted(OwnSnapshotDao.class.getName());
    try (ShopNode old = ShopNode.onDatabase(url);
        ShopNode next = ShopNode.switched(url, data, ShopNode.KEY + ownDao)) {
      old.ledgers().add(busy, 1);
      old.ledgers().add(Kind.STATE.id("idle"), 1);
      register(
          next,
          Kind.STATE,
          id -> {
            if (id.equals(busy)) {
              old.ledgers().add(id, 1);
            }
          });
      next.start();

      Migration verified = next.verify();

      assertThat(verified.isVerified()).isFalse();
      assertThat(resultOf(verified).same()).isEqualTo(1);
      assertThat(resultOf(verified).behind()).isEqualTo(1);
      assertThat(resultOf(verified).findings()).containsOnlyKeys(busy);
      assertThat(ShopNode.refusal(next.cutOver())).contains("has not found all entities the same");
    }
  }

  /** Troupe does not know how such a DAO stores snapshots, and so copies them as objects. */
  public static final class OwnSnapshotDao extends DefaultSnapshotDao {
    public OwnSnapshotDao(
        JdbcBackend.JdbcDatabaseDef database,
        JdbcProfile profile,
        SnapshotConfig config,
        Serialization serialization,
        ExecutionContext executor,
        Materializer materializer) {
      super(database, profile, config, serialization, executor, materializer);
    }
  }

  @Test
  void ids_whose_classes_are_gone_count_as_bytes_unless_their_type_is_registered() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
      IntStream.range(0, 130).forEach(name -> old.ledgers().add(Kind.CENTS.id(name), 1));
    }
    Shop.execute(
        url,
        "UPDATE \"event_journal\" SET \"event_ser_id\" = 7701 WHERE \"persistence_id\" LIKE"
            + " 'CENTS|%'");
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      next.start();
      Migration verified = next.verify();
      assertAllSame(verified, 131);
      assertThat(resultOf(verified).warnings())
          .anyMatch(it -> it.contains("compared as bytes") && it.endsWith(": CENTS"));

      register(next, Kind.CENTS, id -> {});
      Migration withBehavior = next.verify();
      assertThat(withBehavior.isVerified()).isFalse();
      assertThat(resultOf(withBehavior).failed()).isGreaterThanOrEqualTo(100);
    }
  }

  @Test
  void a_history_without_its_beginning_is_verified_and_a_type_without_ids_is_named() {
    List<String> ids = List.of(Kind.CENTS.id("cut"), Kind.CLASSIC.id("cut"));
    List<Ledger> before;
    try (ShopNode old = ShopNode.onDatabase(url)) {
      ids.forEach(id -> old.ledgers().add(id, 1, 2, 3, 4));
      Shop.execute(url, "DELETE FROM \"event_journal\" WHERE \"sequence_number\" <= 2");
      before = ids.stream().map(old.ledgers()::recover).toList();
      assertThat(before).containsOnly(new Ledger("3 4 ", 4, 0));
    }
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      register(next, Kind.CENTS, id -> {});
      next.start();

      Migration verified = next.verify();

      assertAllSame(verified, 2);
      done(next.cutOver());
      assertThat(ids).map(next.ledgers()::recover).isEqualTo(before);
      assertThat(resultOf(verified).warnings())
          .anyMatch(it -> it.contains("plugin that was not copied") && it.endsWith(": Cart"));
    }
  }
}
