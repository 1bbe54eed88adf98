package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.EventScript;
import io.troupe.rig.samples.StateScript;
import io.troupe.sharding.internal.entity.hosting.Hosts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.FailingEntity;
import io.troupe.sharding.spi.StoreMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.BackoffOpts;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import scala.Option;

/** Which entities are listed as failing, for each kind of entity and each step of a recovery. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class FailingEntitiesTest {

  /** Names the bugs of the present release, each as a place in the code and a stored text. */
  private static final Set<String> BUGS = ConcurrentHashMap.newKeySet();

  /** The number of actors that have been made, by persistence id. */
  private static final Map<String, Integer> STARTS = new ConcurrentHashMap<>();

  private static final Duration SOON = Duration.ofMillis(20);
  private static final BackoffSupervisorStrategy BACKOFF =
      SupervisorStrategy.restartWithBackoff(SOON, SOON, 0);

  private static final String SETTINGS =
      """
      troupe.sharding { shards = 2, replicas = 1, entities.stop-timeout = 10m }
      pekko.loglevel = ERROR
      pekko.logging-filter = org.apache.pekko.event.DefaultLoggingFilter
      pekko.actor.serializers.text = "io.troupe.sharding.FailingEntitiesTest$TextSerializer"
      pekko.actor.serialization-bindings."io.troupe.sharding.FailingEntitiesTest$Text" = text
      away-journal.class = "io.troupe.sharding.FailingEntitiesTest$AwayJournal"
      late-journal.class = "io.troupe.sharding.FailingEntitiesTest$AwayJournal"
      late-journal.recovery-event-timeout = 20ms
      """;

  record Text(String value) {}

  private final Map<String, BiConsumer<String, String>> senders = new HashMap<>();
  private Rig cluster;
  private ActorSystem<?> system;

  @BeforeAll
  void start(@TempDir Path directory) {
    cluster = Rig.of(1, directory).settings(SETTINGS).start();
    system = cluster.system("node-1");
    Duration hour = Duration.ofHours(1);
    BackoffSupervisorStrategy late = SupervisorStrategy.restartWithBackoff(hour, hour, 0);
    typed("Stopping", id -> events(id).storedAs(id));
    typed("Restarting", FailingEntitiesTest::restarting);
    typed("Supervised", id -> Behaviors.supervise(events(id).storedAs(id)).onFailure(BACKOFF));
    typed("Waiting", id -> events(id).onPersistFailure(late).storedAs(id));
    typed("State", id -> state().storedAs(id));
    typed("RestartingState", id -> state().onPersistFailure(BACKOFF).storedAs(id));
    EntityTypeKey<String> once = EntityTypeKey.create(String.class, "Once");
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(once, it -> restarting(PersistenceId.of("Once", it.getEntityId()))),
        DurableEffects.ofEvents(once, Text.class, Text.class));
    senders.put("Once", (id, command) -> sharding.entityRefFor(once, id).tell(command));
    classic("Classic", Props.create(Classic.class, () -> new Classic("Classic")));
    classic("Silent", Props.create(Classic.class, () -> new Classic("Silent")));
    classic(
        "Child",
        BackoffOpts.onStop(
                Props.create(Classic.class, () -> new Classic("Child")), "child", SOON, SOON, 0)
            .withFinalStopMessage("stop"::equals)
            .props());
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "Stopping, handler, 3, event",
    "Stopping, handler, 4, event",
    "Stopping, serializer, 3, event",
    "Stopping, adapter, 2, snapshot",
    "Stopping, serializer, 2, snapshot",
    "Restarting, serializer, 2, snapshot",
    "Stopping, completion, 4, completion",
    "Restarting, handler, 4, event",
    "Restarting, serializer, 3, event",
    "Restarting, completion, 4, completion",
    "Supervised, adapter, 2, snapshot",
    "Once, handler, 3, event",
    "State, serializer, 4, state",
    "State, adapter, 4, state",
    "RestartingState, serializer, 4, state",
    "Classic, handler, 3, event",
    "Classic, handler, 4, event",
    "Classic, serializer, 3, event",
    "Classic, adapter, 2, snapshot",
    "Classic, serializer, 2, snapshot",
    "Silent, serializer, 3, event",
    "Child, handler, 3, event"
  })
  void an_entity_is_listed_with_its_number_and_cause_until_it_recovers(
      String type, String place, long number, String step) {
    String id = place + number;
    String bug = storeWithBug(type, id, place, number);

    FailingEntity listed = awaitFailing(type, id);

    assertThat(listed.persistenceId()).isEqualTo(type + "|" + id);
    assertThat(listed.step()).isEqualTo(step);
    assertThat(listed.sequenceNr()).isEqualTo(number);
    assertThat(listed.cause()).isEqualTo("java.lang.IllegalStateException: " + bug);
    BUGS.remove(bug);
    awaitRecovered(type, id);
  }

  @ParameterizedTest
  @CsvSource({"Silent, handler, event", "Classic, completion, completion"})
  void a_classic_entity_that_publishes_no_exception_is_listed_without_one(
      String type, String place, String step) {
    String bug = storeWithBug(type, place, place, 4);

    assertThat(awaitFailing(type, place))
        .returns(step, FailingEntity::step)
        .returns(4L, FailingEntity::sequenceNr)
        .matches(it -> it.cause().contains("see the node's log"));
    BUGS.remove(bug);
    awaitRecovered(type, place);
  }

  @Test
  @Tag("full")
  void health_has_type_and_count_the_node_stays_ready_and_an_erasure_ends_it() {
    storeWithBug("Restarting", "secret", "handler", 3);
    awaitFailing("Restarting", "secret");
    ShardingAdmin admin = ShardingAdmin.get(system);

    assertThat(admin.health().orElseThrow().problems().toString())
        .contains("1 of type Restarting")
        .doesNotContain("secret");
    assertThat(admin.readiness().isYes()).isTrue();
    assertThat(get(admin.erase("Restarting", "secret", progress -> {})))
        .isInstanceOf(AdminResult.Done.class);
    untilAsserted(() -> assertThat(listed("Restarting", "secret")).isEmpty());
  }

  @Test
  void a_failing_entity_does_not_hold_up_its_host_and_leaves_the_list_with_it() {
    storeWithBug("Waiting", "a", "handler", 3);
    awaitFailing("Waiting", "a");

    system
        .classicSystem()
        .actorSelection("/system/troupe-region-Waiting")
        .tell(new Hosts.StopAll(new CompletableFuture<>()), ActorRef.noSender());

    untilAsserted(() -> assertThat(listed("Waiting", "a")).isEmpty());
  }

  /** The host hears of a failure before it starts the next actor. */
  @ParameterizedTest
  @CsvSource({
    "Stopping, unavailable, look", "Stopping, timeout, look", "Stopping, thrower, throw",
        "State, thrower, throw",
    "Classic, unavailable, look", "Classic, timeout, look", "Classic, thrower, throw",
        "Classic, stopper, stop"
  })
  void a_failure_of_the_store_or_of_a_command_lists_no_entity(
      String type, String id, String command) {
    untilAsserted(() -> {
      send(type, id, command);
      assertThat(STARTS.getOrDefault(type + "|" + id, 0)).isGreaterThan(2);
    });

    assertThat(listed(type, id)).isEmpty();
  }

  /** Stores four texts, with a snapshot of the second. The entity then ends, and the bug begins. */
  private String storeWithBug(String type, String id, String place, long number) {
    String key = type + "|" + id;
    IntStream.rangeClosed(1, 4).forEach(i -> send(type, id, key + "#" + i));
    EntityReader reader = EntityReader.of(system, key).orElseThrow();
    if (type.endsWith("State")) {
      until(
          "the state",
          () -> get(reader.state()),
          state -> state.filter(it -> it.number() == 4).isPresent());
    } else {
      until("the events", () -> get(reader.lastSequenceNr()), last -> last == 4);
      until("the snapshot", () -> get(reader.snapshots(2, 1)), page -> !page.items().isEmpty());
    }
    send(type, id, "stop");
    until(
        "the entity has ended",
        () -> StoreNode.get(system).shards().hosted().termOf(key),
        Optional::isEmpty);
    String bug = place + " " + key + "#" + number;
    BUGS.add(bug);
    return bug;
  }

  private FailingEntity awaitFailing(String type, String id) {
    send(type, id, "look");
    return until("the entity is listed", () -> listed(type, id), Optional::isPresent).orElseThrow();
  }

  private void awaitRecovered(String type, String id) {
    untilAsserted(() -> {
      send(type, id, "look");
      assertThat(listed(type, id)).isEmpty();
    });
  }

  private Optional<FailingEntity> listed(String type, String id) {
    return StoreMetrics.get(system).failingEntities().stream()
        .filter(it -> it.type().equals(type) && it.id().equals(id))
        .findAny();
  }

  private void send(String type, String id, String command) {
    Objects.requireNonNull(senders.get(type)).accept(id, command);
  }

  private void typed(String type, Function<PersistenceId, Behavior<String>> behavior) {
    EntityTypeKey<String> key = EntityTypeKey.create(String.class, type);
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(
            key,
            entity -> {
              PersistenceId id = PersistenceId.of(type, entity.getEntityId());
              STARTS.merge(id.id(), 1, Integer::sum);
              return behavior.apply(id);
            }));
    senders.put(type, (id, command) -> sharding.entityRefFor(key, id).tell(command));
  }

  private void classic(String type, Props props) {
    ActorRef region =
        ClassicReplicatedSharding.get(system.classicSystem())
            .start(
                type,
                props,
                ClusterShardingSettings.create(system.classicSystem()),
                new ShardRegion.HashCodeMessageExtractor(2) {
                  @Override
                  public String entityId(Object message) {
                    return ((ShardingEnvelope<?>) message).entityId();
                  }

                  @Override
                  public Object entityMessage(Object message) {
                    return ((ShardingEnvelope<?>) message).message();
                  }
                });
    senders.put(
        type,
        (id, command) -> region.tell(new ShardingEnvelope<>(id, command), ActorRef.noSender()));
  }

  private static Text passing(String place, Text text) {
    if (BUGS.contains(place + " " + text.value())) {
      throw new IllegalStateException(place + " " + text.value());
    }
    return text;
  }

  private static String journalOf(String id) {
    return id.endsWith("unavailable")
        ? "away-journal"
        : id.endsWith("timeout") ? "late-journal" : "";
  }

  private static final class TextAdapter implements SnapshotAdapter<Text> {
    @Override
    public Object toJournal(Text state) {
      return state;
    }

    @Override
    public Text fromJournal(Object stored) {
      return passing("adapter", (Text) stored);
    }
  }

  private static EventScript<String, Text, Text> events(PersistenceId id) {
    return EventScript.<String, Text, Text>from(new Text(""))
        .onCommand((effect, state, command) ->
            switch (command) {
              case "look" -> effect.none();
              case "stop" -> effect.stop();
              case "throw" -> throw new ArithmeticException();
              default -> effect.persist(new Text(command));
            })
        .onEvent((state, event) -> passing("handler", event))
        .onSignal(
            org.apache.pekko.persistence.typed.RecoveryCompleted.class,
            (state, done) -> passing("completion", state))
        .snapshotWhen((event, sequenceNr) -> sequenceNr == 2)
        .snapshotAdapter(new TextAdapter())
        .journal(journalOf(id.id()));
  }

  private static Behavior<String> restarting(PersistenceId id) {
    return events(id).onPersistFailure(BACKOFF).storedAs(id);
  }

  private static StateScript<String, Text> state() {
    return StateScript.<String, Text>from(new Text(""))
        .onCommand((effect, state, command) ->
            switch (command) {
              case "look" -> effect.none();
              case "stop" -> effect.stop();
              case "throw" -> throw new ArithmeticException();
              default -> effect.persist(new Text(command));
            })
        .snapshotAdapter(new TextAdapter());
  }

  private static final class Classic extends AbstractPersistentActor {
    private final String id;
    private Text state = new Text("");

    Classic(String type) {
      ActorPath path = getSelf().path();
      id = type + "|" + (type.equals("Child") ? path.parent() : path).name();
      STARTS.merge(id, 1, Integer::sum);
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public String journalPluginId() {
      return journalOf(getSelf().path().name());
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(Text.class, event -> state = passing("handler", event))
          .match(SnapshotOffer.class, offer -> passing("adapter", (Text) offer.snapshot()))
          .match(RecoveryCompleted.class, done -> passing("completion", state))
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchEquals("look", look -> {})
          .matchEquals("stop", stop -> getContext().stop(getSelf()))
          .matchEquals(
              "throw",
              command -> {
                throw new ArithmeticException();
              })
          .match(String.class, text -> persist(new Text(text), this::onStored))
          .build();
    }

    private void onStored(Text event) {
      if (lastSequenceNr() == 2) {
        saveSnapshot(event);
      }
    }

    @Override
    public void onRecoveryFailure(Throwable cause, Option<Object> event) {
      if (!id.startsWith("Silent")) {
        super.onRecoveryFailure(cause, event);
      }
    }
  }

  /** Fails each replay as a store without a majority does, or never answers. */
  public static final class AwayJournal extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchAny(message ->
              RecoveryMessages.asReplay(message)
                  .filter(replay -> replay.persistenceId().endsWith("unavailable"))
                  .ifPresent(replay ->
                      replay
                          .actor()
                          .tell(
                              RecoveryMessages.replayFailed(
                                  new JournalException.Unavailable("no leader")),
                              getSelf())))
          .build();
    }
  }

  public static final class TextSerializer extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return 4711;
    }

    @Override
    public String manifest(Object text) {
      return "text";
    }

    @Override
    public byte[] toBinary(Object text) {
      return ((Text) text).value().getBytes(UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
      return passing("serializer", new Text(new String(bytes, UTF_8)));
    }
  }
}
