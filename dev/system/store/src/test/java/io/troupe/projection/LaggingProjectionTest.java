package io.troupe.projection;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.rig.Jobs;
import io.troupe.rig.Rig;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.ProjectionStatus.State;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store keeps the events and the keys that a projection has not passed, and no others. */
@Tag("full")
class LaggingProjectionTest {
  private final Seen seen = new Seen();

  @TempDir Path directory;

  private TestCluster onTestClock() {
    return onTestClock("cluster");
  }

  private TestCluster onTestClock(String name) {
    return TestCluster.in(directory.resolve(name))
        .size(1)
        .at(Instant.parse("2030-01-31T09:00:00Z"))
        .settings(ConfigFactory.parseResources("projection.conf"))
        .onStart(Cart::init)
        .onStart(Item::init)
        .onStart(Meter::init)
        .start();
  }

  private Rig.Builder rig(String name) {
    return Rig.of(1, directory.resolve(name))
        .settings(ConfigFactory.parseResources("projection.conf"))
        .onStart(Meter::init);
  }

  private static void run(ActorSystem<?> system, Projection<?> projection) {
    String name = projection.projectionId().name();
    ProjectionWorkers.get(system).init(name, 1, _ -> projection);
    Seen.await(system, name, it -> it.state() == State.RUNNING);
  }

  private static Projection<?> ofTag(ActorSystem<?> system, String name, String tag, Seen seen) {
    return ReplicatedProjection.atLeastOnce(
        ProjectionId.of(name, "all"), Seen.tagged(system, tag), seen::handler);
  }

  private static void each(
      ActorSystem<?> system, String name, Function<ProjectionSlot, CompletionStage<?>> change) {
    Waiting.get(new StoredProjections(system).slots(name))
        .forEach(it -> Waiting.get(change.apply(it)));
  }

  private static CompletionStage<Done> count(
      ActorSystem<?> system, EventEnvelope<Cart.Added> envelope) {
    Cart.Added added = envelope.event();
    return ReplicatedSharding.get(system)
        .entityRefOnce(Item.TYPE, added.item(), EventKeys.of("another name", envelope))
        .ask(replyTo -> new Item.Count(added.quantity(), replyTo), Waiting.PATIENCE);
  }

  private static long receipts(ActorSystem<?> system) {
    return Waiting.get(StoreNode.get(system).shards().open()).all().stream()
        .mapToLong(it -> it.link().receipts().count())
        .sum();
  }

  private static List<Finding> findings(ActorSystem<?> system) {
    return ShardingAdmin.get(system).health().orElseThrow().findings().stream()
        .filter(it -> it.code().equals("projection-holds-disk"))
        .toList();
  }

  private static void awaitNothingKept(ActorSystem<?> system) {
    Waiting.untilAsserted(() ->
        assertThat(Waiting.get(StoreNode.get(system).shards().open()).all())
            .noneMatch(it -> it.link().status().hasKeptEvents()));
  }

  @Test
  void a_paused_projection_gets_deleted_events_and_is_named_until_it_has_passed_them() {
    try (TestCluster cluster = onTestClock()) {
      ActorSystem<?> system = cluster.system("node-1");
      run(system, seen.byTag(system, "gas"));
      Meter.add(system, "gas", 1, 5);
      seen.awaitOnce(1, 5);
      each(system, "gas", ProjectionSlot::pause);
      Meter.add(system, "gas", 6, 20);
      cluster.timePasses(ofHours(2));
      Waiting.untilAsserted(() -> assertThat(findings(system)).isNotEmpty());
      assertThat(Meter.queried(system, "gas")).containsExactly(16L, 17L, 18L, 19L, 20L);

      each(system, "gas", ProjectionSlot::resume);

      Seen.awaitCaughtUp(system, "gas");
      seen.awaitOnce(1, 20);
      awaitNothingKept(system);
      Waiting.untilAsserted(() -> assertThat(findings(system)).isEmpty());
      Seen later = new Seen();
      run(system, ofTag(system, "later", "gas", later));
      later.awaitOnce(16, 20);
    }
  }

