package io.troupe.projection;

import static io.troupe.projection.Seen.tagged;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.spi.ProjectionStatus;
import io.troupe.sharding.spi.ProjectionStatus.State;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.internal.SourceProviderAdapter;
import org.apache.pekko.projection.javadsl.ActorHandler;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.testkit.javadsl.ProjectionTestKit;
import org.apache.pekko.projection.testkit.javadsl.TestSourceProvider;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.concurrent.Future;
import scala.jdk.javaapi.DurationConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/** Handlers that are actors, and projections that fail. Each test has a tag of its own. */
@Tag("full")
class HandlersTest {
  private static ActorTestKit kit;
  private static ActorSystem<?> system;

  private final Seen seen = new Seen();
  private final Set<ActorRef<Note>> actors = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isMended = new AtomicBoolean();

  private record Note(List<EventEnvelope<Cart.Added>> events, ActorRef<Done> replyTo) {}

  @BeforeAll
  static void start() {
    String settings =
        """
        pekko.jvm-exit-on-fatal-error = off
        pekko.cluster.sharded-daemon-process.keep-alive-interval = 200ms
        """;
    kit =
        ActorTestKit.create(
            ConfigFactory.load(
                ConfigFactory.parseString(settings)
                    .withFallback(ConfigFactory.parseResources("projection.conf"))));
    system = kit.system();
    Cart.init(system);
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  private static ActorRef<ProjectionBehavior.Command> run(Projection<?> projection) {
    return kit.spawn(ProjectionBehavior.create(projection));
  }

  private static Projection<?> of(
      String tag, Supplier<Handler<EventEnvelope<Cart.Added>>> handler) {
    return ReplicatedProjection.atLeastOnce(
        ProjectionId.of(tag, "all"), tagged(system, tag), handler);
  }

  private static ProjectionStatus failing(String name) {
    return Seen.await(system, name, it -> it.state() == State.FAILING).get(0);
  }

  /** Fails as code does that was compiled against another version of a library. */
  private <T> T onceMended(T value) {
    if (!isMended.get()) {
      throw new NoSuchMethodError("planted");
    }
    return value;
  }

  private Behavior<Note> noting() {
    return Behaviors.receiveMessage(note -> {
      note.events().forEach(it -> seen.add(it.event().quantity()));
      note.replyTo().tell(Done.done());
      return Behaviors.same();
    });
  }

  private CompletionStage<Done> ask(ActorRef<Note> actor, List<EventEnvelope<Cart.Added>> events) {
    actors.add(actor);
    return AskPattern.ask(
        actor, replyTo -> new Note(events, replyTo), PATIENCE, system.scheduler());
  }

  private <E> Handler<E> asking(
      Behavior<Note> behavior, Function<E, List<EventEnvelope<Cart.Added>>> events) {
    return new ActorHandler<E, Note>(behavior) {
      @Override
      public CompletionStage<Done> process(ActorRef<Note> actor, E envelope) {
        return ask(actor, events.apply(envelope));
      }
    };
  }

  /** Returns events that need no query, and so also serve on Pekko 1.1. */
  private static TestSourceProvider<Long, EventEnvelope<Cart.Added>> events(int last) {
    return TestSourceProvider.<Long, EventEnvelope<Cart.Added>>create(
            Source.range(1, last)
                .map(it ->
                    EventEnvelope.create(
                        Offset.sequence(it), "Cart|a", it, new Cart.Added("tea", it), 0)),
            EventEnvelope::sequenceNr)
        .withStartSourceFrom((Long stored, Long offset) -> offset <= stored);
  }

  private void awaitEndOfOnlyActor() {
    assertThat(actors).hasSize(1);
    kit.createTestProbe().expectTerminated(actors.iterator().next(), PATIENCE);
  }

  @Test
  void the_actor_of_a_handler_outlasts_a_failure_and_ends_with_the_projection() {
    ActorRef<ProjectionBehavior.Command> worker =
        run(
            ReplicatedProjection.atLeastOnce(
                ProjectionId.of("actor", "all"),
                events(3),
                () ->
                    asking(
                        noting(),
                        it -> List.of(it.event().quantity() == 2 ? onceMended(it) : it))));

    assertThat(failing("actor").failure()).contains("java.lang.NoSuchMethodError");
    isMended.set(true);
    seen.awaitOnce(1, 3);
    worker.tell(ProjectionBehavior.stopMessage());
    awaitEndOfOnlyActor();
  }

  @Test
  void an_actor_handles_groups_in_the_test_kit_for_java() {
    Projection<?> projection =
        ReplicatedProjection.groupedWithin(
                ProjectionId.of("groups", "all"), events(3), () -> asking(noting(), group -> group))
            .withGroup(3, PATIENCE);

    ProjectionTestKit.create(system)
        .run(projection, PATIENCE, () -> assertThat(seen.all).containsExactly(1L, 2L, 3L));
    awaitEndOfOnlyActor();
  }

  @Test
  void an_actor_handles_events_in_the_test_kit_for_scala() {
    Projection<?> projection =
        io.troupe.projection.scaladsl.ReplicatedProjection.atMostOnce(
            ProjectionId.of("scala", "all"),
            new SourceProviderAdapter<>(events(2)),
            () ->
                new org.apache.pekko.projection.scaladsl.ActorHandler<
                    EventEnvelope<Cart.Added>, Note>(noting()) {
                  @Override
                  public Future<Done> process(
                      ActorRef<Note> actor, EventEnvelope<Cart.Added> envelope) {
                    return FutureConverters.asScala(ask(actor, List.of(envelope)));
                  }
                });

    org.apache.pekko.projection.testkit.scaladsl.ProjectionTestKit.apply(system)
        .run(
            projection,
            DurationConverters.toScala(PATIENCE),
            () -> {
              assertThat(seen.all).containsExactly(1L, 2L);
              return BoxedUnit.UNIT;
            });
    awaitEndOfOnlyActor();
  }

  @Test
  void an_actor_that_cannot_start_fails_its_projection_and_is_started_again() {
    run(of("setup", () -> asking(Behaviors.setup(context -> onceMended(noting())), List::of)));

    assertThat(failing("setup").failure()).contains("java.lang.NoSuchMethodError");
    isMended.set(true);
    Cart.add(system, "setup", 1, 2);
    seen.awaitOnce(1, 2);
  }

  @Test
  void a_new_projection_whose_handler_cannot_be_made_is_listed_as_failing() {
    Supplier<Handler<EventEnvelope<Cart.Added>>> handler =
        () -> {
          if (!isMended.get()) {
            throw new ArithmeticException();
          }
          return seen.handler();
        };
    ProjectionWorkers.get(system).init("new", 1, number -> of("new", handler));

    assertThat(failing("new").failure()).contains("java.lang.ArithmeticException");
    Waiting.untilAsserted(() ->
        assertThat(Waiting.get(new StoredProjections(system).statusOfLed()))
            .as("what the gauges show")
            .anyMatch(it -> it.name().equals("new") && it.state() == State.FAILING));
    isMended.set(true);
    Cart.add(system, "new", 1, 2);
    seen.awaitOnce(1, 2);
  }

  @Test
  void workers_whose_projections_cannot_be_made_are_listed_as_failing_until_they_can() {
    ProjectionWorkers workers = ProjectionWorkers.get(system);
    workers.init("fixed", 1, number -> onceMended(seen.byTag(system, "fixed")));
    workers.initBySlices(
        "ranges",
        1,
        range ->
            onceMended(
                ReplicatedProjection.atLeastOnce(
                    range.id(),
                    StateChanges.bySlices(system, "None", range.min(), range.max()),
                    () -> Handler.fromFunction(change -> seen.add(0)))));

    assertThat(failing("fixed").failure()).contains("java.lang.NoSuchMethodError");
    assertThat(failing("ranges").failure()).contains("java.lang.NoSuchMethodError");
    isMended.set(true);

    Seen.await(system, "ranges", it -> it.state() == State.RUNNING);
    Seen.await(system, "fixed", it -> it.state() == State.RUNNING && it.key().equals("all"));
  }

  @Test
  void an_event_that_needs_a_missing_class_fails_only_its_projection() {
    Cart.add(system, "bert", "unlinked", Cart.UNLINKED);
    ActorRef<ProjectionBehavior.Command> worker = run(of("unlinked", seen::handler));

    ProjectionStatus status = failing("unlinked");
    worker.tell(ProjectionBehavior.stopMessage());

    assertThat(status.failure()).contains("java.lang.NoClassDefFoundError");
    assertThat(status.next()).map(ProjectionStatus.Next::persistenceId).contains("Cart|bert");
  }

  @Test
  void an_unreadable_event_is_named_and_a_reset_skips_no_other() {
    Cart.add(system, "readable", "broken", 1);
    Cart.add(system, "anna", "other", 1);
    Cart.add(system, "anna", "broken", Cart.UNREADABLE);
    Cart.add(system, "readable", "broken", 2);
    Projection<?> projection =
        ReplicatedProjection.groupedWithin(
                ProjectionId.of("broken", "all"),
                tagged(system, "broken"),
                () ->
                    Handler.fromFunction(group ->
                        group.stream().map(it -> seen.add(it.event().quantity())).toList().get(0)))
            .withGroup(10, Duration.ofMillis(200));
    ActorRef<ProjectionBehavior.Command> worker = run(projection);

    ProjectionStatus status = failing("broken");
    worker.tell(ProjectionBehavior.stopMessage());
    kit.createTestProbe().expectTerminated(worker, PATIENCE);

    ProjectionStatus.Next next = status.next().orElseThrow();
    assertThat(status.failure()).contains("java.io.InvalidObjectException");
    assertThat(next).isEqualTo(new ProjectionStatus.Next("Cart|anna", 2, next.offset()));
    ProjectionTestKit.create(system)
        .runWithTestSink(
            projection,
            probe ->
                assertThat(probe.request(1).expectError())
                    .hasMessageContainingAll(
                        "event 2 of Cart|anna", "planted", "offset " + next.offset()));

    Waiting.get(new StoredProjections(system).slot("broken", "all").resetToNumber(next.offset()));
    run(projection);
    seen.awaitOnce(1, 2);
  }
}
