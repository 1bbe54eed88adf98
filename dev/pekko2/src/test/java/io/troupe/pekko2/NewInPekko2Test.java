package io.troupe.pekko2;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.projection.internal.pekko.ProjectionContract;
import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ChangeNumberOfProcesses;
import org.apache.pekko.cluster.sharding.typed.GetNumberOfProcesses;
import org.apache.pekko.cluster.sharding.typed.NumberOfProcesses;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessCommand;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.reflect.ClassTag;

/** What Pekko 2 offers, and Pekko 1 lacks. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NewInPekko2Test {
  private static final String SETTINGS =
      """
      pekko.cluster.sharding.passivation.stop-timeout = 1s
      """;

  private TestCluster cluster;
  private ActorSystem<?> system;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster =
        TestCluster.in(directory)
            .size(1)
            .settings(Counter.SWITCHED + SETTINGS)
            .onStart(Counter::init)
            .start();
    system = cluster.system("node-1");
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"switched", "scala", "direct"})
  void workers_get_their_context_and_keep_their_number(String api) {
    Set<List<Object>> seen = ConcurrentHashMap.newKeySet();
    Function<ShardedDaemonProcessContext, Behavior<String>> worker =
        it -> {
          seen.add(List.of(it.name(), it.processNumber(), it.totalProcesses(), it.revision()));
          return Behaviors.ignore();
        };

    ActorRef<ShardedDaemonProcessCommand> process = initWithContext(api, worker);

    untilAsserted(
        () -> assertThat(seen).containsOnly(List.of(api, 0, 2, 0L), List.of(api, 1, 2, 0L)));
    assertThat(initWithContext(api, worker)).isEqualTo(process);
    assertThat(rescale(process, 2)).isEqualTo(Done.getInstance());
    assertThatThrownBy(() -> rescale(process, 3)).hasStackTraceContaining("does not rescale");
    NumberOfProcesses number =
        get(AskPattern.ask(process, GetNumberOfProcesses::new, PATIENCE, system.scheduler()));
    assertThat(number.numberOfProcesses()).isEqualTo(2);
  }

  private ActorRef<ShardedDaemonProcessCommand> initWithContext(
      String api, Function<ShardedDaemonProcessContext, Behavior<String>> worker) {
    return switch (api) {
      case "switched" ->
          ShardedDaemonProcess.get(system).initWithContext(String.class, api, 2, worker);
      case "scala" ->
          ReplicatedDaemonProcess.get(system)
              .asScala()
              .initWithContext(api, 2, worker::apply, ClassTag.<String>apply(String.class));
      default ->
          ReplicatedDaemonProcess.get(system)
              .initWithContext(String.class, api, 2, context -> worker.apply(context));
    };
  }

  private Done rescale(ActorRef<ShardedDaemonProcessCommand> process, int workers) {
    return get(
        AskPattern.<ShardedDaemonProcessCommand, Done>askWithStatus(
            process,
            replyTo -> new ChangeNumberOfProcesses(workers, replyTo),
            PATIENCE,
            system.scheduler()));
  }

  @Test
  void an_envelope_of_a_query_by_slices_has_the_tags_of_its_event() {
    Counter.count(system, "tagged");
    Counter.count(system, "tagged");

    List<EventEnvelope<String>> events =
        get(
            PersistenceQuery.get(system)
                .getReadJournalFor(CurrentEventsBySliceQuery.class, "troupe.sharding.query")
                .<String>currentEventsBySlices(Counter.TYPE.name(), 0, 1023, Offset.noOffset())
                .runWith(Sink.seq(), system));

    assertThat(events).map(EventEnvelope::getTags).containsExactly(Set.of("at-1"), Set.of("at-2"));
  }

  @Test
  void an_entity_that_ignores_its_stop_message_is_stopped_after_the_stop_timeout() {
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "Deaf");
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(
        Entity.of(
                type,
                entity ->
                    Behaviors.<String>setup(context -> {
                      entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
                      return Behaviors.receive(
                          (_, _) -> Behaviors.same(),
                          (_, _) -> {
                            stopped.complete(Done.getInstance());
                            return Behaviors.same();
                          });
                    }))
            .withStopMessage("stop"));

    sharding.entityRefFor(type, "a").tell("start");

    assertThat(stopped).succeedsWithin(PATIENCE.dividedBy(2));
  }

  /** Such a journal wraps each message of a replay. */
  @Test
  void an_entity_on_another_journal_is_listed_until_it_recovers() {
    EntityTypeKey<Counter.Count> type = EntityTypeKey.create(Counter.Count.class, "Elsewhere");
    AtomicBoolean hasBug = new AtomicBoolean();
    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(type, _ -> new InMemory(hasBug)));
    EntityRef<Counter.Count> entity = sharding.entityRefFor(type, "a");
    assertThat(get(entity.ask(Counter.Count::new, PATIENCE))).isOne();

    hasBug.set(true);
    untilAsserted(() -> {
      entity.tell(new Counter.Count(system.ignoreRef()));
      assertThat(failing()).contains("Elsewhere|a", "a bug");
    });

    hasBug.set(false);
    untilAsserted(() -> {
      entity.tell(new Counter.Count(system.ignoreRef()));
      assertThat(failing()).doesNotContain("Elsewhere|a");
    });
  }

  private String failing() {
    return StoreMetrics.get(system).failingEntities().toString();
  }

  /** Stops after each command, and so recovers for the next. */
  private static final class InMemory extends EventSourcedBehavior<Counter.Count, String, Integer> {
    private final AtomicBoolean hasBug;

    InMemory(AtomicBoolean hasBug) {
      super(PersistenceId.of("Elsewhere", "a"));
      this.hasBug = hasBug;
    }

    @Override
    public String journalPluginId() {
      return "pekko.persistence.journal.inmem";
    }

    @Override
    public String snapshotPluginId() {
      return "pekko.persistence.no-snapshot-store";
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Counter.Count, String, Integer> commandHandler() {
      return (_, count) ->
          Effect().persist("counted").thenStop().thenReply(count.replyTo(), now -> now);
    }

    @Override
    public EventHandler<Integer, String> eventHandler() {
      return (state, _) -> {
        if (hasBug.get()) {
          throw new IllegalStateException("a bug");
        }
        return state + 1;
      };
    }
  }

  @Test
  void the_projections_of_pekko_1_are_refused_by_name() {
    assertThatThrownBy(() -> ProjectionContract.check(system))
        .hasMessageContainingAll("Pekko Projections 1.", "depend on Pekko Projections 2.x");
  }
}
