package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class MendTest {
  private static final String SETTINGS =
      """
      pekko.cluster.sharding { remember-entities = on, entity-restart-backoff = 100ms }
      """;
  private static final Mend DROP = Mend.dropSnapshots("account", Instant.EPOCH);

  private final MendedBooks books = new MendedBooks();
  private Path directory;
  private Rig cluster;
  private MendingNode node;

  @BeforeAll
  void start(@TempDir Path temporary) {
    directory = temporary;
    cluster = describe("first", "").start();
    node = new MendingNode(cluster.system("node-1"));
  }

  private Rig.Builder describe(String name, String settings) {
    return Rig.of(1, directory.resolve(name)).settings(SETTINGS + settings).onStart(books::init);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private URI backUp(String name) {
    URI target = directory.resolve(name).toUri();
    done(node.admin().backup(target, false, progress -> {}));
    return target;
  }

  private void writeWithBug(String id, String letters) {
    books.withBug.add(id);
    node.write(id, letters);
    books.withBug.remove(id);
  }

  @Test
  void an_entity_that_cannot_recover_gets_the_state_after_an_event_and_keeps_all_events() {
    List<String> good = Collections.nCopies(41, "1");
    books.withBug.add("anna");
    get(
        ReplicatedSharding.get(node.system())
            .entityRefFor(MendedBooks.EVENTS, "anna")
            .<String>ask(replyTo -> new Write(good, replyTo), Waiting.PATIENCE));
    writeWithBug("anna", "2!");
    ShardingAdmin admin = node.admin();

    Mend mend = Mend.toEvent("account", 41);
    CompletionStage<AdminResult<Mend.Plan>> planned =
        admin.planMend(mend, List.of("anna"), progress -> {});
    Mend.Plan plan = done(planned);
    assertThat(plan.changes().get(0).before()).contains("cannot recover", "unknown currency");
    assertThat(plan.changes().get(0).after()).isEqualTo("1".repeat(41));
    assertThat(node.read("anna")).endsWith("2!");
    CompletionStage<AdminResult<Mend.Result>> mended =
        admin.mend(mend, plan.versions(), progress -> {});

    assertThat(done(mended).mended()).containsExactly("anna");
    assertThat(node.read("anna")).isEqualTo("1".repeat(41)).isEqualTo(node.row("anna"));
    assertThat(get(node.reader("account|anna").events(1, 100)).items()).hasSize(43);
  }

  @Test
  void wrong_snapshots_are_found_dropped_and_brought_back() {
    writeWithBug("wrong", "abc");
    node.write("right", "abc");
    assertThat(node.plan(DROP, "wrong", "right").unchanged()).containsOnlyKeys("right");
    assertThat(node.plan(Mend.dropSnapshots("account", Instant.MAX), "wrong").unchanged())
        .containsOnlyKeys("wrong");

    Mend.Change change = node.mend(DROP, "wrong");

    assertThat(List.of(change.before(), change.after())).containsExactly("ABc", "abc");
    Waiting.until(
        "the remembered entity starts by itself",
        () -> books.recoveries.getOrDefault("wrong", 0) == 2);
    assertThat(node.read("wrong")).isEqualTo("abc").isEqualTo(node.row("wrong"));
    node.write("wrong", "d");
    node.mend(Mend.undo("account"), "wrong");
    assertThat(node.read("wrong")).isEqualTo("ABcd").isEqualTo(node.row("wrong"));
    assertThat(node.plan(Mend.undo("account"), "wrong", "right").unchanged()).hasSize(2);
  }

  @Test
  void neither_a_repeat_nor_a_drop_of_later_snapshots_spoils_a_mend() {
    node.write("twice", "ab@");
    Mend mend = Mend.toEvent("account", 1);
    Mend.Change change = node.mend(mend, "twice");
    assertThat(change.notes())
        .anyMatch(it -> it.contains("events 2 to 3"))
        .anyMatch(it -> it.contains("outbox message to absent|x"));
    node.write("twice", "def");

    assertThat(node.plan(mend, "twice").unchanged()).containsOnlyKeys("twice");
    assertThat(
            done(node.admin().mend(mend, Map.of("twice", change.version()), progress -> {}))
                .unchanged())
        .containsOnlyKeys("twice");
    assertThat(node.snapshots("account|twice")).containsExactly(6L);
    assertThat(node.plan(DROP, "twice").unchanged()).containsOnlyKeys("twice");
    assertThat(node.plan(Mend.toEvent("account", 5), "twice").changes().get(0).after())
        .isEqualTo("ade");
    assertThat(node.read("twice")).isEqualTo("adef");
  }

  @Test
  void a_search_for_wrong_snapshots_passes_over_the_snapshot_of_a_mend() {
    node.write("passed", "abc");
    node.mend(Mend.toEvent("account", 1), "passed");

    assertThat(node.plan(DROP, "passed").unchanged()).containsOnlyKeys("passed");
  }

  @Test
  void a_repeated_search_finds_new_wrong_snapshots() {
    writeWithBug("relapsed", "ab");
    node.mend(DROP, "relapsed");
    node.write("relapsed", "cd");
    assertThat(node.plan(DROP, "relapsed").unchanged()).containsOnlyKeys("relapsed");

    books.withBug.add("relapsed"); // a further release computes other states

    assertThat(node.plan(DROP, "relapsed").changes())
        .extracting(Mend.Change::after)
        .containsExactly("ABCD");
  }

  @Test
  void an_undo_keeps_the_mend_before_it_whose_snapshots_retention_has_deleted() {
    node.write("stacked", "abc");
    node.mend(Mend.toEvent("account", 1), "stacked");
    node.write("stacked", "de");
    node.mend(Mend.toEvent("account", 4), "stacked");
    node.write("stacked", "fgh");
    Mend.Plan between = node.plan(Mend.toEvent("account", 3), "stacked");

    node.mend(Mend.undo("account"), "stacked");

    assertThat(node.read("stacked")).isEqualTo("adefgh");
    assertThat(between.changes().get(0).after()).isEqualTo("a");
  }

  @Test
  void an_import_does_not_bring_a_dropped_snapshot_back() {
    writeWithBug("exported", "abc");
    Path file = directory.resolve("wrong.jsonl");
    done(node.admin().export(file, "account", "exported", progress -> {}));
    node.mend(DROP, "exported");

    var copied = done(node.admin().importFrom(file, progress -> {}));

    assertThat(node.snapshots("account|exported")).isEmpty();
    assertThat(copied.refused().toString()).contains("was repaired here");
  }

  @Test
  void a_copy_in_either_direction_does_not_lose_a_mend() {
    CopySource journal = CopySource.empty().withJournal("pekko.persistence.journal.inmem");
    CopySource both =
        journal
            .withSnapshotStore("pekko.persistence.snapshot-store.local")
            .withIds(List.of("account|copied"));
    String settings =
        "pekko.persistence.snapshot-store.local.dir = \"" + directory.resolve("local") + "\"";
    try (Rig own = describe("copying", settings).start()) {
      MendingNode other = new MendingNode(own.system("node-1"));
      other.write("copied", "abc");
      done(other.admin().copyTo(both, false, progress -> {}));
      other.mend(Mend.toEvent("account", 1), "copied");

      String out = get(other.admin().copyTo(journal, false, progress -> {})).toString();
      String in = get(other.admin().copyFrom(both.withTags(List.of()), progress -> {})).toString();

      assertThat(out + in)
          .contains("were repaired, so they need their snapshots", "was repaired here");
      assertThat(other.snapshots("account|copied")).contains(3L);
    }
  }

  @Test
  @Tag("ci") // the mend first gives the actor five seconds to end
  void a_late_snapshot_of_the_old_actor_does_not_replace_the_mended_one() {
    writeWithBug("late", "a");
    ReplicatedSharding.get(node.system())
        .entityRefFor(MendedBooks.EVENTS, "late")
        .tell(new Write("b", node.system().ignoreRef()));
    Waiting.until(
        "the snapshot is on its way", () -> books.lateSnapshot.getNumberOfDependents() > 0);
    node.mend(Mend.toEvent("account", 1), "late");
    StoreNode store = StoreNode.get(node.system());
    Query asOwner =
        Query.newBuilder()
            .setEvents(
                ReadEvents.newBuilder().setPersistenceId("account|late").setRun(store.run().id()))
            .build();
    Shard shard = get(store.shards().open()).of("account|late");
    Waiting.until(
        "this node has claimed the id again",
        () -> get(shard.read(asOwner).handle((page, refusal) -> refusal == null)));

    books.lateSnapshot.complete(true);

    node.write("late", "c");
    assertThat(node.read("late")).isEqualTo("ac");
    assertThat(get(node.reader("account|late").snapshots(2, 1)).items().get(0).value().get())
        .isEqualTo("v2:a");
  }

  @Test
  void a_chain_of_backups_serves_deleted_events_and_durable_states() {
    node.write("short", "ab");
    backUp("chain");
    node.write("short", "c");
    node.ask(MendedBooks.STATES, "sheet", "good");
    URI target = backUp("chain");
    node.write("short", "def");
    node.ask(MendedBooks.STATES, "sheet", "bad");
    node.write("young", "a");
    Mend fromBackup = Mend.fromBackup("account", target, Instant.MAX);
    assertThat(node.refusal(DROP, "short")).contains("are deleted");
    assertThat(node.refusal(Mend.toEvent("account", 3), "short")).contains("are deleted");
    assertThat(node.refusal(Mend.toEvent("page", 1), "sheet")).contains("durable state");
    assertThat(node.refusal(fromBackup, "young")).contains("is not in backup");

    node.mend(fromBackup, "short");
    node.mend(Mend.fromBackup("page", target, Instant.MAX), "sheet");

    assertThat(node.read("short")).isEqualTo("abc");
    assertThat(node.row("sheet")).isEqualTo("good");
    assertThat(node.ask(MendedBooks.STATES, "sheet", "+")).isEqualTo("good+");
    assertThat(node.mend(Mend.undo("page"), "sheet").notes().get(0)).contains("are lost: 1");
    assertThat(node.ask(MendedBooks.STATES, "sheet", "")).isEqualTo("goodbad");
  }

  @Test
  void what_cannot_be_mended_is_refused_and_stays_as_it_is() {
    List.of("busy", "ignoring", "unserializable").forEach(id -> node.write(id, "a"));
    Mend mend = Mend.toEvent("account", 0);
    Mend.Plan plan = node.plan(mend, "busy");
    assertThat(
            done(node.admin().mend(Mend.toEvent("account", 1), plan.versions(), progress -> {}))
                .refused()
                .get("busy"))
        .contains("another repair");
    node.write("busy", "b");

    assertThat(done(node.admin().mend(mend, plan.versions(), progress -> {})).refused().get("busy"))
        .contains("written since the plan");
    assertThat(node.refusal(mend, "nobody")).contains("check the type and the id");
    assertThat(node.refusal(Mend.toEvent("acount", 1), "busy"))
        .contains("has not started the entity type");
    assertThat(node.refusal(Mend.toEvent("account", 3), "busy")).contains("its last event is 2");
    assertThat(node.refusal(mend, "ignoring")).contains("ignores some or all snapshots");
    assertThat(node.refusal(mend, "unserializable")).contains("a serializer");
    assertThat(Stream.of("busy", "ignoring", "unserializable").map(node::read))
        .containsExactly("ab", "a", "a");
  }

  @Test
  void a_classic_actor_can_only_lose_its_snapshots() {
    ActorRef region =
        ClassicReplicatedSharding.get(node.system().classicSystem())
            .shardRegion(MendedBooks.CLASSIC);
    region.tell("a", ActorRef.noSender());
    Waiting.until("it has a snapshot", () -> !node.snapshots("classic|one").isEmpty());

    assertThat(node.refusal(Mend.toEvent("classic", 1), "one")).contains("classic actors");
    assertThat(node.mend(Mend.dropSnapshots("classic", Instant.EPOCH), "one").before())
        .contains("snapshot at 1: wrong");

    assertThat(get(Patterns.ask(region, "", Waiting.PATIENCE))).isEqualTo("a");
  }

  @Test
  void an_erasure_reaches_what_a_mend_has_saved_and_no_mend_brings_it_back() {
    node.ask(MendedBooks.STATES, "erased", "good");
    Mend mend = Mend.fromBackup("page", backUp("erased"), Instant.MAX);
    node.ask(MendedBooks.STATES, "erased", "Rumpelstiltskin");
    node.mend(mend, "erased");

    done(node.admin().erase("page", "erased", progress -> {}));

    assertThat(FileSearch.filesWith("Rumpelstiltskin", directory.resolve("first"))).isEmpty();
    assertThat(node.refusal(Mend.undo("page"), "erased")).contains("was erased");
    node.ask(MendedBooks.STATES, "erased", "anew");
    assertThat(node.refusal(mend, "erased")).contains("was erased");
  }

  @Test
  void a_mend_survives_an_increment_and_an_export() {
    node.write("restored", "abc");
    backUp("moved");
    node.mend(Mend.toEvent("account", 1), "restored");
    URI target = backUp("moved");
    node.write("imported", "abc");
    node.mend(Mend.toEvent("account", 1), "imported");
    Path file = directory.resolve("export.jsonl");
    done(node.admin().export(file, "account", "imported", progress -> {}));

    try (Rig second = describe("second", "troupe.sharding.bootstrap = command").startUnready()) {
      MendingNode other = new MendingNode(second.system("node-1"));
      done(other.admin().restore(target, progress -> {}));
      done(other.admin().importFrom(file, progress -> {}));
      for (String id : List.of("restored", "imported")) {
        other.write(id, "def");
        assertThat(other.read(id)).isEqualTo("adef");
        assertThat(other.plan(DROP, id).unchanged()).containsOnlyKeys(id);
      }
      assertThat(other.refusal(Mend.fromBackup("account", target, Instant.MAX), "restored"))
          .contains("another store");
    }
  }
}