  @Test
  void new_ranges_of_a_projection_without_an_offset_get_deleted_events() {
    try (TestCluster cluster = onTestClock()) {
      ActorSystem<?> system = cluster.system("node-1");
      Waiting.get(new StoredProjections(system).ranges("sliced", 2));
      Meter.add(system, "gas", 1, 20);
      Waiting.get(ProjectionWorkers.get(system).changeRanges("sliced", 3));
      cluster.timePasses(ofHours(2));
      Waiting.untilAsserted(() -> assertThat(findings(system)).isNotEmpty());

      ProjectionWorkers.get(system)
          .initBySlices(
              "sliced",
              2,
              range ->
                  ReplicatedProjection.atLeastOnce(
                      range.id(),
                      EventSourcedProvider.<Cart.Added>eventsBySlices(
                          system,
                          ReplicatedReadJournal.IDENTIFIER,
                          "Meter",
                          range.min(),
                          range.max()),
                      () -> Handler.fromFunction(it -> seen.add(it.getEvent().quantity()))));

      Seen.awaitCaughtUp(system, "sliced");
      seen.awaitOnce(1, 20);
      awaitNothingKept(system); // although two ranges have no offset
    }
  }

  @Test
  void an_idle_projection_holds_nothing_and_a_removed_one_holds_until_it_is_erased() {
    try (TestCluster cluster = onTestClock()) {
      ActorSystem<?> system = cluster.system("node-1");
      run(system, seen.byTag(system, "idle"));
      Waiting.get(new StoredProjections(system).slot("gone", "all").pause());
      Meter.add(system, "gas", 1, 10);
      cluster.timePasses(ofHours(2));
      Waiting.untilAsserted(() ->
          assertThat(findings(system))
              .singleElement()
              .extracting(Finding::line)
              .asString()
              .contains("`troupe erase troupe-projection 'gone|all' --yes`"));

      Jobs.done(ShardingAdmin.get(system).erase("troupe-projection", "gone|all", _ -> {}));

      awaitNothingKept(system);
      Waiting.untilAsserted(() -> assertThat(findings(system)).isEmpty());
    }
  }

  @Test
  void a_restored_projection_gets_the_deleted_events_of_a_chain_but_not_the_erased_ones() {
    URI backups = directory.resolve("backups").toUri();
    Seen ofErased = new Seen();
    try (Rig cluster = rig("old").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      run(system, seen.byTag(system, "gas"));
      run(system, ofErased.byTag(system, "oil"));
      each(system, "gas", ProjectionSlot::pause);
      each(system, "oil", ProjectionSlot::pause);
      Meter.add(system, "gas", 1, 10);
      Meter.add(system, "oil", 11, 20);
      Jobs.done(ShardingAdmin.get(system).backup(backups, true, _ -> {}));
      Meter.add(system, "gas", 11, 25);
      Jobs.done(ShardingAdmin.get(system).erase("Meter", "oil", _ -> {}));
      Meter.add(system, "oil", 1, 5);
      Jobs.done(ShardingAdmin.get(system).backup(backups, false, _ -> {}));
    }
    try (Rig cluster =
        rig("new").settings("troupe.sharding { shards = 5, bootstrap = command }").startUnready()) {
      ActorSystem<?> system = cluster.system("node-1");
      Jobs.done(ShardingAdmin.get(system).restore(backups, _ -> {}));
      assertThat(Meter.queried(system, "gas")).containsExactly(21L, 22L, 23L, 24L, 25L);

      each(system, "gas", ProjectionSlot::resume);
      each(system, "oil", ProjectionSlot::resume);
      run(system, seen.byTag(system, "gas"));
      run(system, ofErased.byTag(system, "oil"));

      Seen.awaitCaughtUp(system, "gas");
      seen.awaitOnce(1, 25);
      ofErased.awaitOnce(1, 5);
      awaitNothingKept(system);
    }
  }

