package io.troupe.sharding.clock;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Troupe;
import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.rig.Jobs;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.View;
import io.troupe.sharding.clock.Diary.After;
import io.troupe.sharding.clock.Diary.Command;
import io.troupe.sharding.clock.Diary.Entry;
import io.troupe.sharding.clock.Diary.Every;
import io.troupe.sharding.clock.Diary.FailBefore;
import io.troupe.sharding.clock.Diary.Later;
import io.troupe.sharding.clock.Diary.Note;
import io.troupe.sharding.clock.Diary.Read;
import io.troupe.sharding.clock.Diary.Send;
import io.troupe.sharding.clock.Diary.State;
import io.troupe.sharding.internal.node.Shortage;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules by which a test's clock moves, and what makes it give up. */
@Tag("full")
class TimePassesTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration YEAR = ofDays(365);

  @TempDir private Path directory;
  private DurableEffects<Command, Entry, State> effects = Diary.EFFECTS;
  private final List<Instant> failures = new CopyOnWriteArrayList<>();
  private TestCluster cluster;

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void a_timer_fires_at_its_millisecond_and_not_before() {
    start();
    ask("anna", new Later(ofHours(1), new Note()));

    cluster.timePasses(ofHours(1).minusMillis(1));
    assertThat(ask("anna", new Read())).isEqualTo(new State(1, START));

    cluster.timePasses(ofMillis(1));
    assertThat(ask("anna", new Read())).isEqualTo(new State(2, START.plus(ofHours(1))));
  }

  @Test
  void a_key_lasts_for_its_retention_and_no_longer_also_across_a_restart() {
    start();
    assertThat(noteWithKey().entries()).isEqualTo(1);

    cluster.timePasses(ofHours(24));
    assertThat(noteWithKey().entries()).isEqualTo(1);

    cluster.kill("node-1");
    cluster.start("node-1");
    cluster.timePasses(Duration.ofSeconds(1));
    assertThat(noteWithKey().entries()).isEqualTo(2);
  }

  /** The second timer is due during the pause of the first. */
  @Test
  void a_timer_whose_write_lacks_room_is_not_overtaken() {
    start();
    Every second = new Every(ofHours(1).plusMillis(100));
    Later first = new Later(ofHours(1), new Note());
    ask("anna", first);
    ask("anna", second);

    Shortage shortage = new Shortage(system());
    cluster.timePasses(ofHours(1));
    shortage.end();
    cluster.timePasses(ofMinutes(1));

    List<Entry> entries =
        get(
            PersistenceQuery.get(system())
                .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
                .currentEventsByPersistenceId("Diary|anna", 0, Long.MAX_VALUE)
                .map(it -> (Entry) it.event())
                .runWith(Sink.seq(), system()));
    assertThat(entries).map(Entry::what).containsExactly(first, second, new Note(), second);
    assertThat(entries.get(2).time()).isAfter(START.plus(ofHours(1)));
  }

  /** The pauses are 0.2, 0.4, 0.8 and 1.6 s. */
  @Test
  void the_pauses_of_a_failing_send_pass_with_the_clock() {
    start();
    ask("anna", new Send("Diary", "ben", new FailBefore(START.plusSeconds(2))));

    cluster.timePasses(YEAR);

    assertThat(ask("ben", new Read())).isEqualTo(new State(1, START.plusSeconds(3)));
    assertThat(failures)
        .map(time -> Duration.between(START, time).toMillis())
        .containsExactly(0L, 200L, 600L, 1_400L);
  }

  @Test
  void a_send_that_never_succeeds_is_named_with_its_cause() {
    start();
    ask("anna", new Send("Unknown", "ben", new Note()));

    cluster.timePasses(ofMinutes(10));

    assertGivesUp(
        "the outbox message from Diary|anna to Unknown|ben has failed", "Unknown is not started");
    assertThat(cluster.clock().instant()).isBefore(START.plus(ofHours(1)));
  }

  @Test
  void time_passes_beside_a_paused_call_which_is_given_up_without_an_attempt_when_it_is_resumed() {
    DurableCall<String, String> call = DurableCall.of("charge", String.class, String.class);
    effects =
        Diary.EFFECTS
            .on(
                Entry.class,
                (state, entry, out) -> {
                  if (entry.what() instanceof Note) {
                    out.call(call, "visa");
                  }
                })
            .onResult(call, (card, paid) -> new Diary.Read(), (card, why) -> new Diary.Read());
    start();
    for (ActorSystem<?> system : cluster.systems()) {
      ReplicatedSharding.get(system)
          .serve(
              call,
              (card, key) -> {
                failures.add(cluster.clock().instant());
                return CompletableFuture.completedFuture("paid");
              },
              CallPolicy.backoff(ofHours(1), ofHours(1)).giveUpAfter(ofDays(1)));
    }
    ShardingAdmin admin = ShardingAdmin.get(cluster.systems().get(0));
    Jobs.done(admin.pauseCalls("charge"));
    ask("anna", new Note());

    cluster.timePasses(ofDays(2));
    assertThat(ask("anna", new Diary.Read())).isEqualTo(new State(1, START));
    Jobs.done(admin.resumeCalls("charge"));
    cluster.timePasses(ofDays(1));

    assertThat(failures).isEmpty();
    assertThat(ask("anna", new Diary.Read())).isEqualTo(new State(2, START.plus(ofDays(2))));
  }

  @Test
  void time_passes_beside_a_stashed_ask_and_a_cancelled_call_that_is_silent() {
    DurableCall<String, State> asking = DurableCall.of("ask", String.class, State.class);
    DurableCall<String, String> silent = DurableCall.of("silent", String.class, String.class);
    effects =
        Diary.EFFECTS.on(
            Entry.class,
            (state, entry, out) -> {
              if (out.entityId().equals("anna") && state.entries() == 1) {
                out.call(asking, "ben");
                out.call("it", silent, "visa");
              } else {
                out.cancel("it");
              }
            });
    start();
    CallPolicy policy =
        CallPolicy.backoff(ofHours(1), ofHours(1)).timeout(ofMinutes(5)).giveUpAfter(ofHours(9));
    CompletableFuture<String> begun = new CompletableFuture<>();
    ReplicatedSharding sharding = ReplicatedSharding.get(system());
    sharding.serveAsk(
        asking,
        Diary.TYPE,
        id -> id,
        (id, replyTo) -> new Diary.Ask(new Diary.After(2), replyTo),
        policy);
    sharding.serve(
        silent,
        (card, key) -> {
          begun.complete(key);
          return new CompletableFuture<>();
        },
        policy);
    ask("ben", new Later(ofHours(1), new Note()));
    ask("anna", new Note());
    get(begun);
    ask("anna", new Note());

    cluster.timePasses(ofHours(2));

    assertThat(ask("ben", new Read())).isEqualTo(new State(3, START.plus(ofHours(1))));
  }

  @Test
  void a_call_that_nobody_serves_is_named_and_one_that_fails_is_given_up_at_its_time() {
    DurableCall<String, String> call = DurableCall.of("charge", String.class, String.class);
    effects =
        Diary.EFFECTS
            .on(
                Entry.class,
                (state, entry, out) -> {
                  if (entry.what() instanceof Note) {
                    out.call(call, "visa");
                  }
                })
            .onResult(call, (card, paid) -> new Diary.Read(), (card, why) -> new Diary.Read());
    start();
    ask("anna", new Note());
    assertGivesUp("the call 'charge' of Diary|anna has failed", "is not served");

    for (ActorSystem<?> system : cluster.systems()) {
      ReplicatedSharding.get(system)
          .serve(
              call,
              (card, key) -> {
                failures.add(cluster.clock().instant());
                return CompletableFuture.failedFuture(new IllegalStateException("500"));
              },
              CallPolicy.backoff(ofHours(1), ofHours(1)).giveUpAfter(ofDays(1)));
    }
    cluster.timePasses(YEAR);

    assertThat(failures).hasSizeBetween(24, 30);
    assertThat(ask("anna", new Diary.Read())).isEqualTo(new State(2, START.plus(ofDays(1))));
  }

  @Test
  void a_timer_that_pauses_in_its_place_is_named() {
    start();
    ask("anna", new Later(ofDays(1), new Note()));
    cluster.close();
    cluster = nodes().onStart(system -> Billing.start(system, List.of())).start();

    assertGivesUp("the timer 'later' of Diary|anna has failed 20 times", "Diary is not started");
  }

  @Test
  void a_stashed_send_waits_for_the_timer_that_lets_it_in() {
    start();
    ask("ben", new Later(ofDays(3), new Note()));
    ask("anna", new Send("Diary", "ben", new After(2)));

    cluster.timePasses(ofDays(2));
    assertThat(ask("ben", new Read()).entries()).isEqualTo(1);

    cluster.timePasses(ofDays(1));
    Waiting.untilAsserted(
        () -> assertThat(ask("ben", new Read())).isEqualTo(new State(3, START.plus(ofDays(3)))));
  }

  @Test
  void a_timer_that_is_always_due_is_named() {
    start();
    ask("anna", new Later(ofDays(1), new Every(Duration.ZERO)));

    assertGivesUp("at 2030-01-02T00:00:00Z: the timer 'again' of Diary|anna was made anew");
  }

  @Test
  void a_failing_projection_is_named_with_its_event() {
    start();
    ProjectionWorkers.get(system())
        .init(
            "broken",
            1,
            number ->
                ReplicatedProjection.atLeastOnce(
                    ProjectionId.of("broken", "all"),
                    entries(),
                    () ->
                        handler(it ->
                            CompletableFuture.failedStage(new ArithmeticException("planted")))));
    ask("anna", new Note());

    assertGivesUp(
        "the projection broken with key all fails at number 1 of Diary|anna",
        "ArithmeticException");
  }

  @Test
  void projections_that_store_first_or_gather_groups_handle_each_event_on_its_day() {
    start();
    List<Instant> atMostOnce = new CopyOnWriteArrayList<>();
    List<Instant> grouped = new CopyOnWriteArrayList<>();
    ProjectionWorkers.get(system())
        .init(
            "kinds",
            2,
            number ->
                number == 0
                    ? ReplicatedProjection.atMostOnce(
                        ProjectionId.of("kinds", "at-most-once"),
                        entries(),
                        () -> handler(it -> noteTimeAfter(300, atMostOnce)))
                    : ReplicatedProjection.groupedWithin(
                            ProjectionId.of("kinds", "grouped"),
                            entries(),
                            () -> handler(it -> noteTimeAfter(0, grouped)))
                        .withGroup(100, ofHours(1)));
    ask("anna", new Every(ofDays(1)));

    cluster.timePasses(ofDays(2));

    List<Instant> days = List.of(START, START.plus(ofDays(1)), START.plus(ofDays(2)));
    assertThat(atMostOnce).isEqualTo(days);
    assertThat(grouped).isEqualTo(days);
  }

  @Test
  void a_view_that_cannot_be_built_is_named() {
    start();
    ask("anna", new Note());
    cluster.kill("node-1");
    effects =
        effects.view(
            View.of("broken", Long.class),
            (state, rows) -> {
              throw new IllegalStateException("planted");
            });
    cluster.start("node-1");

    assertGivesUp("the view broken is not built", "Diary|anna");
  }

  @Test
  @Tag("soak")
  void a_hundred_daily_timers_fire_on_each_day_of_a_year() {
    start();
    List<String> ids = IntStream.range(0, 100).mapToObj(number -> "diary-" + number).toList();
    ids.forEach(id -> ask(id, new Every(ofDays(1))));

    cluster.timePasses(YEAR);

    assertThat(ids.stream().map(id -> ask(id, new Read())))
        .containsOnly(new State(366, START.plus(YEAR)));
  }

  /** Offsets follow no clock before 2026, and the entities are in different shards. */
  @Test
  void events_of_a_past_year_are_in_the_order_of_their_days() {
    cluster =
        nodes()
            .at(Instant.parse("2020-02-28T00:00:00Z"))
            .onStart(system -> Diary.init(system, effects, failures))
            .start();
    for (int days = 1; days <= 5; days++) {
      ask("diary-" + days, new Every(ofDays(days)));
    }

    cluster.timePasses(ofDays(10));

    List<Long> timestamps =
        get(
            PersistenceQuery.get(system())
                .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
                .currentEventsByTag(Diary.TAG, Offset.noOffset())
                .map(it -> it.timestamp())
                .runWith(Sink.seq(), system()));
    assertThat(timestamps).hasSize(5 + 10 + 5 + 3 + 2 + 2).isSorted();
  }

  @Test
  void the_clock_only_goes_forward() {
    cluster = nodes().build();

    assertThatThrownBy(() -> cluster.timePasses(ofMillis(-1))).hasMessageContaining("only goes");
    assertThatThrownBy(() -> cluster.timePasses(Duration.ofSeconds(Long.MAX_VALUE)))
        .hasMessageContaining("up to 9999");
    assertThatThrownBy(() -> nodes().at(Instant.EPOCH)).hasMessageContaining("use 1971");
    assertThat(cluster.clock().instant()).isEqualTo(START);
  }

  @Test
  void without_an_instant_a_node_has_the_clock_of_the_system() {
    cluster = TestCluster.in(directory).size(1).start();

    assertThat(Troupe.get(system()).clock()).isEqualTo(Clock.systemUTC());
    assertThatThrownBy(() -> cluster.timePasses(YEAR)).hasMessageContaining("at(instant)");
  }

  private TestCluster.Builder nodes() {
    return TestCluster.in(directory).size(1).at(START).settings(BillingTest.SETTINGS);
  }

  private void start() {
    cluster = nodes().onStart(system -> Diary.init(system, effects, failures)).start();
  }

  private ActorSystem<?> system() {
    return cluster.system("node-1");
  }

  private State ask(String id, Command command) {
    return get(
        ReplicatedSharding.get(system())
            .entityRefOnce(Diary.TYPE, id)
            .<State>ask(replyTo -> new Diary.Ask(command, replyTo), PATIENCE));
  }

  private State noteWithKey() {
    return get(
        ReplicatedSharding.get(system())
            .entityRefOnce(Diary.TYPE, "anna", "key")
            .<State>ask(replyTo -> new Diary.Ask(new Note(), replyTo), PATIENCE));
  }

  private void assertGivesUp(String... parts) {
    assertThatThrownBy(() -> cluster.timePasses(YEAR))
        .isInstanceOf(TrialFailure.class)
        .hasMessageContainingAll(parts);
  }

  private SourceProvider<Offset, EventEnvelope<Entry>> entries() {
    return EventSourcedProvider.eventsByTag(system(), ReplicatedReadJournal.IDENTIFIER, Diary.TAG);
  }

  private static <E> Handler<E> handler(Function<E, CompletionStage<Done>> process) {
    return Handler.fromFunction(process::apply);
  }

  /** A clock that did not wait for the handler would have moved on meanwhile. */
  private CompletionStage<Done> noteTimeAfter(long millis, List<Instant> times) {
    return CompletableFuture.supplyAsync(
        () -> {
          times.add(cluster.clock().instant());
          return Done.getInstance();
        },
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
  }
}
