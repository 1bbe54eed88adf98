package io.troupe.sharding.internal.migration.export;

import static io.troupe.sharding.internal.migration.export.TestStore.JOURNAL;
import static io.troupe.sharding.internal.migration.export.TestStore.await;
import static io.troupe.sharding.internal.migration.export.TestStore.done;
import static io.troupe.sharding.internal.migration.export.TestStore.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.leveldb.LeveldbReadJournal;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.internal.base.pekko.SnapshotClient;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.internal.EventSourcedRememberEntitiesShardStore.EntitiesStarted;
import org.apache.pekko.cluster.sharding.internal.EventSourcedRememberEntitiesShardStore.EntitiesStopped;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import pekko.contrib.persistence.mongodb.OwnOffsets;
import scala.jdk.javaapi.CollectionConverters;

/** The source is the embedded plugins, known by their queries. Each test has ids of its own. */
@Tag("ci")
class CopyFromPluginsTest {
  private static final String SNAPSHOTS = "troupe.sharding.snapshot-store";
  private static final String STATES = "troupe.sharding.durable-state";
  private static final String OLD = "troupe.persistence.leveldb.journal";
  private static final String OLD_SNAPSHOTS = "troupe.persistence.leveldb.snapshot-store";
  private static final String OLD_STATES = "troupe.persistence.leveldb.durable-state";
  private static final CopySource SOURCE =
      CopySource.empty()
          .withJournal(OLD)
          .withSnapshotStore(OLD_SNAPSHOTS)
          .withTags(Set.of("all", "mail"));

  private static TestStore store;

