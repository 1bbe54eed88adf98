package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.samples.EventScript;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.serialization.JSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An actor gives a recovery up and is restarted, and then the answer to that recovery comes. */
@Tag("ci")
class AbandonedRecoveryTest extends OnJournal {
  private static final int EVENTS = 600;

  /** So a replay takes several pages, and two replays would mix. */
  private static final int EVENT_BYTES = 2_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String NO_SNAPSHOTS = "pekko.persistence.no-snapshot-store";

  /** Runs once, when the event in the middle is read. */
  private static final AtomicReference<Runnable> IN_THE_MIDDLE = new AtomicReference<>();

  @Override
  protected Config config(Path directory) {
    return ConfigFactory.parseString(
            """
            troupe.dispatcher.fork-join-executor.parallelism-max = 1
            troupe.dispatcher.cycle.blocked-after = 1h
            troupe.sharding.journal.recovery-event-timeout = 500ms
            pekko.actor.serializers.step = "%s"
            pekko.actor.serialization-bindings { "%s" = step }
            """
                .formatted(StepSerializer.class.getName(), Step.class.getName()))
        .withFallback(NodeSettings.alone(directory));
  }

  record Step(int number) {}

  /** Lets a test hold up the replay. */
  public static final class StepSerializer extends JSerializer {
    @Override
    public int identifier() {
      return 9_001;
    }

    @Override
    public boolean includeManifest() {
      return false;
    }

    @Override
    public byte[] toBinary(Object step) {
      return ByteBuffer.allocate(EVENT_BYTES).putInt(((Step) step).number()).array();
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
      Step step = new Step(ByteBuffer.wrap(bytes).getInt());
      if (step.number() == EVENTS / 2) {
        Optional.ofNullable(IN_THE_MIDDLE.getAndSet(null)).ifPresent(Runnable::run);
      }
      return step;
    }
  }

  /** Answers with the numbers of the events that it has applied. */
  private Behavior<ActorRef<List<Long>>> walker(
      String snapshotStore, Runnable onFailure, Consumer<Step> onEvent) {
    Duration soon = Duration.ofMillis(1);
    return EventScript.<ActorRef<List<Long>>, Step, List<Long>>from(List.of())
        .onCommand((effect, steps, replyTo) -> effect.reply(replyTo, steps))
        .onEvent((steps, step) -> {
          onEvent.accept(step);
          return Stream.concat(steps.stream(), Stream.of((long) step.number())).toList();
        })
        .onSignal(RecoveryFailed.class, (steps, failed) -> onFailure.run())
        .onPersistFailure(SupervisorStrategy.restartWithBackoff(soon, soon, 0))
        .snapshotStore(snapshotStore)
        .storedAs(PersistenceId.ofUniqueId(id));
  }

  @BeforeEach
  void writeEvents() {
    Object[] steps = IntStream.rangeClosed(1, EVENTS).mapToObj(Step::new).toArray();
    journal.write(JournalDriver.atomic(id, WRITER, 1, steps));
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private List<Long> stateOf(Behavior<ActorRef<List<Long>>> walker) {
    return get(
        AskPattern.<ActorRef<List<Long>>, List<Long>>ask(
            Adapter.spawnAnonymous(journal.system(), walker),
            replyTo -> replyTo,
            TIMEOUT,
            Adapter.toTyped(journal.system()).scheduler()));
  }

  @ParameterizedTest
  @ValueSource(strings = {NO_SNAPSHOTS, "troupe.sharding.snapshot-store"})
  void an_actor_whose_recoveries_timed_out_in_an_outage_has_each_event_once(String snapshotStore) {
    CountDownLatch failures = new CountDownLatch(2);
    CountDownLatch isStalled = new CountDownLatch(1);
    journal
        .system()
        .dispatchers()
        .lookup("troupe.dispatcher")
        .execute(() -> {
          isStalled.countDown();
          await(failures);
        });
    await(isStalled);

    List<Long> state = stateOf(walker(snapshotStore, failures::countDown, step -> {}));

    assertThat(failures.getCount()).isZero();
    assertThat(state).isEqualTo(numbers(1, EVENTS));
  }

  @ParameterizedTest
  @ValueSource(strings = {NO_SNAPSHOTS, "troupe.sharding.snapshot-store"})
  void the_rest_of_a_replay_does_not_reach_the_next_incarnation(String snapshotStore) {
    CountDownLatch firstEvents = new CountDownLatch(2);
    IN_THE_MIDDLE.set(() -> await(firstEvents));

    List<Long> state =
        stateOf(
            walker(
                snapshotStore,
                () -> {},
                step -> {
                  if (step.number() == 1) {
                    firstEvents.countDown();
                  }
                }));

    assertThat(firstEvents.getCount()).isZero();
    assertThat(state).isEqualTo(numbers(1, EVENTS));
  }
}
