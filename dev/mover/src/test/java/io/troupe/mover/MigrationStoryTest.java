package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.mover.Ledgers.Action;
import io.troupe.mover.Ledgers.Kind;
import io.troupe.mover.Ledgers.Ledger;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Phase;
import io.troupe.sharding.Rehearsal;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** One service moves in and back, without a change of its code. Each test is the next step. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Execution(ExecutionMode.SAME_THREAD)
class MigrationStoryTest {
  @RegisterExtension static final DatabaseServer SERVER = new DatabaseServer();
  @TempDir static Path data;

  private final AtomicInteger singletonStarts = new AtomicInteger();
  private final Map<String, Ledger> ledgers = new TreeMap<>();
  private String url;
  private ShopNode old;
  private ShopNode next;

  @BeforeAll
  void startBothClusters() {
    url = BothStores.newDatabase(SERVER.postgres());
    old = ShopNode.onDatabase(url);
    Shop.startProjection(old.system());
    old.payEuros("first", 3);
    old.pay("named", 10);
    IntStream.range(0, 7).forEach(payment -> old.pay("anna", 100));
    addToLedgers(old);
    awaitTotal(1010);

    next = ShopNode.onTroupe(url, data);
    Shop.startProjection(next.system());
    ClusterSingleton.get(next.system())
        .init(
            SingletonActor.of(
                Behaviors.setup(context -> {
                  singletonStarts.incrementAndGet();
                  return Behaviors.empty();
                }),
                "mailer"));
  }

  @AfterAll
  void stop() {
    old.close();
    next.close();
  }

  /**
   * Typed and classic actors outside sharding, with snapshots, deletions, adapters and durable
   * states.
   */
  private void addToLedgers(ShopNode node) {
    for (Kind kind : Kind.values()) {
      String id = kind.id("a");
      node.ledgers().add(id, 1, 2, 3);
      if (kind.isClassic()) {
        node.ledgers().run(id, Action.SAVE_SNAPSHOT);
      }
      ledgers.put(id, node.ledgers().recover(id));
    }
  }

  private void assertLedgersOn(ShopNode node) {
    ledgers.forEach(
        (id, ledger) -> assertThat(node.ledgers().recover(id)).as(id).isEqualTo(ledger));
  }

  private void awaitTotal(long cents) {
    Waiting.until("the total of " + cents, () -> Shop.total(url), total -> total >= cents);
    assertThat(Shop.total(url)).isEqualTo(cents);
  }

  @Test
  @Order(1)
  void a_new_store_answers_for_no_entity_and_no_query() {
    CompletableFuture<?> query =
        PersistenceQuery.get(next.system())
            .getReadJournalFor(CurrentEventsByTagQuery.class, "troupe.sharding.query")
            .currentEventsByTag(Shop.TAG, Offset.noOffset())
            .runWith(Sink.seq(), next.system())
            .toCompletableFuture();
    Waiting.until("the shards are placed", () -> next.admin().health().isPresent());

    assertThatThrownBy(() -> await(Shop.ask(next.system(), "anna", 0, Duration.ofSeconds(3))))
        .isInstanceOf(CompletionException.class);
    assertThat(query).isNotDone();
    assertThat(next.findings()).contains("store-closed");
    assertThat(next.admin().readiness().reasons().toString()).contains("troupe migrate start");
    assertThat(refusal(next.cutOver())).contains("no migration has begun");
  }

  @Test
  @Order(2)
  void the_new_workers_and_singletons_wait_beside_the_old_cluster() {
    assertThat(next.start().phase()).isEqualTo(Phase.FOLLOWING);
    assertThat(next.start().next()).contains("troupe migrate verify");
    IntStream.range(0, 20).forEach(payment -> old.pay("ben", 1));

    awaitTotal(1030);
    assertThat(singletonStarts).hasValue(0);
  }

  @Test
  @Order(3)
  void a_cutover_needs_a_verification_which_needs_no_code() {
    assertThat(refusal(next.cutOver())).contains("not verified", "troupe migrate verify");

    Rehearsal.Result found = next.verify().verification().orElseThrow();

    assertThat(found.findings()).isEmpty();
    assertThat(found.same()).isEqualTo(4 + ledgers.size());
    assertThat(found.warnings()).hasSize(2);
    assertThat(found.warnings().get(0))
        .startsWith(ledgers.size() + " of the ids belong to no typed entity");
    assertThat(found.warnings().get(1)).contains("has not called init", "CLASSIC, CLASSIC_HALVES");
  }

  @Test
  @Order(4)
  void the_store_opens_without_a_restart_and_with_what_came_without_an_event() {
    String purging = Kind.PURGING.id("a");
    old.ledgers().add(purging, 4);
    next.start(); // copies the event
    old.ledgers().run(purging, Action.SAVE_SNAPSHOT);
    ledgers.put(purging, old.ledgers().recover(purging));
    old.close();

    assertThat(done(next.cutOver()).phase()).isEqualTo(Phase.CUT_OVER);

    assertThat(next.cents("anna")).isEqualTo(700);
    assertLedgersOn(next);
    Waiting.until("the singleton starts", () -> singletonStarts.get() == 1);
    assertThat(done(next.cutOver()).phase()).isEqualTo(Phase.CUT_OVER);
  }

  @Test
  @Order(5)
  void the_adapters_of_the_old_journal_apply() {
    assertThat(next.cents("first")).isEqualTo(300);
  }

  @Test
  @Order(6)
  void the_old_ids_mean_troupe_and_the_projection_counts_each_event_once() {
    assertThat(next.pay("named", 5)).isEqualTo(15);
    IntStream.range(0, 6).forEach(payment -> next.pay("anna", 100));

    awaitTotal(1635);
    assertThat(
            Shop.execute(
                url,
                "SELECT CAST(\"current_offset\" AS BIGINT) FROM \"pekko_projection_offset_store\""))
        .isGreaterThan(1L << 40);
    assertThat(refusal(next.admin().copyFrom(BothStores.DATABASE, progress -> {})))
        .contains("troupe migrate");
  }

  @Test
  @Order(7)
  void the_database_follows_the_store_also_after_a_restart() {
    next.close();
    next = ShopNode.onTroupe(url, data);
    Shop.startProjection(next.system());
    addToLedgers(next);
    next.pay("carla", 7);

    Waiting.until(
        "the event is in the database",
        () ->
            Shop.execute(
                    url,
                    "SELECT COUNT(*) FROM \"event_journal\" WHERE \"persistence_id\" ="
                        + " 'Cart|carla'")
                == 1);
    Migration now = next.verify();
    assertThat(now.isVerified()).as(now.toString()).isTrue();
    assertThat(now.refused()).isEmpty();
  }

  @Test
  @Order(8)
  void a_rollback_brings_all_back_and_ends_the_writes() {
    addToLedgers(next);
    next.pay("carla", 8);

    Migration back = done(next.rollBack());

    assertThat(back.phase()).isEqualTo(Phase.ROLLED_BACK);
    assertThatThrownBy(() -> await(Shop.ask(next.system(), "carla", 1000, Duration.ofSeconds(1))))
        .isInstanceOf(CompletionException.class);
    assertThat(next.admin().readiness().isYes()).isFalse();
    assertThat(done(next.rollBack())).isEqualTo(back);
    assertThat(back.statements()).isEmpty();
    next.close();
    old = ShopNode.onDatabase(url);
    Shop.startProjection(old.system());
    assertThat(old.pay("carla", 1)).isEqualTo(16);
    assertThat(old.cents("anna")).isEqualTo(1300);
    assertLedgersOn(old);
    awaitTotal(1651);
  }
}
