package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.serialization.JSerializer;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user's serializer that takes long holds up only the actor whose object it works on. */
@Tag("full")
class SlowSerializerTest extends OnJournal {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Semaphore BEGUN = new Semaphore(0);
  private static final Semaphore MAY_END = new Semaphore(0);

  @Override
  protected Config config(Path directory) {
    return ConfigFactory.parseString(
            """
            troupe.dispatcher.fork-join-executor.parallelism-max = 1
            pekko.actor.serializers.slow = "%s"
            pekko.actor.serialization-bindings { "%s" = slow }
            troupe.sharding.journal.event-adapters.slow = "%s"
            troupe.sharding.journal.event-adapter-bindings { "java.lang.Integer" = slow }
            """
                .formatted(
                    SlowSerializer.class.getName(),
                    Slow.class.getName(),
                    SlowAdapter.class.getName()))
        .withFallback(NodeSettings.alone(directory));
  }

  record Slow() {}

  /** Ends when the test lets it. */
  public static final class SlowSerializer extends JSerializer {
    @Override
    public int identifier() {
      return 9_002;
    }

    @Override
    public boolean includeManifest() {
      return false;
    }

    @Override
    public byte[] toBinary(Object slow) {
      BEGUN.release();
      MAY_END.acquireUninterruptibly();
      return new byte[0];
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
      toBinary(bytes);
      return new Slow();
    }
  }

  /** Ends when the test lets it. */
  public static final class SlowAdapter implements EventAdapter {
    @Override
    public String manifest(Object event) {
      return "";
    }

    @Override
    public Object toJournal(Object event) {
      BEGUN.release();
      MAY_END.acquireUninterruptibly();
      return event;
    }

    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return EventSeq.single(toJournal(event));
    }
  }

  private void requireOthersGoOnBeside(int slowCalls) throws InterruptedException {
    try {
      assertThat(BEGUN.tryAcquire(slowCalls, TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      String other = UUID.randomUUID().toString();
      journal.write(other, WRITER, 1, 3);
      assertThat(journal.replay(other).numbers()).containsExactly(1L, 2L, 3L);
      snapshotStore(new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(other, 3, 0), "quick"))
          .expectMsgClass(TIMEOUT, SaveSnapshotSuccess.class);
    } finally {
      MAY_END.release(slowCalls);
    }
  }

  private TestKit snapshotStore(Object request) {
    TestKit probe = new TestKit(journal.system());
    Persistence.get(journal.system())
        .snapshotStoreFor("", ConfigFactory.empty())
        .tell(request, probe.getRef());
    return probe;
  }

  @Test
  void others_go_on_while_more_snapshots_than_there_are_threads_are_saved_and_loaded()
      throws InterruptedException {
    List<String> ids = IntStream.range(0, 20).mapToObj(number -> id + number).toList();

    List<TestKit> saving =
        ids.stream()
            .map(
                it -> new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(it, 1, 0), new Slow()))
            .map(this::snapshotStore)
            .toList();
    requireOthersGoOnBeside(ids.size());
    saving.forEach(probe -> probe.expectMsgClass(TIMEOUT, SaveSnapshotSuccess.class));

    List<TestKit> loading =
        ids.stream()
            .map(it -> new SnapshotProtocol.LoadSnapshot(it, SnapshotSelectionCriteria.latest(), 1))
            .map(this::snapshotStore)
            .toList();
    requireOthersGoOnBeside(ids.size());
    loading.forEach(it -> it.expectMsgClass(TIMEOUT, SnapshotProtocol.LoadSnapshotResult.class));
  }

  @Test
  @SuppressWarnings("unchecked") // Pekko's registry knows no more
  void others_go_on_while_more_states_than_there_are_threads_are_read()
      throws InterruptedException {
    DurableStateUpdateStore<Object> states =
        DurableStateStoreRegistry.get(journal.system())
            .getDurableStateStoreFor(DurableStateUpdateStore.class, "");
    int count = 20;
    MAY_END.release();
    get(states.upsertObject(id, 1, new Slow(), ""));
    BEGUN.acquire();

    var reading = IntStream.range(0, count).mapToObj(reader -> states.getObject(id)).toList();
    requireOthersGoOnBeside(count);

    reading.forEach(state -> assertThat(get(state).value()).contains(new Slow()));
  }

  @Test
  @Tag("soak")
  void many_slow_snapshots_do_not_get_a_thread_each() throws InterruptedException {
    int count = 400;
    List<TestKit> saving =
        IntStream.range(0, count)
            .mapToObj(number -> new SnapshotMetadata(id + number, 1, 0))
            .map(it -> snapshotStore(new SnapshotProtocol.SaveSnapshot(it, new Slow())))
            .toList();

    boolean allRunAtOnce = BEGUN.tryAcquire(count, 10, TimeUnit.SECONDS);
    MAY_END.release(count);
    saving.forEach(probe -> probe.expectMsgClass(TIMEOUT, SaveSnapshotSuccess.class));
    BEGUN.drainPermits();

    assertThat(allRunAtOnce).isFalse();
  }

  @Test
  void others_go_on_while_more_serializers_of_events_than_there_are_threads_block()
      throws InterruptedException {
    writeAndReplayMany(new Slow());
  }

  @Test
  void others_go_on_while_more_event_adapters_than_there_are_threads_block()
      throws InterruptedException {
    writeAndReplayMany(42);
  }

  private void writeAndReplayMany(Object event) throws InterruptedException {
    List<String> ids = IntStream.range(0, 20).mapToObj(number -> id + "-" + number).toList();
    List<TestKit> writing =
        ids.stream().map(it -> journal.send(JournalDriver.atomic(it, WRITER, 1, event))).toList();
    requireOthersGoOnBeside(ids.size());
    writing.forEach(
        it -> it.expectMsgEquals(TIMEOUT, JournalProtocol.WriteMessagesSuccessful$.MODULE$));

    List<CompletableFuture<List<Object>>> replays =
        ids.stream()
            .map(it ->
                CompletableFuture.supplyAsync(
                    () -> journal.replay(it).payloads(), task -> new Thread(task).start()))
            .toList();
    requireOthersGoOnBeside(ids.size());
    replays.forEach(replay -> assertThat(replay.join()).containsExactly(event));
  }
}
