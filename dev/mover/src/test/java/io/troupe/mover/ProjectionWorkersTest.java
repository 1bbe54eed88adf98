package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.mover.Ledgers.Kind;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The dry run of the cutover, and the workers of JDBC projections in both directions. */
@Tag("full")
class ProjectionWorkersTest {
  @RegisterExtension static final DatabaseServer SERVER = new DatabaseServer();

  private static final String DROPPING =
      "jdbc-journal.event-adapters.cents = \"" + DropsEuros.class.getName() + "\"\n";

  private final String url = BothStores.newDatabase(SERVER.postgres());

  @TempDir Path data;

  /** The application no longer reads its payments in euros. */
  public static final class DropsEuros implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return ((Shop.Paid) event).isInEuros() ? EventSeq.empty() : EventSeq.single(event);
    }
  }

  private void store(String projection, String key, long offset) {
    Shop.execute(
        url,
        "INSERT INTO \"pekko_projection_offset_store\" VALUES ('%s', '%s', '%d', 'SEQ', FALSE, 0)"
            .formatted(projection, key, offset));
  }

  private void payAndAwaitTotal(ShopNode node, long cents, long expected) {
    node.pay("anna", cents);
    assertThat(Waiting.until("the total", () -> Shop.total(url), total -> total >= expected))
        .isEqualTo(expected);
  }

  @Test
  void a_worker_has_caught_up_if_an_adapter_drops_the_last_event_of_its_tag() {
    try (ShopNode old = ShopNode.onDatabase(url, DROPPING)) {
      Shop.startProjection(old.system());
      payAndAwaitTotal(old, 1, 1);
      old.payEuros("ben", 1);
    }
    try (ShopNode next = ShopNode.onTroupe(url, data, DROPPING).moveIn()) {
      Shop.startProjection(next.system());
      payAndAwaitTotal(next, 10, 11);
      next.payEuros("ben", 1);
      done(next.rollBack());
    }
    try (ShopNode old = ShopNode.onDatabase(url, DROPPING)) {
      Shop.startProjection(old.system());
      payAndAwaitTotal(old, 100, 111);
    }
  }

  @Test
  void a_worker_has_caught_up_if_the_last_event_of_its_tag_is_deleted() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
      old.pay("ben", 2);
    }
    store("totals", "carts", 1);
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      next.start();
      Shop.execute(
          url,
          "UPDATE \"event_journal\" SET \"deleted\" = TRUE WHERE \"persistence_id\" = 'Cart|ben'");

      done(next.cutOver(Option.UNVERIFIED));
      Shop.startProjection(next.system());
      payAndAwaitTotal(next, 10, 10);
    }
  }

  @Test
  void a_worker_whose_last_event_has_several_tags_is_behind_if_one_of_them_goes_on() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
      old.pay("anna", 2);
    }
    Shop.execute(url, "INSERT INTO \"event_tag\" VALUES (1, 'first')");
    store("totals", "main", 1);
    try (ShopNode next = ShopNode.onTroupe(url, data)) {
      assertThat(next.start().workers()).containsExactly(Map.entry("totals/main", 1L));
      assertThat(refusal(next.cutOver(Option.UNVERIFIED))).contains("reads none of [carts]");
    }
  }

  @Test
  void the_offset_table_is_found_in_lower_case_as_its_module_spells_it() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
    }
    store("totals", "carts", 1);
    String capitals = "pekko.projection.jdbc.offset-store.table = Pekko_Projection_Offset_Store";
    try (ShopNode next = ShopNode.onTroupe(url, data, capitals)) {
      assertThat(next.start().workers()).containsOnlyKeys("totals/carts");
    }
  }

  @Test
  void a_worker_of_durable_states_gets_no_offset_of_the_journal() {
    try (ShopNode old = ShopNode.onDatabase(url)) {
      old.pay("anna", 1);
    }
    try (ShopNode next = ShopNode.onTroupe(url, data).moveIn()) {
      next.ledgers().add(Kind.TAGGED_STATE.id("a"), 1);
      DurableStateStoreQuery<?> states =
          DurableStateStoreRegistry.get(next.system())
              .getDurableStateStoreFor(DurableStateStoreQuery.class, "jdbc-durable-state-store");
      Offset last =
          Waiting.get(
                  states
                      .currentChanges(Ledgers.STATE_TAG, Offset.noOffset())
                      .runWith(Sink.last(), next.system()))
              .offset();
      store("notes", "0", ((Sequence) last).value());
      store("unknown", "0", ((Sequence) last).value() + 1);

      assertThat(done(next.admin().rollBack(Set.of(), Set.of("unknown"), _ -> {})).warnings())
          .anyMatch(it -> it.contains("unknown/0") && it.endsWith("set its offset yourself"));
    }
    assertThat(
            Shop.execute(
                url,
                "SELECT COUNT(*) FROM \"pekko_projection_offset_store\" WHERE \"current_offset\" ="
                    + " '0' AND \"projection_name\" = 'notes'"))
        .isOne();
  }

  @Test
  void the_status_lists_all_workers_and_obstacles_while_the_old_cluster_serves() {
    try (ShopNode old = ShopNode.onDatabase(url);
        ShopNode next = ShopNode.onTroupe(url, data)) {
      IntStream.range(0, 3).forEach(_ -> old.pay("anna", 1));
      old.ledgers().add(Kind.TAGGED_STATE.id("a"), 1);
      store("retired", "carts", 1);
      store("retired", "by-number", 2);
      store("totals", "by-number", 3);
      store("notes", Ledgers.STATE_TAG, 1);
      store("foreign", "orders", 99);

      Migration now = next.start();

      assertThat(now.workers())
          .isEqualTo(
              Map.of(
                  "retired/carts",
                  2L,
                  "retired/by-number",
                  1L,
                  "totals/by-number",
                  0L,
                  "notes/notes",
                  0L,
                  "foreign/orders",
                  0L));
      assertThat(now.obstacles())
          .filteredOn(it -> it.startsWith("the worker "))
          .map(it -> it.split("[ :]", -1)[2])
          .containsExactlyInAnyOrder("retired/carts", "retired/by-number", "foreign/orders");
      assertThat(now.obstacles()).hasSize(4).first().asString().contains("not verified");
      assertThat(now.obstacles()).anyMatch(it -> it.endsWith("--leave-worker retired/carts"));
      assertThat(refusal(cutOver(next, "retierd", "foreign")))
          .contains("no worker or projection has the name retierd");
      assertThat(refusal(cutOver(next, "retired/carts", "foreign"))).contains("retired/by-number");
      assertThat(done(cutOver(next, "retired", "foreign")).warnings()).hasSize(3);
      Shop.execute(
          url,
          "UPDATE \"pekko_projection_offset_store\" SET \"current_offset\" = '100' WHERE"
              + " \"projection_name\" = 'foreign'");
    }
  }

  private static CompletionStage<AdminResult<Migration>> cutOver(
      ShopNode node, String... leftWorkers) {
    return node.admin().cutOver(Set.of(Option.UNVERIFIED), Set.of(leftWorkers), _ -> {});
  }
}
