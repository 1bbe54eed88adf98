package io.troupe.sharding.internal.migration.export;

import static io.troupe.sharding.internal.migration.export.TestStore.JOURNAL;
import static io.troupe.sharding.internal.migration.export.TestStore.await;
import static io.troupe.sharding.internal.migration.export.TestStore.done;
import static io.troupe.sharding.internal.migration.export.TestStore.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.leveldb.LeveldbReadJournal;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.pekko.SnapshotClient;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The other plugins are the embedded ones here. Each test has ids of its own. */
@Tag("ci")
class CopyToPluginsTest {
  private static final String STATES = "troupe.sharding.durable-state";
  private static final String OTHER_JOURNAL = "troupe.persistence.leveldb.journal";
  private static final String OTHER_SNAPSHOTS = "troupe.persistence.leveldb.snapshot-store";
  private static final String OTHER_STATES = "troupe.persistence.leveldb.durable-state";

  private static TestStore store;

  /** Stores a number tenfold, and replays 0 as nothing and a negative number twice. */
  public static final class Tenfold implements EventAdapter {
    @Override
    public String manifest(Object event) {
      return "tenfold";
    }

    @Override
    public Object toJournal(Object event) {
      return (Integer) event * 10;
    }

    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      int number = manifest.equals("tenfold") ? (Integer) event / 10 : (Integer) event;
      return number == 0
          ? EventSeq.empty()
          : number < 0 ? EventSeq.create(number, number) : EventSeq.single(number);
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) {
    store =
        new TestStore(
            directory,
            """
            troupe.persistence.leveldb { journal.dir = "%1$s/journal", snapshot-store.dir = "%1$s/snapshots" }
            troupe.sharding.journal { %2$s { "java.lang.Integer" = tenfold } }
            troupe.persistence.leveldb.journal { %2$s { "java.lang.Integer" = tenfold } }
            adapting-all { class = "%3$s", %2$s { "java.lang.Object" = tenfold } }
            """
                .formatted(
                    directory,
                    "event-adapters.tenfold = \"%s\", event-adapter-bindings"
                        .formatted(Tenfold.class.getName()),
                    "org.apache.pekko.persistence.journal.inmem.InmemJournal"));
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  private static Copied copy() {
    return done(
        store
            .admin()
            .copyTo(
                Optional.of(OTHER_JOURNAL),
                Optional.of(OTHER_SNAPSHOTS),
                Optional.of(OTHER_STATES),
                progress -> {}));
  }

  private static CompletionStage<AdminResult<Copied>> copyEventsTo(String journal) {
    return store
        .admin()
        .copyTo(Optional.of(journal), Optional.empty(), Optional.empty(), progress -> {});
  }

  private static SnapshotClient snapshots(String pluginId) {
    return new SnapshotClient(store.system(), pluginId, TestStore.TIMEOUT);
  }

  @Test
  void a_tag_keeps_its_order_across_ids_and_types_and_a_second_copy_takes_what_is_new() {
    for (int at = 0; at < 24; at++) {
      store.write(
          JOURNAL, "Type" + at % 2 + "|" + at % 6, at / 6 + 1, "event " + at, "all", "t" + at % 4);
    }
    copy();
    store.write(JOURNAL, "Type0|0", 5, "later", "all");

    assertThat(copy().events()).isEqualTo(1);
    assertThat(store.tagged(LeveldbReadJournal.IDENTIFIER, "all"))
        .hasSize(25)
        .isEqualTo(store.tagged(ReplicatedReadJournal.IDENTIFIER, "all"));
    assertThat(store.tagged(LeveldbReadJournal.IDENTIFIER, "t1")).hasSize(6);
  }

  @Test
  void deleted_events_and_gaps_keep_the_numbers_and_need_the_snapshots() {
    for (long number : new long[] {1, 2, 3, 7}) {
      store.write(JOURNAL, "some", number, "event");
      store.write(JOURNAL, "none", number, "event");
    }
    await(
        snapshots("troupe.sharding.snapshot-store")
            .save(new SnapshotMetadata("some", 2, 1), "state"));
    await(store.journal(JOURNAL).deleteTo("some", 2));
    await(store.journal(JOURNAL).deleteTo("none", 7));

    assertThat(refusal(copyEventsTo(OTHER_JOURNAL))).contains("name a snapshot store");
    assertThat(store.highest(OTHER_JOURNAL, "some")).isZero();
    assertThat(copy().refused()).doesNotContainKeys("some", "none");

    assertThat(store.replay(OTHER_JOURNAL, "some")).containsExactly("3:event", "7:event");
    assertThat(store.replay(OTHER_JOURNAL, "none")).isEmpty();
    assertThat(store.highest(OTHER_JOURNAL, "none")).isEqualTo(7);
    assertThat(await(snapshots(OTHER_SNAPSHOTS).load("some", 2))).contains("state");

    await(store.journal(JOURNAL).deleteTo("some", 3));
    assertThat(copy().snapshots()).isZero();
    assertThat(store.replay(OTHER_JOURNAL, "some")).containsExactly("7:event");
  }

  @Test
  void a_snapshot_that_was_replaced_under_its_number_is_copied_again() {
    for (String state : new String[] {"first", "second"}) {
      await(
          snapshots("troupe.sharding.snapshot-store")
              .save(new SnapshotMetadata("replaced", 0, 1), state));
      copy();

      assertThat(await(snapshots(OTHER_SNAPSHOTS).load("replaced", 0))).contains(state);
    }
  }

  @Test
  void a_snapshot_that_is_deleted_here_is_deleted_there() {
    SnapshotClient ours = snapshots("troupe.sharding.snapshot-store");
    for (int number = 1; number <= 2; number++) {
      store.write(JOURNAL, "forgets", number, "event");
      await(ours.save(new SnapshotMetadata("forgets", number, 1), "state"));
    }
    copy();
    await(ours.delete(await(ours.newest("forgets", 2)).orElseThrow().metadata()));

    assertThat(copy().refused()).doesNotContainKey("forgets");
    assertThat(await(snapshots(OTHER_SNAPSHOTS).newest("forgets", 2)))
        .map(found -> found.metadata().sequenceNr())
        .contains(1L);
  }

  @Test
  void an_event_adapter_does_not_run_twice() {
    store.write(JOURNAL, "adapted", 1, 4);
    store.write(JOURNAL, "adapted", 2, 0);
    store.write(JOURNAL, "adapted", 3, -1);

    assertThat(copy().refused()).doesNotContainKey("adapted");
    assertThat(copy().refused()).doesNotContainKey("adapted");
    assertThat(store.replay(OTHER_JOURNAL, "adapted")).containsExactly("1:4", "3:-1", "3:-1");
  }

  @Test
  void states_keep_their_revisions_and_their_deletions() {
    for (int revision = 1; revision <= 3; revision++) {
      await(store.states(STATES).upsertObject("state", revision, "at " + revision, "tag"));
    }
    assertThat(copy().states()).isEqualTo(1);
    assertThat(await(store.states(OTHER_STATES).getObject("state")))
        .isEqualTo(new GetObjectResult<>(Optional.of("at 3"), 3));

    await(store.states(STATES).deleteObject("state", 4));
    assertThat(copy().refused()).doesNotContainKey("state");
    assertThat(await(store.states(OTHER_STATES).getObject("state")).value()).isEmpty();
  }

  @Test
  void ids_that_differ_there_are_left_alone_and_those_that_lack_an_event_are_found() {
    for (int number = 1; number <= 3; number++) {
      store.write(JOURNAL, "differs", number, "ours");
      store.write(JOURNAL, "lacks", number, "ours");
      store.write(OTHER_JOURNAL, "longer", number, "ours");
    }
    store.write(JOURNAL, "longer", 1, "ours");
    await(store.journal(JOURNAL).deleteTo("longer", 1));
    store.write(OTHER_JOURNAL, "differs", 1, "theirs");
    store.write(OTHER_JOURNAL, "lacks", 2, "ours");

    assertThat(copy().refused())
        .containsOnlyKeys("differs", "lacks", "longer")
        .containsEntry("lacks", "the journal replays 2 events instead of 3");
    assertThat(store.replay(OTHER_JOURNAL, "differs")).containsExactly("1:theirs");
    assertThat(store.replay(OTHER_JOURNAL, "longer")).hasSize(3);
  }

  @Test
  void a_wrong_plugin_is_refused() {
    assertThat(refusal(copyEventsTo("jdbc journal?"))).contains("has no plugin");
    assertThat(refusal(copyEventsTo(""))).contains("has no plugin");
    assertThat(refusal(copyEventsTo(JOURNAL))).contains("this store itself");
    assertThat(refusal(copyEventsTo(OTHER_SNAPSHOTS))).contains("is no journal");
    assertThat(refusal(copyEventsTo("adapting-all")))
        .contains("adapting-all.event-adapter-bindings");
  }
}
