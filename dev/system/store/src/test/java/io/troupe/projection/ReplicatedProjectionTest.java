package io.troupe.projection;

import static io.troupe.projection.Seen.tagged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.rig.Jobs;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.sharding.spi.ProjectionClaim;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.ProjectionStatus;
import io.troupe.sharding.spi.ProjectionStatus.State;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.projection.HandlerRecoveryStrategy;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionContext;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.javadsl.AtLeastOnceProjection;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.ProjectionManagement;
import org.apache.pekko.projection.testkit.javadsl.ProjectionTestKit;
import org.apache.pekko.projection.testkit.javadsl.TestSourceProvider;
import org.apache.pekko.stream.javadsl.FlowWithContext;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** Projections on a store in one ActorSystem. Each test has an item, and so a tag, of its own. */
@Tag("ci")
class ReplicatedProjectionTest {
  private static ActorTestKit kit;
  private static ActorSystem<?> system;
  private static StoredProjections store;

  private final Seen seen = new Seen();

  @BeforeAll
  static void start() {
    kit = ActorTestKit.create(ConfigFactory.load("projection"));
    system = kit.system();
    Cart.init(system);
    Item.init(system);
    store = new StoredProjections(system);
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  private static ActorRef<ProjectionBehavior.Command> run(Projection<?> projection) {
    return kit.spawn(ProjectionBehavior.create(projection));
  }

  private static void end(ActorRef<ProjectionBehavior.Command> worker) {
    worker.tell(ProjectionBehavior.stopMessage());
    kit.createTestProbe().expectTerminated(worker, Waiting.PATIENCE);
  }

  /**
   * Runs a projection twice, and requires that the second run goes on where the first has ended.
   */
  private void goesOn(String item, Projection<?> projection) {
    Cart.add(system, item, 1, 5);
    ActorRef<ProjectionBehavior.Command> first = run(projection);
    seen.awaitOnce(1, 5);
    end(first);
    Cart.add(system, item, 6, 8);
    ActorRef<ProjectionBehavior.Command> second = run(projection);
    seen.awaitOnce(1, 8);
    end(second);
    assertThat(Seen.awaitCaughtUp(system, item))
        .map(ProjectionStatus::state)
        .containsOnly(State.STOPPED);
  }

  @Test
  void at_least_once_goes_on_where_it_has_stopped() {
    goesOn("tea", seen.byTag(system, "tea").withSaveOffset(100, Duration.ofHours(1)));
  }

  @Test
  void at_most_once_goes_on_where_it_has_stopped() {
    goesOn(
        "rum",
        ReplicatedProjection.atMostOnce(
            ProjectionId.of("rum", "all"), tagged(system, "rum"), seen::handler));
  }

  @Test
  void groups_go_on_where_they_have_stopped() {
    goesOn(
        "oil",
        ReplicatedProjection.groupedWithin(
                ProjectionId.of("oil", "all"),
                tagged(system, "oil"),
                () ->
                    Handler.fromFunction(group -> {
                      assertThat(group).hasSizeLessThanOrEqualTo(2);
                      group.forEach(it -> seen.add(it.event().quantity()));
                      return CompletableFuture.completedFuture(Done.done());
                    }))
            .withGroup(2, Duration.ofMillis(50)));
  }

  @Test
  void a_flow_goes_on_where_it_has_stopped() {
    goesOn(
        "jam",
        ReplicatedProjection.atLeastOnceFlow(
            ProjectionId.of("jam", "all"),
            tagged(system, "jam"),
            FlowWithContext.<EventEnvelope<Cart.Added>, ProjectionContext>create()
                .mapAsync(2, it -> seen.add(it.event().quantity()))));
  }

  @Test
  void a_projection_of_the_scala_api_goes_on_where_it_has_stopped() {
    goesOn(
        "nut",
        io.troupe.projection.scaladsl.ReplicatedProjection.atLeastOnce(
            ProjectionId.of("nut", "all"),
            org.apache.pekko.projection.eventsourced.scaladsl.EventSourcedProvider
                .<Cart.Added>eventsByTag(system, ReplicatedReadJournal.IDENTIFIER, "nut"),
            () ->
                new org.apache.pekko.projection.scaladsl.Handler<EventEnvelope<Cart.Added>>() {
                  @Override
                  public Future<Done> process(EventEnvelope<Cart.Added> envelope) {
                    return FutureConverters.asScala(seen.add(envelope.event().quantity()));
                  }
                }));
  }

  @Test
  void pekkos_test_kit_runs_a_projection() {
    Cart.add(system, "fig", 1, 3);

    ProjectionTestKit.create(system)
        .run(
            seen.byTag(system, "fig"),
            Waiting.PATIENCE,
            () -> assertThat(seen.all).containsExactly(1L, 2L, 3L));
  }

  @Test
  void changes_of_durable_states_are_projected_by_tag_and_by_slices() {
    ProjectionWorkers workers = ProjectionWorkers.get(system);
    Seen bySlices = new Seen();
    workers.init(
        "states",
        1,
        number ->
            states(ProjectionId.of("states", "all"), StateChanges.byTag(system, "items"), seen));
    workers.initBySlices(
        "sliced-states",
        2,
        range ->
            states(
                range.id(),
                StateChanges.bySlices(system, "Item", range.min(), range.max()),
                bySlices));

    Waiting.get(
        ReplicatedSharding.get(system)
            .entityRefFor(Item.TYPE, "ink")
            .<Done>ask(replyTo -> new Item.Count(4711, replyTo), Waiting.PATIENCE));

    Seen.awaitCaughtUp(system, "states");
    Waiting.untilAsserted(() -> assertThat(bySlices.all).containsOnlyOnce(4711L));
    assertThat(seen.all).containsOnlyOnce(4711L);
  }

  private static Projection<?> states(ProjectionId id, StateChanges<Long> changes, Seen into) {
    return ReplicatedProjection.atLeastOnce(
        id,
        changes,
        () -> Handler.fromFunction(it -> into.add(((UpdatedDurableState<Long>) it).value())));
  }

  @Test
  void pekkos_management_pauses_resumes_and_moves_a_projection() {
    ProjectionId id = ProjectionId.of("egg", "all");
    ProjectionManagement management = ProjectionManagement.get(system);
    ProjectionWorkers.get(system).init("egg", 1, number -> seen.byTag(system, "egg"));
    Cart.add(system, "egg", 1, 2);
    seen.awaitOnce(1, 2);

    Waiting.get(management.pause(id));
    Offset second = Waiting.get(management.<Offset>getOffset(id)).orElseThrow();
    Cart.add(system, "egg", 3, 4);
    assertThat(Waiting.get(management.isPaused(id))).isTrue();
    ProjectionStatus paused = Seen.await(system, "egg", it -> it.state() == State.PAUSED).get(0);
    assertThat(paused.lag().orElseThrow().waiting()).isEqualTo(2);
    seen.awaitOnce(1, 2);

    Waiting.get(management.resume(id));
    seen.awaitOnce(1, 4);
    seen.all.clear();
    Waiting.get(management.updateOffset(id, second));
    seen.awaitOnce(3, 4);
    seen.all.clear();
    Waiting.get(management.clearOffset(id));
    seen.awaitOnce(1, 4);
  }

  @Test
  void a_worker_notices_what_an_operator_has_stored() {
    ProjectionSlot slot = store.slot("rye", "all");
    run(seen.byTag(system, "rye").withSaveOffset(100, Duration.ofHours(1)));
    Cart.add(system, "rye", 1, 2);
    seen.awaitOnce(1, 2);

    Waiting.get(slot.pause());
    Cart.add(system, "rye", 3, 4);
    Waiting.get(slot.resume());
    seen.awaitOnce(1, 4);

    seen.all.clear();
    Waiting.get(slot.reset(Offset.noOffset()));
    seen.awaitOnce(1, 4);
  }

  @Test
  void an_old_worker_cannot_move_an_offset() {
    ProjectionSlot slot = store.slot("fenced", "all");
    ProjectionClaim old = Waiting.get(slot.claim(Optional.empty(), () -> false));
    Waiting.get(old.save(Offset.sequence(1)));
    ProjectionClaim next = Waiting.get(slot.claim(Optional.empty(), () -> false));
    Waiting.get(slot.claim(Optional.empty(), () -> true));

    assertThatThrownBy(() -> Waiting.get(old.save(Offset.sequence(9))))
        .hasStackTraceContaining("has lost the offset");
    Waiting.get(old.release(Optional.of(Offset.sequence(9)), Optional.empty()));

    assertThat(old.verdict()).isEqualTo(ProjectionClaim.Verdict.TAKEN);
    assertThat(Waiting.get(slot.offset())).contains(Offset.sequence(1));
    Waiting.get(next.save(Offset.sequence(2)));
  }

  @Test
  void a_handler_that_keeps_failing_gets_only_that_event_again() {
    AtomicBoolean isMended = new AtomicBoolean();
    Cart.add(system, "ham", 1, 4);
    run(
        ReplicatedProjection.atLeastOnce(
                ProjectionId.of("ham", "all"),
                tagged(system, "ham"),
                () ->
                    Handler.fromFunction(it ->
                        it.event().quantity() == 3 && !isMended.get()
                            ? CompletableFuture.failedFuture(new ArithmeticException("of anna"))
                            : seen.add(it.event().quantity())))
            .withSaveOffset(100, Duration.ofHours(1)));

    ProjectionStatus failing = Seen.await(system, "ham", it -> it.state() == State.FAILING).get(0);
    isMended.set(true);

    assertThat(failing.failure()).contains("java.lang.ArithmeticException");
    assertThat(failing.lag().orElseThrow().waiting()).isEqualTo(2);
    seen.awaitOnce(1, 4);
  }

  @Test
  void a_recovery_strategy_skips_an_event() {
    Cart.add(system, "cod", 1, 3);
    run(
        ReplicatedProjection.atLeastOnce(
                ProjectionId.of("cod", "all"),
                tagged(system, "cod"),
                () ->
                    Handler.fromFunction(it ->
                        it.event().quantity() == 1
                            ? CompletableFuture.failedFuture(new ArithmeticException())
                            : seen.add(it.event().quantity())))
            .withRecoveryStrategy(HandlerRecoveryStrategy.skip()));

    seen.awaitOnce(2, 3);
  }

  /** Returns the numbers from 1 on, each as its own offset. */
  private static TestSourceProvider<Long, Long> numbers(int last) {
    return TestSourceProvider.<Long, Long>create(Source.range(1, last).map(Long::valueOf), it -> it)
        .withStartSourceFrom((Long stored, Long offset) -> offset <= stored);
  }

  @Test
  void at_most_once_loses_nothing_in_an_orderly_stop() {
    Projection<Long> projection =
        ReplicatedProjection.atMostOnce(
            ProjectionId.of("busy", "all"),
            numbers(1_000_000),
            () -> Handler.fromFunction(seen::add));

    for (int round = 0; round < 5; round++) {
      int before = seen.all.size();
      ActorRef<ProjectionBehavior.Command> worker = run(projection);
      Waiting.until("an envelope", () -> seen.all.size() > before);
      end(worker);

      assertThat(Waiting.get(store.slot("busy", "all").offset())).contains((long) seen.all.size());
    }
  }

  /** Returns a projection of 1 and 2 whose handler fails at 2, and completes the future then. */
  private AtLeastOnceProjection<Long, Long> failingAtTwo(
      String name, CompletableFuture<Done> failed) {
    return ReplicatedProjection.atLeastOnce(
            ProjectionId.of(name, "all"),
            numbers(2),
            () ->
                Handler.fromFunction(it -> {
                  if (it == 2) {
                    failed.complete(Done.done());
                    throw new ArithmeticException();
                  }
                  return seen.add(it);
                }))
        .withSaveOffset(100, Duration.ofHours(1));
  }

  @Test
  void a_stop_skips_no_envelope_that_has_retries_left() {
    CompletableFuture<Done> failed = new CompletableFuture<>();
    ActorRef<ProjectionBehavior.Command> worker =
        run(
            failingAtTwo("retried", failed)
                .withRecoveryStrategy(
                    HandlerRecoveryStrategy.retryAndSkip(100_000, Duration.ofMillis(10))));
    Waiting.get(failed);
    Seen.await(system, "retried", it -> it.state() == State.RUNNING);

    end(worker);

    Seen.await(system, "retried", it -> it.state() == State.STOPPED);
    assertThat(Waiting.get(store.slot("retried", "all").offset())).contains(1L);
  }

  @Test
  void a_failing_handler_has_its_last_offset_stored_whatever_its_class() {
    ActorRef<ProjectionBehavior.Command> worker =
        run(failingAtTwo("longs", new CompletableFuture<>()));

    ProjectionStatus failing =
        Seen.await(system, "longs", it -> it.state() == State.FAILING).get(0);
    end(worker);

    assertThat(failing.offset()).contains(1L);
  }

  @Test
  void a_reset_to_a_number_keeps_the_class_of_the_offsets() {
    ProjectionSlot slot = store.slot("numbered", "all");
    Map.<Object, Object>of(Offset.sequence(9), Offset.sequence(5), 9L, 5L, 9, 5)
        .forEach((before, after) -> {
          Waiting.get(slot.reset(before));
          Waiting.get(slot.resetToNumber(5));
          assertThat(Waiting.get(slot.offset())).contains(after);
        });

    Waiting.get(slot.reset("page-9"));
    assertThatThrownBy(() -> Waiting.get(slot.resetToNumber(5)))
        .hasStackTraceContaining("has offsets of class java.lang.String");
    assertThat(Waiting.get(slot.offset())).contains("page-9");
  }

  @Test
  void a_first_offset_that_does_not_fit_the_source_is_named() {
    Waiting.get(ProjectionWorkers.get(system).startFrom(ProjectionId.of("unfit", "all"), 42L));

    ProjectionTestKit.create(system)
        .runWithTestSink(
            seen.byTag(system, "unfit"),
            probe ->
                assertThat(probe.request(1).expectError())
                    .hasMessageContaining("java.lang.Long, and its source needs a Sequence"));
  }

  @Test
  void an_operator_reaches_the_ranges_whose_workers_have_not_started() {
    StoredProjections.Ranges ranges = Waiting.get(store.ranges("late", 2));
    Waiting.get(ranges.slot(0).reset(Offset.sequence(1)));

    Waiting.get(store.slots("late")).forEach(slot -> Waiting.get(slot.pause()));

    assertThat(Waiting.get(ranges.slot(1).isPaused())).isTrue();
  }

  @Test
  void an_operator_reaches_the_new_ranges_during_a_change() {
    ProjectionSlot old = Waiting.get(store.ranges("changing", 1)).slot(0);
    ProjectionClaim slow = Waiting.get(old.claim(Optional.empty(), () -> false));
    CompletionStage<Done> change = store.changeRanges("changing", 2);
    Waiting.until(
        "the range is retired",
        () -> {
          Waiting.get(slow.refresh());
          return slow.verdict() == ProjectionClaim.Verdict.RESTART;
        });

    CompletionStage<List<ProjectionSlot>> slots = store.slots("changing");
    Waiting.get(slow.release(Optional.empty(), Optional.empty()));

    assertThat(Waiting.get(slots)).map(ProjectionSlot::key).containsExactly("0-511", "512-1023");
    Waiting.get(change);
  }

  @Test
  void the_name_of_an_erased_projection_serves_again_although_its_ranges_had_changed() {
    Waiting.get(store.ranges("oat", 2));
    Waiting.get(store.changeRanges("oat", 1));
    for (String id : List.of("troupe-projection|oat|0-1023", "troupe-projection|oat")) {
      // A deletion leaves what an erasure leaves, and takes no seconds.
      Waiting.get(states().deleteObject(id, Waiting.get(states().getObject(id)).revision() + 1));
    }

    ProjectionSlot again = Waiting.get(store.ranges("oat", 2)).slot(0);

    assertThat(Waiting.get(again.claim(Optional.empty(), () -> false)).isIdle()).isFalse();
  }

  @Test
  void ranges_are_divided_and_merged_without_a_gap_or_a_repeat() {
    ProjectionWorkers workers = ProjectionWorkers.get(system);
    workers.initBySlices("pea", 2, range -> seen.bySlices(system, range, "pea"));
    Cart.add(system, "pea", 1, 20);
    seen.awaitOnce(1, 20);

    CompletableFuture<Done> divided = workers.changeRanges("pea", 5).toCompletableFuture();
    Cart.add(system, "pea", 21, 40);
    Waiting.get(divided);
    seen.awaitOnce(1, 40);

    // One range falls behind the others, so the merged one begins before what those have handled.
    Waiting.get(store.slot("pea", "0-203").pause());
    Cart.add(system, "pea", 41, 70);
    Seen.await(
        system,
        "pea",
        it -> it.key().equals("0-203") || it.lag().filter(lag -> lag.waiting() == 0).isPresent());
    assertThat(seen.all).hasSizeLessThan(70);
    Waiting.get(workers.changeRanges("pea", 1));
    Waiting.get(workers.changeRanges("pea", 2));
    assertThat(Seen.await(system, "pea", it -> it.state() == State.PAUSED))
        .map(ProjectionStatus::key)
        .containsExactly("0-511", "512-1023");
    Waiting.get(store.slots("pea")).forEach(slot -> Waiting.get(slot.resume()));

    Cart.add(system, "pea", 71, 80);
    Seen.awaitCaughtUp(system, "pea");
    seen.awaitOnce(1, 80);
  }

  @Test
  @Tag("full")
  void an_entity_that_was_erased_is_counted_again_from_its_first_event() {
    Popularity.init(system);
    Cart.add(system, "erased", "gin", 5);
    Waiting.untilAsserted(() -> assertThat(Item.total(system, "gin")).isEqualTo(5));

    Jobs.done(ShardingAdmin.get(system).erase("Cart", "erased", progress -> {}));
    Cart.add(system, "erased", "gin", 5);
    Waiting.untilAsserted(() -> assertThat(Item.total(system, "gin")).isEqualTo(10));

    Waiting.get(store.slots("popularity")).forEach(it -> Waiting.get(it.reset(Offset.noOffset())));
    Seen.awaitCaughtUp(system, "popularity");
    assertThat(Item.total(system, "gin")).isEqualTo(10);
  }

  @Test
  @Tag("full")
  void a_projection_that_is_of_no_use_any_more_can_be_erased() {
    Waiting.get(store.slot("gone", "all").reset(7L));

    Jobs.done(ShardingAdmin.get(system).erase("troupe-projection", "gone|all", progress -> {}));

    assertThat(Waiting.get(store.slots("gone"))).isEmpty();
  }

  @Test
  void a_first_offset_counts_only_until_another_is_stored() {
    ProjectionId id = ProjectionId.of("yam", "all");
    Cart.add(system, "yam", 1, 4);
    Offset offset =
        Waiting.get(
                Waiting.get(
                        tagged(system, "yam")
                            .source(() -> CompletableFuture.completedFuture(Optional.empty())))
                    .drop(1)
                    .runWith(Sink.head(), system))
            .offset();

    Waiting.get(ProjectionWorkers.get(system).startFrom(id, offset));
    ActorRef<ProjectionBehavior.Command> worker = run(seen.byTag(system, "yam"));
    seen.awaitOnce(3, 4);
    end(worker);
    Waiting.get(ProjectionWorkers.get(system).startFrom(id, offset));

    assertThat(Waiting.get(store.slot("yam", "all").offset()).orElseThrow()).isNotEqualTo(offset);
  }

  @Test
  void an_offset_of_another_class_fails_before_the_handler_gets_its_envelope() {
    Projection<Long> projection =
        ReplicatedProjection.atLeastOnce(
            ProjectionId.of("odd", "all"),
            TestSourceProvider.<Instant, Long>create(Source.single(1L), Instant::ofEpochSecond),
            () -> Handler.fromFunction(seen::add));
    List<Throwable> failures = new CopyOnWriteArrayList<>();

    ProjectionTestKit.create(system)
        .runWithTestSink(projection, probe -> failures.add(probe.request(1).expectError()));

    assertThat(failures.get(0))
        .hasMessage(
            "Troupe cannot store an offset of class java.time.Instant: let the SourceProvider give"
                + " a Sequence, a TimeBasedUUID, a String, a Long or an Integer");
    assertThat(seen.all).isEmpty();
  }

  @Test
  void wrong_names_and_numbers_are_refused() {
    ProjectionWorkers workers = ProjectionWorkers.get(system);

    workers.init("twice", 1, any -> seen.byTag(system, "twice"));
    assertThatThrownBy(() -> workers.init("twice", 1, any -> null))
        .hasMessageContaining("start each name once");
    assertThatThrownBy(() -> workers.init("a b", 1, any -> null)).hasMessageContaining("letters");
    assertThatThrownBy(() -> workers.init("a", 0, any -> null)).hasMessageContaining("1 to 1024");
    assertThatThrownBy(() -> workers.changeRanges("a", 257)).hasMessageContaining("1 to 256");
    assertThatThrownBy(() -> workers.startFrom(ProjectionId.of("a|b", "c"), 1L))
        .hasMessageContaining("choose a name without");
    assertThatThrownBy(() -> Waiting.get(workers.changeRanges("unknown", 2)))
        .hasStackTraceContaining("no projection unknown was started with initBySlices");
  }

  @Test
  void each_class_of_offset_comes_back_and_is_no_state_of_the_application() {
    ProjectionSlot slot = store.slot("classes", "all");
    UUID uuid = UUID.fromString("c232ab00-9414-11ec-b3c8-9f6bdeced846");
    for (Object offset : List.of(Offset.sequence(0), Offset.timeBasedUUID(uuid), "", -7L, 7)) {
      Waiting.get(slot.reset(offset));
      assertThat(Waiting.get(slot.offset())).contains(offset);
    }

    assertThat(
            Waiting.get(
                states().currentPersistenceIds(Optional.empty(), 1000).runWith(Sink.seq(), system)))
        .noneMatch(id -> id.startsWith("troupe-"));
  }

  @Test
  void an_offset_of_a_later_release_is_refused() {
    Waiting.get(states().upsertObject("troupe-projection|later|all", 1, new byte[] {8, 2}, ""));
    try {
      assertThatThrownBy(() -> Waiting.get(store.slot("later", "all").offset()))
          .hasStackTraceContaining("upgrade this node");
    } finally {
      Waiting.get(states().deleteObject("troupe-projection|later|all", 2));
    }
  }

  @Test
  void the_key_of_an_event_is_the_same_as_ever() {
    assertThat(EventKeys.of("p", EventEnvelope.create(Offset.sequence(9), "Cart|a", 2, "e", 3)))
        .isEqualTo(
            EventKeys.of("p", new UpdatedDurableState<>("Cart|a", 2, "s", Offset.noOffset(), 3)))
        .isEqualTo("p|-_vzdAjTwFGb5QOKJUznf7AB");
  }

  private static ReplicatedStateStore states() {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER);
  }
}