  @Test
  void an_imported_projection_gets_the_deleted_events_that_it_had_not_passed() {
    Path file = directory.resolve("store.jsonl");
    try (Rig cluster = rig("old").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      run(system, seen.byTag(system, "gas"));
      Meter.add(system, "gas", 1, 10);
      seen.awaitOnce(1, 10);
      awaitNothingKept(system);
      Meter.add(system, "gas", 11, 15);
      seen.awaitOnce(1, 15);
      each(system, "gas", ProjectionSlot::pause);
      Meter.add(system, "gas", 16, 30);
      ShardingAdmin admin = ShardingAdmin.get(system);
      Jobs.done(admin.export(file, _ -> {}));
      assertThat(Jobs.done(admin.importFrom(file, _ -> {})).refused()).isEmpty();
    }
    try (Rig cluster = rig("new").settings("troupe.sharding.shards = 5").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      assertThat(Jobs.done(admin.importFrom(file, _ -> {})).refused()).isEmpty();
      assertThat(Meter.queried(system, "gas")).containsExactly(26L, 27L, 28L, 29L, 30L);

      each(system, "gas", ProjectionSlot::resume);
      run(system, seen.byTag(system, "gas"));

      Seen.awaitCaughtUp(system, "gas");
      seen.awaitOnce(1, 30);
      awaitNothingKept(system);
      Copied repeated = Jobs.done(admin.importFrom(file, _ -> {}));
      assertThat(repeated.refused()).isEmpty();
      assertThat(repeated.events()).isZero();
      Meter.add(system, "gas", 31, 35);
      seen.awaitOnce(1, 35);
    }
  }

  @Test
  void an_import_keeps_deleted_events_also_for_a_projection_whose_offset_it_leaves_out() {
    Path file = directory.resolve("store.jsonl");
    try (Rig cluster = rig("old").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      run(system, seen.byTag(system, "gas"));
      each(system, "gas", ProjectionSlot::pause);
      Meter.add(system, "gas", 1, 10);
      Jobs.done(ShardingAdmin.get(system).export(file, _ -> {}));
    }
    try (Rig cluster = rig("new").onStart(Cart::init).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      Cart.add(system, "anna", "gas", 11);

      assertThat(Jobs.done(ShardingAdmin.get(system).importFrom(file, _ -> {})).warnings())
          .anyMatch(it -> it.contains("[gas] are left out"));

      assertThat(Waiting.get(new StoredProjections(system).statusOfAll())).hasSize(1);
      run(system, seen.byTag(system, "gas"));
      seen.awaitOnce(1, 11);
    }
  }

  @Test
  void an_import_goes_on_within_kept_events_and_deletes_also_the_highest() throws IOException {
    try (Rig cluster = rig("new").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      Waiting.get(new StoredProjections(system).slot("gas", "all").pause());
      Jobs.done(admin.importFrom(fileOf("'deletedTo':2", 3, 4, "first"), _ -> {}));
      String kept = "'deletedTo':6,'keptAfter':2";

      Copied other = Jobs.done(admin.importFrom(fileOf(kept, 3, 6, "other"), _ -> {}));
      Copied same = Jobs.done(admin.importFrom(fileOf(kept, 3, 6, "first"), _ -> {}));

      assertThat(other.refused()).containsOnlyKeys("Meter|gas");
      assertThat(same.refused()).isEmpty();
      assertThat(Meter.queried(system, "gas")).isEmpty();
      each(system, "gas", ProjectionSlot::resume);
      run(
          system,
          ReplicatedProjection.atLeastOnce(
              ProjectionId.of("gas", "all"),
              EventSourcedProvider.<String>eventsByTag(
                  system, ReplicatedReadJournal.IDENTIFIER, "gas"),
              () -> Handler.fromFunction(it -> seen.add(it.sequenceNr()))));
      seen.awaitOnce(3, 6);
    }
  }

