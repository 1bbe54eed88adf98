package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.all;
import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.rig.samples.Sheet;
import io.troupe.sharding.ReplicatedSharding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageFailure;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageRejected;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageSuccess;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.WriteEventAdapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.scaladsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/** The plugins refuse at once what they cannot keep, and the reason reaches the caller as it is. */
class RefusalsTest extends OnJournal {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Function<ActorPath, String> OF_REGION =
      self -> self.parent().parent().name() + "-" + self.name();
  private static final String LONGEST = "x".repeat(120 << 10);
  private static final String LONE_SURROGATE = "eve\ud83d";

  @Override
  protected Config config(Path directory) {
    return ConfigFactory.parseString(
            """
            troupe.sharding.journal.event-adapters.failing = "%s"
            troupe.sharding.journal.event-adapter-bindings { "java.lang.Integer" = failing }
            sharing.journal = ${troupe.sharding.journal} { shares-data = on }
            """
                .formatted(FailingAdapter.class.getName()))
        .withFallback(NodeSettings.alone(directory))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  /** Throws on every event. */
  public static final class FailingAdapter implements WriteEventAdapter {
    @Override
    public String manifest(Object event) {
      return "";
    }

    @Override
    public Object toJournal(Object event) {
      throw new IllegalStateException("cannot adapt");
    }
  }

  private ReplicatedReadJournal queries() {
    return PersistenceQuery.get(journal.system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private ReplicatedStateStore states(String plugin) {
    return DurableStateStoreRegistry.get(journal.system())
        .getDurableStateStoreFor(ReplicatedStateStore.class, plugin);
  }

  private <T> T ask(ActorRef plugin, Object request, Class<T> answer) {
    TestKit probe = new TestKit(journal.system());
    plugin.tell(request, probe.getRef());
    return probe.expectMsgClass(TIMEOUT, answer);
  }

  private ActorRef snapshots(String plugin) {
    return Persistence.get(journal.system()).snapshotStoreFor(plugin, ConfigFactory.empty());
  }

  private Object firstOfReplay(String plugin) {
    TestKit probe = new TestKit(journal.system());
    Persistence.get(journal.system())
        .journalFor(plugin, ConfigFactory.empty())
        .tell(new JournalProtocol.ReplayMessages(1, 1, 1, id, probe.getRef()), probe.getRef());
    return probe.expectMsgClass(TIMEOUT, Object.class);
  }

  private static Throwable failureOf(CompletionStage<?> stage) {
    return get(stage.handle((value, failure) -> failure));
  }

  private static Throwable failureOf(Future<?> future) {
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    future.onComplete(
        result -> failure.complete(result.failed().get()), ExecutionContext.parasitic$.MODULE$);
    return get(failure);
  }

  @Test
  void the_longest_tag_can_be_queried_beside_the_longest_id() {
    journal.writeTagged(LONGEST, 1, LONGEST);

    assertThat(all(queries().currentEventsByTag(LONGEST, Offset.noOffset()), journal.system()))
        .hasSize(1);
  }

  @Test
  void a_tag_that_could_not_be_queried_is_refused_and_the_actor_goes_on() {
    long number = 1;
    for (String tag : List.of(LONGEST + "x", LONE_SURROGATE)) {
      assertThat(
              journal
                  .write(JournalDriver.atomic(id, WRITER, number++, new Tagged("a", Set.of(tag))))
                  .of(WriteMessageRejected.class))
          .singleElement()
          .satisfies(it -> assertThat(it.cause()).hasMessageStartingWith("the tag"));
      assertThat(failureOf(states("").upsertObject(id, 1, "a", tag)))
          .hasMessageStartingWith("the tag");
      assertThatThrownBy(() -> all(queries().eventsByTag(tag, Offset.noOffset()), journal.system()))
          .hasMessageStartingWith("the tag");
    }
    assertThat(journal.write(id, WRITER, 3, 3).of(WriteMessageSuccess.class)).hasSize(1);
  }

  @Test
  void a_line_break_in_an_id_or_a_tag_begins_no_line_of_an_error() {
    String odd = id + "\nERROR forged";
    journal.write(odd, WRITER, 1, 1);
    get(states("").upsertObject(odd, 1, "a", ""));

    assertThat(
            List.of(
                journal.write(odd, WRITER, 5, 5).of(WriteMessageFailure.class).get(0).cause(),
                failureOf(states("").upsertObject(odd, 5, "a", "")),
                failureOf(states("").upsertObject(id, 1, "a", "a\nERROR forged" + LONE_SURROGATE)),
                failureOf(queries().loadEnvelope(odd, 7))))
        .allSatisfy(it -> assertThat(it.getMessage()).hasLineCount(1).contains("\\nERROR forged"));
  }

  @Test
  void an_actor_goes_on_after_its_event_adapter_has_thrown() {
    journal.write(id, WRITER, 1, 1);

    assertThat(journal.write(JournalDriver.atomic(id, WRITER, 2, 2)).of(WriteMessageRejected.class))
        .hasSize(1);
    assertThat(journal.write(id, WRITER, 3, 3).of(WriteMessageSuccess.class)).hasSize(1);
  }

  @Test
  void an_id_with_a_lone_surrogate_does_not_reach_the_data_of_another() {
    journal.write("eve?", WRITER, 1, 1);
    var events = queries().currentEventsByPersistenceId(LONE_SURROGATE, 1, 1);

    Stream.of(
            journal.replay(LONE_SURROGATE).failure(),
            journal.write(LONE_SURROGATE, WRITER, 2, 2).failure(),
            ((DeleteMessagesFailure) journal.delete(LONE_SURROGATE, 1)).cause(),
            ask(
                    snapshots(""),
                    new SnapshotProtocol.SaveSnapshot(
                        new SnapshotMetadata(LONE_SURROGATE, 1, 0), "a"),
                    SaveSnapshotFailure.class)
                .cause(),
            failureOf(states("").getObject(LONE_SURROGATE)),
            failureOf(queries().timestampOf(LONE_SURROGATE, 1)),
            failureOf(queries().currentLastSequenceNumberByPersistenceId(LONE_SURROGATE)))
        .forEach(failure ->
            assertThat(failure)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("lone surrogate"));
    assertThatThrownBy(() -> all(events, journal.system())).hasMessageContaining("lone surrogate");
    assertThat(journal.write("eve?", WRITER, 2, 2).of(WriteMessageSuccess.class)).hasSize(1);
    assertThat(journal.write("eve\ud83d\ude00", WRITER, 1, 1).of(WriteMessageSuccess.class))
        .hasSize(1);
  }

  @Test
  void failures_are_not_wrapped() {
    journal.write(id, WRITER, 1, 1);
    DurableStateUpdateStore<Object> forScala =
        DurableStateStoreRegistry.get(journal.system()).durableStateStoreFor("");

    assertThat(
            List.of(
                journal.write(id, "another", 1, 1).failure(),
                failureOf(states("").upsertObject(id, 2, "a", "")),
                failureOf(forScala.upsertObject(id, 2, "a", ""))))
        .hasOnlyElementsOfType(JournalException.NotContiguous.class);
    assertThat(failureOf(forScala.deleteObject(id, 2)).getClass().getSimpleName())
        .isEqualTo("DeleteRevisionException");
  }

  @Test
  void a_second_plugin_id_in_the_configuration_is_refused_unless_it_shares_data() {
    for (String plugin : List.of("journal", "snapshot-store", "durable-state")) {
      for (String isSwitched : List.of("on", "off")) {
        String second =
            "troupe.sharding.switch.enabled = %s, tenants.b = ${troupe.sharding.%s}"
                .formatted(isSwitched, plugin);

        assertThatThrownBy(() -> check(second))
            .isInstanceOf(TroupeConfigurationException.class)
            .hasMessageContainingAll(
                "troupe.sharding." + plugin + " and tenants.b", "tenants.b.shares-data = on");
        check(second + " { shares-data = on }");
      }
    }
  }

  private static void check(String settings) {
    Troupe.check("tenants", ConfigFactory.load(ConfigFactory.parseString(settings)));
  }

  @Test
  void a_second_journal_that_code_configures_does_not_start() {
    var system = journal.system();
    Config tenant =
        system.settings().config().getConfig("troupe.sharding.journal").atPath("tenant");

    LoggingTestKit.empty()
        .withCustom(event ->
            event
                .getThrowable()
                .map(Throwables::getStackTrace)
                .orElse("")
                .contains("tenant.shares-data = on"))
        .expect(
            Adapter.toTyped(system), () -> Persistence.get(system).journalFor("tenant", tenant));
  }

  @Test
  void a_second_plugin_id_that_shares_data_finds_the_data_of_the_first() {
    journal.write(id, WRITER, 1, 1);

    assertThat(firstOfReplay("sharing.journal"))
        .isInstanceOf(JournalProtocol.ReplayedMessage.class);
  }

  @Test
  void an_id_with_the_name_of_the_entitys_parent_is_refused_as_a_failover_would_change_it() {
    List<Function<ActorPath, String>> ids =
        List.of(
            self -> self.parent().name() + "-" + self.name(), ActorPath::toStringWithoutAddress);
    int types = 0;
    for (Function<ActorPath, String> idOf : ids) {
      assertThat(recovery("events" + types++, idOf, RefusalsTest::withEvents))
          .contains("name of the entity's parent");
      assertThat(recovery("state" + types++, idOf, RefusalsTest::withState))
          .contains("name of the entity's parent");
    }
    assertThat(recovery("lasting", self -> "lasting-" + self.name(), RefusalsTest::withEvents))
        .isEqualTo("recovered");
  }

  @Test
  void a_new_id_with_the_name_of_the_region_is_refused_as_cluster_sharding_has_made_another() {
    assertThat(recovery("first", OF_REGION, RefusalsTest::withEvents))
        .contains("name of the entity's region", "troupe.sharding.switch.replaces = nothing");
    assertThat(recovery("second", OF_REGION, RefusalsTest::withState))
        .contains("name of the entity's region");
    assertThat(recovery("third", self -> "troupe-region-eu", RefusalsTest::withEvents))
        .isEqualTo("recovered");
  }

  @Test
  void an_id_with_the_name_of_the_region_keeps_the_data_that_it_has() {
    get(states("").upsertObject("troupe-region-kept-a+b", 1, "a", ""));
    journal.write("troupe-region-stored-a+b", WRITER, 1, 1);

    assertThat(recovery("kept", OF_REGION, RefusalsTest::withState)).isEqualTo("recovered");
    assertThat(recovery("stored", OF_REGION, RefusalsTest::withEvents)).isEqualTo("recovered");
  }

  @Test
  void an_id_with_the_name_of_the_region_is_accepted_if_no_data_can_come_from_elsewhere(
      @TempDir Path directory) {
    String nothing = "troupe.sharding.switch.replaces = nothing\n";

    assertThat(recoveryWith(nothing, directory.resolve("a"))).isEqualTo("recovered");
    assertThat(
            recoveryWith(
                nothing + "pekko.persistence.journal.leveldb.dir = old", directory.resolve("b")))
        .contains("name of the entity's region")
        .doesNotContain("nothing");
  }

  private String recoveryWith(String settings, Path directory) {
    try (JournalDriver other =
        new JournalDriver(ConfigFactory.parseString(settings).withFallback(config(directory)))) {
      return recovery(other.system(), "first", OF_REGION, RefusalsTest::withEvents);
    }
  }

  private String recovery(
      String type,
      Function<ActorPath, String> idOf,
      BiFunction<String, CompletableFuture<String>, Behavior<Write>> behavior) {
    return recovery(journal.system(), type, idOf, behavior);
  }

  /** Starts an entity, and returns "recovered" or why it has not. */
  private static String recovery(
      ActorSystem system,
      String type,
      Function<ActorPath, String> idOf,
      BiFunction<String, CompletableFuture<String>, Behavior<Write>> behavior) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    Behavior<Write> entity =
        Behaviors.setup(actor -> behavior.apply(idOf.apply(actor.getSelf().path()), outcome));
    ReplicatedSharding.get(Adapter.toTyped(system))
        .init(Entity.of(EntityTypeKey.create(Write.class, type), context -> entity))
        .tell(new ShardingEnvelope<>("a b", new Write("", Adapter.toTyped(system).ignoreRef())));
    return get(outcome);
  }

  private static Behavior<Write> withEvents(String id, CompletableFuture<String> outcome) {
    return new Notebook(id) {
      @Override
      public SignalHandler<String> signalHandler() {
        return newSignalHandlerBuilder()
            .onSignal(RecoveryCompleted.instance(), state -> outcome.complete("recovered"))
            .onSignal(
                RecoveryFailed.class,
                (state, failed) -> outcome.complete(failed.getFailure().toString()))
            .build();
      }
    };
  }

  private static Behavior<Write> withState(String id, CompletableFuture<String> outcome) {
    return new Sheet(id) {
      @Override
      public org.apache.pekko.persistence.typed.state.javadsl.SignalHandler<String>
          signalHandler() {
        return newSignalHandlerBuilder()
            .onSignal(
                org.apache.pekko.persistence.typed.state.RecoveryCompleted.instance(),
                state -> outcome.complete("recovered"))
            .onSignal(
                org.apache.pekko.persistence.typed.state.RecoveryFailed.class,
                (state, failed) -> outcome.complete(failed.getFailure().toString()))
            .build();
      }
    };
  }
}