  @BeforeAll
  static void start(@TempDir Path directory) {
    String adapters =
        "event-adapters.tenfold = \"%s\", event-adapter-bindings { \"java.lang.Integer\" = tenfold }"
            .formatted(CopyToPluginsTest.Tenfold.class.getName());
    store =
        new TestStore(
            directory,
            """
            troupe.persistence.leveldb { journal.dir = "%1$s/journal", snapshot-store.dir = "%1$s/snapshots" }
            dynamodb.class = org.apache.pekko.persistence.dynamodb.journal.DynamoDBJournal
            mongodb.class = pekko.contrib.persistence.mongodb.MongoJournal
            mongodb-query.class = pekko.contrib.persistence.mongodb.OwnOffsets
            troupe.sharding.max-object-bytes = 1MiB
            troupe.sharding.journal { %2$s }
            troupe.persistence.leveldb.journal { %2$s }
            """
                .formatted(directory, adapters));
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  private static Copied copy(CopySource source) {
    return done(store.admin().copyFrom(source, progress -> {}));
  }

  private static void write(String id, long first, long last) {
    LongStream.rangeClosed(first, last).forEach(number -> store.write(OLD, id, number, "e", "all"));
  }

  private static SnapshotClient snapshots(String pluginId) {
    return new SnapshotClient(store.system(), pluginId, TestStore.TIMEOUT);
  }

  private static void snapshot(String pluginId, String id, long number) {
    await(snapshots(pluginId).save(new SnapshotMetadata(id, number, 1), "state " + number));
  }

  private static Optional<Object> newestSnapshot(String pluginId, String id) {
    return await(snapshots(pluginId).newest(id, Long.MAX_VALUE)).map(SelectedSnapshot::snapshot);
  }

  private static void deleteNewestSnapshot(String pluginId, String id) {
    SnapshotClient client = snapshots(pluginId);
    await(client.delete(await(client.newest(id, Long.MAX_VALUE)).orElseThrow().metadata()));
  }

  private static List<PersistentRepr> recovered(String pluginId, String id) {
    List<PersistentRepr> events = new ArrayList<>();
    await(store.journal(pluginId).replay(id, 1, Long.MAX_VALUE, Optional.empty(), events::add));
    return events;
  }

  @Test
  void a_chosen_type_moves_alone_and_the_result_says_that_it_was_serialized_again() {
    store.write(OLD, "Chosen|a", 1, "e", "all");
    store.write(OLD, "ChosenNot|a", 1, "e", "all");
    CopySource chosen = SOURCE.withTypes(Set.of("Chosen")).withIds(Set.of("ChosenNot|a"));

    assertThat(await(store.admin().copyFrom(chosen, progress -> {})))
        .asString()
        .contains("--split-tag", "\"all\"");
    Copied copied = copy(chosen.withSplitTags(Set.of("all")));

    assertThat(copied.events()).isEqualTo(1);
    assertThat(copied.refused()).isEmpty();
    assertThat(copied.warnings()).anyMatch(it -> it.startsWith("events were serialized again"));
    assertThat(recovered("troupe.sharding.journal", "ChosenNot|a")).isEmpty();
    copy(SOURCE); // the other tests count what is new
  }

  @Test
  void events_keep_their_manifests_writers_and_metadata_and_are_not_adapted_twice() {
    store.write(OLD, "adapted", 1, 4);
    store.write(OLD, "adapted", 2, -1);
    store.write(OLD, "adapted", 3, 0);
    PersistentRepr typed =
        PersistentRepr.apply("300", 4, "adapted", "v2", false, ActorRef.noSender(), "typed")
            .withMetadata("from eu");
    await(store.journal(OLD).write(List.of(typed)));

    assertThat(copy(SOURCE).refused()).doesNotContainKey("adapted");

    assertThat(store.replay(JOURNAL, "adapted")).containsExactly("1:4", "2:-1", "2:-1", "4:300");
    assertThat(recovered(JOURNAL, "adapted"))
        .map(it -> List.of(it.manifest(), it.writerUuid(), it.timestamp(), it.metadata()))
        .isEqualTo(
            recovered(OLD, "adapted").stream()
                .map(it -> List.of(it.manifest(), it.writerUuid(), it.timestamp(), it.metadata()))
                .toList());
  }

  @Test
  @Tag("full")
  void events_that_would_be_read_without_their_adapter_are_not_copied(@TempDir Path directory) {
    String settings =
        """
        troupe.persistence.leveldb.snapshot-store.dir = "%1$s/snapshots"
        troupe.persistence.leveldb.journal {
          dir = "%1$s/journal"
          event-adapters.tenfold = "%2$s"
          event-adapter-bindings { "java.lang.Integer" = tenfold }
        }
        """
            .formatted(directory, CopyToPluginsTest.Tenfold.class.getName());
    try (TestStore without = new TestStore(directory, settings)) {
      without.write(OLD, "adapted", 1, 4);

      var result = await(without.admin().copyFrom(SOURCE, progress -> {}));

      assertThat(without.replay(JOURNAL, "adapted")).isEmpty();
      assertThat(result)
          .asString()
          .contains("java.lang.Integer", "troupe.sharding.journal", "event-adapter-bindings");
    }
  }

  @Test
  void a_repeated_copy_follows_a_retention_beyond_the_events_that_it_had() {
    write("retained", 1, 3);
    copy(SOURCE);
    write("retained", 4, 13);
    snapshot(OLD_SNAPSHOTS, "retained", 10);
    await(store.journal(OLD).deleteTo("retained", 10));

    assertThat(copy(SOURCE).refused()).doesNotContainKey("retained");
    assertThat(store.replay(JOURNAL, "retained")).containsExactly("11:e", "12:e", "13:e");
    assertThat(newestSnapshot(SNAPSHOTS, "retained")).contains("state 10");

    snapshot(OLD_SNAPSHOTS, "retained", 13);
    await(store.journal(OLD).deleteTo("retained", 13));
    assertThat(copy(SOURCE).refused()).doesNotContainKey("retained");
    assertThat(store.replay(JOURNAL, "retained")).isEmpty();
    assertThat(store.highest(JOURNAL, "retained")).isEqualTo(13);

    deleteNewestSnapshot(OLD_SNAPSHOTS, "retained");
    copy(SOURCE);
    assertThat(newestSnapshot(SNAPSHOTS, "retained")).contains("state 10");
  }

  @Test
  void a_copy_leaves_an_erased_entity_out() {
    write("Erased|anna", 1, 3);
    copy(SOURCE);
    io.troupe.rig.Jobs.done(store.admin().erase("Erased", "anna", progress -> {}));

    Copied without = done(store.admin().copyFrom(SOURCE, progress -> {}));
    assertThat(without.warnings()).anyMatch(it -> it.contains("are left out: 1"));
    assertThat(without.refused()).doesNotContainKey("Erased|anna");
    assertThat(store.highest(JOURNAL, "Erased|anna")).isZero();
  }

  @Test
  void what_an_entity_has_written_here_is_never_deleted() {
    write("ran", 1, 3);
    copy(SOURCE);
    store.write(JOURNAL, "ran", 4, "ours");
    write("ran", 4, 13);
    snapshot(OLD_SNAPSHOTS, "ran", 10);
    await(store.journal(OLD).deleteTo("ran", 10));

    assertThat(copy(SOURCE).refused().get("ran")).contains("cannot be compared");
    assertThat(store.replay(JOURNAL, "ran")).hasSize(4).endsWith("4:ours");
    assertThat(newestSnapshot(SNAPSHOTS, "ran")).isEmpty();
  }

  @Test
  void states_are_replaced_and_deleted_unless_an_entity_has_changed_them_here() {
    CopySource states = CopySource.empty().withStateStore(OLD_STATES).withTags(Set.of());
    List<String> ids = List.of("changed", "deleted", "used");
    ids.forEach(id -> await(store.states(OLD_STATES).upsertObject(id, 1, "first", "")));
    assertThat(copy(states.withIds(ids)).states()).isEqualTo(3);
    await(store.states(OLD_STATES).upsertObject("changed", 2, "second", ""));
    await(store.states(OLD_STATES).deleteObject("deleted", 2));
    await(store.states(OLD_STATES).upsertObject("used", 2, "theirs", ""));
    await(store.states(STATES).upsertObject("used", 2, "ours", ""));

    assertThat(copy(states.withIds(ids)).refused()).containsOnlyKeys("used");

    assertThat(await(store.states(STATES).getObject("changed")))
        .isEqualTo(new GetObjectResult<>(Optional.of("second"), 2));
    assertThat(await(store.states(STATES).getObject("deleted")).value()).isEmpty();
    assertThat(await(store.states(STATES).getObject("used")).value()).contains("ours");
  }

  @Test
  void a_copy_keeps_the_order_after_deleted_events_and_beside_a_shard_that_is_ahead() {
    List<String> ids = IntStream.range(0, 12).mapToObj(at -> "Cut|" + at * at).toList();
    for (String id : ids) {
      write(id, 1, 2);
      await(store.journal(OLD).deleteTo(id, 1));
    }
    store.write(JOURNAL, "Ahead|a", 1, "now");
    store.moveOffsetsAhead("Ahead|a");

    copy(SOURCE);

    assertThat(store.tagged(ReplicatedReadJournal.IDENTIFIER, "all"))
        .containsSequence(ids.stream().map(id -> id + ":2").toList());
  }

  /**
   * An event of 100 KB is a command of its own. So the shard of the large events takes many writes
   * for the first batch, and the copy ends when the shard of the small ones has all of its part.
   */
  @Test
  void a_copy_keeps_the_order_if_it_was_interrupted_and_its_node_has_restarted(
      @TempDir Path directory) {
    String settings = "%s.dir = \"%s\"".formatted(OLD, directory.resolve("old"));
    CopySource source = CopySource.empty().withJournal(OLD).withTags(Set.of("all"));
    try (TestStore first = new TestStore(directory, settings)) {
      var shards = await(StoreNode.get(first.kit().system()).shards().open());
      String small =
          Stream.iterate("s", id -> id + "s")
              .filter(id -> shards.numberOf(id) != shards.numberOf("large"))
              .findFirst()
              .orElseThrow();
      for (int number = 1; number <= 50; number++) {
        first.write(OLD, "large", number, "x".repeat(100_000), "all");
        first.write(OLD, small, number, "x", "all");
      }
      Consumer<Progress> interrupting =
          progress -> {
            if (progress.step().equals("writing events") && progress.done() > 0) {
              Waiting.until("some are written", () -> first.highest(JOURNAL, small) > 0);
              throw new IllegalStateException("interrupted");
            }
          };

      Job job = new Job(JobKind.COPY, "copy", interrupting, Runnable::run);
      assertThat(job.call(() -> new Copies(first.kit().system()).copyFrom(source, job)))
          .isInstanceOf(AdminResult.Unknown.class);
    }
    try (TestStore next = new TestStore(directory, settings)) {
      done(next.admin().copyFrom(source, progress -> {}));

      assertThat(next.tagged(ReplicatedReadJournal.IDENTIFIER, "all"))
          .hasSize(100)
          .isEqualTo(next.tagged(LeveldbReadJournal.IDENTIFIER, "all"));
    }
  }

  private static List<EventEnvelope> mails(String readJournal, Offset after) {
    return tagged(readJournal, "mail", after);
  }

  private static List<EventEnvelope> tagged(String readJournal, String tag, Offset after) {
    return await(
        PersistenceQuery.get(store.system())
            .getReadJournalFor(CurrentEventsByTagQuery.class, readJournal)
            .currentEventsByTag(tag, after)
            .runWith(Sink.seq(), store.system()));
  }

  @Test
  void a_projection_goes_on_after_the_moved_events_if_it_had_caught_up() {
    for (int at = 0; at < 12; at++) {
      store.write(OLD, "Mail|" + at % 4, at / 4 + 1, "old " + at, "mail");
    }
    List<EventEnvelope> old = mails(LeveldbReadJournal.IDENTIFIER, Offset.noOffset());
    Offset caughtUp = old.get(11).offset();
    copy(SOURCE);
    store.write(JOURNAL, "Mail|new", 1, "new", "mail");
    copy(SOURCE);

    String here = ReplicatedReadJournal.IDENTIFIER;
    assertThat(mails(here, caughtUp)).map(EventEnvelope::event).containsExactly("new");
    assertThat(mails(here, Offset.noOffset()))
        .map(EventEnvelope::event)
        .hasSize(13)
        .startsWith(old.stream().map(EventEnvelope::event).toArray());
    assertThatThrownBy(() -> mails(here, old.get(10).offset())).hasMessageContaining("catch up");
    assertThat(await(store.admin().offsetsOfCopy(OLD))).containsEntry("mail", caughtUp);
  }

  @Test
  void an_event_that_comes_during_one_copy_and_is_moved_by_the_next_is_not_projected_again() {
    CopySource source = SOURCE.withTags(Set.of("all", "mail", "late"));
    store.write(OLD, "Late|a", 1, "early", "late");
    AtomicBoolean isWritten = new AtomicBoolean();
    done(
        store
            .admin()
            .copyFrom(
                source,
                progress -> {
                  if (progress.step().equals("reading tags") && !isWritten.getAndSet(true)) {
                    store.write(OLD, "Late|a", 2, "during the copy", "late");
                  }
                }));
    assertThat(copy(source).events()).isEqualTo(1);

    Offset caughtUp =
        tagged(LeveldbReadJournal.IDENTIFIER, "late", Offset.noOffset()).get(1).offset();
    assertThat(tagged(ReplicatedReadJournal.IDENTIFIER, "late", caughtUp)).isEmpty();
  }

  @Test
  void the_entities_that_pekko_remembers_are_remembered_and_forgotten() {
    String shard = "/sharding/CartShard/7";
    store.write(OLD, shard, 1, new EntitiesStarted(scalaSet("anna", "berta")));
    copy(SOURCE);
    store.write(OLD, shard, 2, new EntitiesStopped(scalaSet("anna")));
    store.write(OLD, shard, 3, new EntitiesStarted(scalaSet("carla")));
    copy(SOURCE);

    assertThat(remembered("Cart")).containsExactlyInAnyOrder("berta", "carla");
  }

  @Test
  void the_remembered_entities_are_right_after_a_copy_that_was_killed_after_its_events() {
    String shard = "/sharding/OrderShard/7";
    store.write(OLD, shard, 1, new EntitiesStarted(scalaSet("anna", "berta")));
    copy(SOURCE);
    for (String journal : List.of(OLD, JOURNAL)) { // as the killed copy has left them
      store.write(journal, shard, 2, new EntitiesStopped(scalaSet("anna")));
      store.write(journal, shard, 3, new EntitiesStarted(scalaSet("carla")));
    }

    copy(CopySource.empty().withJournal(OLD).withTags(Set.of("all", "mail")));

    assertThat(remembered("Order")).containsExactlyInAnyOrder("berta", "carla");
  }

  private static List<String> remembered(String type) {
    Query query =
        Query.newBuilder().setRemembered(ReadRemembered.newBuilder().setType(type)).build();
    return await(StoreNode.get(store.kit().system()).shards().open()).all().stream()
        .flatMap(each -> await(each.read(query)).getItemsList().stream())
        .map(Item::getPersistenceId)
        .toList();
  }

  private static scala.collection.immutable.Set<String> scalaSet(String... ids) {
    return CollectionConverters.asScala(Set.of(ids)).toSet();
  }

  @Test
  void an_id_with_an_event_that_is_too_large_is_refused_before_any_is_written() {
    store.write(OLD, "large", 1, "small");
    store.write(OLD, "large", 2, "x".repeat(1 << 20));

    assertThat(copy(SOURCE).refused().get("large")).contains("max-object-bytes");
    assertThat(store.highest(JOURNAL, "large")).isZero();
  }

  @Test
  void a_source_is_refused_unless_its_tags_and_its_journal_are_named() {
    assertThat(refusal(store.admin().copyFrom(CopySource.empty().withJournal(OLD), it -> {})))
        .contains("--no-tags");
    assertThat(refusal(store.admin().copyFrom(CopySource.empty(), it -> {})))
        .contains("name a journal");
    assertThat(refusal(store.admin().copyFrom(SOURCE.withJournal(JOURNAL), it -> {})))
        .contains("this store itself");
  }

  @Test
  void each_named_id_that_matches_nothing_is_listed() {
    write("Named|a", 1, 1);

    Copied copied = copy(SOURCE.withIds(List.of("Named|a", "Named|b", "bare")));

    assertThat(copied.refused()).doesNotContainKey("Named|a").containsKeys("Named|b", "bare");
    assertThat(copied.refused().get("bare")).contains("matches nothing", "TYPE|ID");
  }

  @ParameterizedTest
  @CsvSource({"dynamodb, its event 1 exists", "mongodb, it has an event"})
  void a_journal_that_hides_ids_needs_a_list_or_leave_to_go_without(String journal, String limit) {
    CopySource source =
        CopySource.empty()
            .withJournal(journal)
            .withReadJournal(LeveldbReadJournal.IDENTIFIER)
            .withTags(Set.of());
    Rehearsal rehearsal = Rehearsal.of(source).withType("Hidden", id -> Behaviors.empty());
    String hidden = "Hidden|" + journal;
    store.write(journal, hidden, 1, "e");

    assertThat(refusal(store.admin().copyFrom(source, it -> {})))
        .contains(limit, "--ids", "--leave-unlisted-ids");
    assertThat(await(store.admin().rehearse(rehearsal, it -> {})))
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains(limit);
    assertThat(copy(source.leavingUnlistedIds()).warnings()).anyMatch(it -> it.contains(limit));
    assertThat(store.replay(JOURNAL, hidden)).isEmpty();
    copy(source.withIds(List.of(hidden)));
    assertThat(store.replay(JOURNAL, hidden)).containsExactly("1:e");
  }

  @Test
  void offsets_that_cannot_be_translated_are_named_with_the_remedy() {
    store.write("mongodb", OwnOffsets.ID, 1, "e");
    CopySource source =
        CopySource.empty()
            .withJournal("mongodb")
            .withReadJournal("mongodb-query")
            .withTags(Set.of("own"));

    assertThat(copy(source.withIds(List.of(OwnOffsets.ID))).warnings())
        .anyMatch(it -> it.contains("ObjectIdOffset") && it.contains("Give each projection"));
    assertThat(store.tagged(ReplicatedReadJournal.IDENTIFIER, "own")).hasSize(1);
  }

  @Test
  void named_tags_that_no_query_gives_are_refused_with_the_reason() {
    CopySource source = CopySource.empty().withJournal("mongodb").withIds(List.of("Document|b"));

    assertThat(refusal(store.admin().copyFrom(source, _ -> {})))
        .contains("cannot list its tags", "cannot use those of mongodb, as only the plugin knows");
    assertThat(refusal(store.admin().copyFrom(source.withTags(Set.of("own")), _ -> {})))
        .contains("would lose the named tags", "--no-tags");
  }

  @Test
  void an_event_that_the_source_stores_without_a_serializer_is_refused_with_the_remedy() {
    store.write("mongodb", "Document|a", 1, new Object());
    CopySource source = CopySource.empty().withJournal("mongodb").withTags(Set.of());

    assertThat(copy(source.withIds(List.of("Document|a"))).refused().get("Document|a"))
        .contains("BSON", "serialization-bindings");
  }

  @Test
  void a_repeated_copy_finds_events_without_a_tag_and_the_tags_of_late_events(
      @TempDir Path directory) {
    String settings = "%s.dir = \"%s\"".formatted(OLD, directory.resolve("old"));
    CopySource source = CopySource.empty().withJournal(OLD).withTags(Set.of("all"));
    try (TestStore own = new TestStore(directory, settings)) {
      own.write(OLD, "known", 1, "e", "all");
      own.write(OLD, "resting", 1, "e", "all");
      Consumer<Progress> writing =
          progress -> {
            if (progress.step().equals("reading ids") && progress.done() == 0) {
              own.write(OLD, "known", 2, "after the scan", "all");
            }
          };
      done(own.admin().copyFrom(source, writing));
      assertThat(own.tagged(ReplicatedReadJournal.IDENTIFIER, "all"))
          .containsExactly("known:1", "resting:1", "known:2");
      done(own.admin().copyFrom(source, progress -> {}));
      own.write(OLD, "known", 3, "no tag");
      own.write(OLD, "new", 1, "no tag");

      Copied copied = done(own.admin().copyFrom(source, progress -> {}));

      assertThat(copied.events()).isEqualTo(2);
    }
  }
}