  /** Returns an export of one history, whose events are texts. */
  private Path fileOf(String bounds, int first, int last, String text) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("{'format':'troupe-export','version':7}");
    lines.add("{'kind':'history','id':'Meter|gas',%s,'highest':%d}".formatted(bounds, last));
    for (int number = first; number <= last; number++) {
      lines.add(
          ("{'kind':'event','id':'Meter|gas','sequenceNr':%d,'timestamp':1,'tags':['gas'],"
                  + "'payload':{'serializer':20,'text':'%s'}}")
              .formatted(number, text));
    }
    lines.add(
        "{'kind':'end','histories':1,'events':%d,'snapshots':0,'states':0,'remembered':0}"
            .formatted(last - first + 1));
    return Files.writeString(
        directory.resolve(text + last + ".jsonl"), String.join("\n", lines).replace('\'', '"'));
  }

  @Test
  void a_cluster_at_level_7_refuses_a_backup_and_an_export_with_kept_events() {
    URI backups = directory.resolve("backups").toUri();
    Path file = directory.resolve("store.jsonl");
    try (Rig cluster = rig("old").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      Waiting.get(new StoredProjections(system).slot("gas", "all").pause());
      Meter.add(system, "gas", 1, 10);
      Jobs.done(ShardingAdmin.get(system).backup(backups, true, _ -> {}));
      Jobs.done(ShardingAdmin.get(system).export(file, _ -> {}));
    }
    String atLevel7 = "troupe.compatibility.max-level = 7\n";
    try (Rig cluster =
        rig("restored").settings(atLevel7 + "troupe.sharding.bootstrap = command").startUnready()) {
      assertThat(Waiting.get(ShardingAdmin.get(cluster.system("node-1")).restore(backups, _ -> {})))
          .asString()
          .contains("needs compatibility level 8");
    }
    try (Rig cluster = rig("imported").settings(atLevel7).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      assertThat(Waiting.get(ShardingAdmin.get(system).importFrom(file, _ -> {})))
          .asString()
          .contains("needs compatibility level 8");
      assertThat(Meter.queried(system, "gas")).isEmpty();
    }
  }

  @Test
  void an_imported_projection_refuses_a_reset_that_would_count_twice() {
    Path file = directory.resolve("store.jsonl");
    try (TestCluster cluster = onTestClock("old")) {
      ActorSystem<?> system = cluster.system("node-1");
      Popularity.init(system);
      Cart.add(system, "anna", "tea", 300);
      cluster.timePasses(ofDays(2));
      Jobs.done(ShardingAdmin.get(system).export(file, _ -> {}));
    }
    try (TestCluster cluster = onTestClock("new")) {
      ActorSystem<?> system = cluster.system("node-1");
      cluster.timePasses(ofDays(2));
      Jobs.done(ShardingAdmin.get(system).importFrom(file, _ -> {}));

      assertThatThrownBy(() -> each(system, "popularity", it -> it.reset(Offset.noOffset())))
          .hasMessageContaining("would count events twice");
    }
  }

  @Test
  void the_plan_of_an_undo_names_the_events_that_projections_may_have_skipped() {
    try (Rig cluster = rig("mended").onStart(Cart::init).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);
      for (long quantity : new long[] {1, 2, 100, 200}) {
        Cart.add(system, "anna", "tea", quantity);
      }
      Mend first = Mend.toEvent("Cart", 2);
      Jobs.done(admin.mend(first, planOf(admin, first).versions(), _ -> {}));
      assertThat(planOf(admin, Mend.undo("Cart")).changes().getFirst().notes())
          .anyMatch(it -> it.contains("the events 3-4 count again, but a projection"));

      Cart.add(system, "anna", "tea", 3);
      Cart.add(system, "anna", "tea", 4);
      Mend wider = Mend.toEvent("Cart", 1);
      Jobs.done(admin.mend(wider, planOf(admin, wider).versions(), _ -> {}));

      assertThat(planOf(admin, Mend.undo("Cart")).changes().getFirst().notes())
          .anyMatch(it -> it.contains("the events 2,5-6 count again, but a projection"));
    }
  }

  private static Mend.Plan planOf(ShardingAdmin admin, Mend mend) {
    return Jobs.done(admin.planMend(mend, List.of("anna"), _ -> {}));
  }

  @Test
  void a_new_projection_gets_no_event_that_a_repair_has_taken_back() {
    try (Rig cluster = rig("mended").onStart(Cart::init).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      for (long quantity : new long[] {1, 2, 100, 200}) {
        Cart.add(system, "anna", "tea", quantity);
      }
      ShardingAdmin admin = ShardingAdmin.get(system);
      Mend mend = Mend.toEvent("Cart", 2);
      Mend.Plan plan = Jobs.done(admin.planMend(mend, List.of("anna"), _ -> {}));
      Jobs.done(admin.mend(mend, plan.versions(), _ -> {}));
      Cart.add(system, "anna", "tea", 3);

      run(system, seen.byTag(system, "tea"));

      seen.awaitOnce(1, 3);
      assertThat(Meter.queried(system, "tea")).hasSize(5);
    }
  }

  @Test
  void an_event_that_comes_again_after_days_counts_once() {
    AtomicBoolean losesReplies = new AtomicBoolean(true);
    try (TestCluster cluster = onTestClock()) {
      ActorSystem<?> system = cluster.system("node-1");
      run(
          system,
          ReplicatedProjection.atLeastOnce(
              ProjectionId.of("total", "all"),
              Seen.tagged(system, "tea"),
              () ->
                  Handler.fromFunction(it ->
                      count(system, it)
                          .thenCompose(done ->
                              losesReplies.get()
                                  ? CompletableFuture.failedStage(new Exception("planted"))
                                  : CompletableFuture.completedStage(done)))));
      Cart.add(system, "anna", "tea", 300);
      Seen.await(system, "total", it -> it.state() == State.FAILING);
      each(system, "total", ProjectionSlot::pause);
      cluster.timePasses(ofDays(3));
      Waiting.untilAsserted(() -> assertThat(findings(system)).hasSize(1));

      losesReplies.set(false);
      each(system, "total", ProjectionSlot::resume);

      Seen.awaitCaughtUp(system, "total");
      assertThat(Item.total(system, "tea")).isEqualTo(300);
      cluster.timePasses(ofDays(1));
      assertThat(receipts(system)).isZero();
      Waiting.untilAsserted(() -> assertThat(findings(system)).isEmpty());
    }
  }

  @Test
  void a_reset_is_refused_once_it_would_count_twice() {
    try (TestCluster cluster = onTestClock()) {
      ActorSystem<?> system = cluster.system("node-1");
      Popularity.init(system);
      run(system, seen.byTag(system, "tea"));
      run(
          system,
          ReplicatedProjection.groupedWithin(
              ProjectionId.of("grouped", "all"),
              Seen.tagged(system, "rum"),
              () -> Handler.fromFunction(group -> count(system, group.getFirst()))));
      Cart.add(system, "anna", "tea", 300);
      Cart.add(system, "anna", "rum", 1);
      cluster.timePasses(ofHours(2));
      each(system, "popularity", it -> it.reset(Offset.noOffset()));
      cluster.timePasses(ofDays(2));
      Waiting.get(ProjectionWorkers.get(system).changeRanges("popularity", 1));
      cluster.timePasses(Duration.ZERO);

      for (String name : List.of("popularity", "grouped")) {
        assertThatThrownBy(() -> each(system, name, it -> it.reset(Offset.noOffset())))
            .hasMessageContaining("would count events twice")
            .hasMessageContaining("under a new name gets no deleted event");
      }
      each(system, "popularity", it -> it.resetToNumber(1)); // its offset is before that
      each(system, "tea", it -> it.reset(Offset.noOffset()));

      cluster.timePasses(Duration.ZERO);
      assertThat(Item.total(system, "tea")).isEqualTo(300);
      assertThat(seen.all).containsExactly(300L, 300L);
    }
  }
}
