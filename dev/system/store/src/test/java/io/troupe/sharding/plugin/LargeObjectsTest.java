package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.samples.Notebook;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What does not fit into one message between nodes. */
@Tag("ci")
class LargeObjectsTest extends OnJournal {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }

  private static byte[] megabytes(int count) {
    byte[] bytes = new byte[count << 20];
    new Random(count).nextBytes(bytes);
    return bytes;
  }

  @Test
  void an_event_of_three_megabytes_is_stored_and_replayed() {
    byte[] large = megabytes(3);

    journal.write(JournalDriver.atomic(id, WRITER, 1, "before", large, "behind"));
    restart();

    assertThat(journal.replay(id).payloads()).containsExactly("before", large, "behind");
  }

  @Test
  void a_snapshot_of_three_megabytes_is_stored_and_loaded() {
    byte[] large = megabytes(3);

    assertThat(
            snapshotStore(new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(id, 7, 0), large)))
        .isInstanceOf(SaveSnapshotSuccess.class);
    restart();

    Object answer =
        snapshotStore(new SnapshotProtocol.LoadSnapshot(id, SnapshotSelectionCriteria.latest(), 7));
    assertThat(((SnapshotProtocol.LoadSnapshotResult) answer).snapshot().get().snapshot())
        .isEqualTo(large);
  }

  @Test
  @Tag("soak")
  void a_snapshot_of_half_the_limit_is_loaded_before_its_actor_would_give_up() {
    byte[] large = megabytes(32);
    snapshotStore(new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(id, 7, 0), large));

    Object answer =
        snapshotStore(new SnapshotProtocol.LoadSnapshot(id, SnapshotSelectionCriteria.latest(), 7));

    Object loaded = ((SnapshotProtocol.LoadSnapshotResult) answer).snapshot().get().snapshot();
    assertThat(Arrays.equals((byte[]) loaded, large)).isTrue();
  }

  @Test
  void atomic_writes_that_are_over_the_limit_only_together_are_stored() {
    restartWith("troupe.sharding.max-object-bytes = 1500 KiB");

    journal.write(
        JournalDriver.atomic(id, WRITER, 1, (Object) megabytes(1)),
        JournalDriver.atomic(id, WRITER, 2, (Object) megabytes(1)));

    assertThat(journal.replay(id).numbers()).containsExactly(1L, 2L);
    restart();
  }

  @Test
  void a_state_whose_id_is_too_long_to_be_read_back_is_refused_with_the_reason() {
    assertThatThrownBy(() -> get(states().upsertObject("x".repeat(200_000), 1, "state", "")))
        .hasStackTraceContaining("use a shorter one");
  }

  private Object snapshotStore(Object request) {
    TestKit probe = new TestKit(journal.system());
    Persistence.get(journal.system())
        .snapshotStoreFor("", ConfigFactory.empty())
        .tell(request, probe.getRef());
    return probe.expectMsgAnyClassOf(Duration.ofSeconds(30), Object.class);
  }

  @Test
  void a_durable_state_of_three_megabytes_is_stored_and_read() {
    byte[] large = megabytes(3);

    get(states().upsertObject(id, 1, large, ""));
    restart();

    assertThat(get(states().getObject(id)).value()).contains(large);
  }

  @SuppressWarnings("unchecked") // Pekko's registry knows no more
  private DurableStateUpdateStore<Object> states() {
    return DurableStateStoreRegistry.get(journal.system())
        .getDurableStateStoreFor(DurableStateUpdateStore.class, "");
  }

  @Test
  void five_thousand_events_are_persisted_at_once() {
    List<String> lines = IntStream.range(0, 5_000).mapToObj(i -> "line " + i + "\n").toList();
    String all = String.join("", lines);

    assertThat(write(lines)).isEqualTo(all);
    restart();

    assertThat(write(List.of("last"))).isEqualTo(all + "last");
  }

  private String write(List<String> lines) {
    var notebook = Adapter.spawnAnonymous(journal.system(), new Notebook(id));
    return get(
        AskPattern.ask(
            notebook,
            replyTo -> new Notebook.Write(lines, replyTo),
            PATIENCE,
            Adapter.toTyped(journal.system()).scheduler()));
  }
}
