package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.ClassicNotebook;
import io.troupe.rig.samples.Notebook;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CopiedEvents;
import io.troupe.sharding.internal.proto.store.CopyEvents;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actors of copied ids whose highest number, 40, is beyond their last event. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class SkippedNumbersTest {
  private static final EntityTypeKey<Write> NOTES = EntityTypeKey.create(Write.class, "note");

  private Path directory;
  private Rig cluster;
  private ActorSystem<?> system;
  private MendingNode node;
  private int actors;

  @BeforeAll
  void start(@TempDir Path temporary) {
    directory = temporary;
    cluster = Rig.of(1, directory.resolve("store")).onStart(SkippedNumbersTest::init).start();
    system = cluster.system("node-1");
    node = new MendingNode(system);
  }

  private static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(NOTES, it -> new Notebook("note|" + it.getEntityId())),
            DurableEffects.ofEvents(NOTES, String.class, String.class)
                .view(MendedBooks.VIEW, (state, rows) -> rows.put(ViewKey.of("all"), state)));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** Copies each letter as an event, and a snapshot "S" unless its number is 0. */
  private void copy(String id, String letters, long snapshotNr) {
    PayloadCodec payloads = new PayloadCodec(system.classicSystem());
    Append.Builder append = Append.newBuilder().setPersistenceId(id).setWriter("old");
    for (int at = 0; at < letters.length(); at++) {
      append
          .addEventsBuilder()
          .setSequenceNr(at + 1)
          .setEvent(payloads.serialize(letters.substring(at, at + 1)));
    }
    CopiedEvents.Builder part = CopiedEvents.newBuilder().setAppend(append).setSkippedTo(40);
    CopyEvents.Builder copy = CopyEvents.newBuilder().setSource(7).addParts(part);
    write(id, Command.newBuilder().setCopyEvents(copy));
    if (snapshotNr > 0) {
      Snapshot.Builder snapshot =
          Snapshot.newBuilder().setSequenceNr(snapshotNr).setState(payloads.serialize("S"));
      SaveSnapshot.Builder save =
          SaveSnapshot.newBuilder().setPersistenceId(id).setSnapshot(snapshot);
      write(id, Command.newBuilder().setSaveSnapshot(save));
    }
  }

  private void write(String id, Command.Builder command) {
    var shard = get(StoreNode.get(system).shards().open()).of(id);
    assertThat(get(shard.write(command.build())).hasDone()).isTrue();
  }

  private ReplicatedReadJournal queries() {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private CompletionStage<List<Long>> numbers(Source<EventEnvelope, ?> events) {
    return events.map(EventEnvelope::sequenceNr).runWith(Sink.seq(), system);
  }

  private String askTyped(String id, String line) {
    var actor =
        system.systemActorOf(
            new Notebook(id), "typed-" + ++actors, org.apache.pekko.actor.typed.Props.empty());
    return get(
        AskPattern.<Write, String>ask(
            actor, replyTo -> new Write(line, replyTo), Waiting.PATIENCE, system.scheduler()));
  }

  private String askClassic(String id, String line) {
    ActorRef actor =
        ((ExtendedActorSystem) system.classicSystem())
            .systemActorOf(
                Props.create(ClassicNotebook.class, () -> new ClassicNotebook(id)),
                "classic-" + ++actors);
    return (String) get(Patterns.ask(actor, line, Waiting.PATIENCE));
  }

  @ParameterizedTest
  @CsvSource({"abc, 0, abc", "abc, 3, S", "abc, 40, S", "'', 40, S", "'', 0, ''"})
  void each_kind_of_actor_recovers_and_writes_after_the_skip(
      String letters, long snapshotNr, String state) {
    node.ask(NOTES, "claims the type", "");
    for (String kind : List.of("entity", "guest", "typed", "classic")) {
      String name = kind + letters + snapshotNr;
      String id = kind.equals("entity") || kind.equals("guest") ? "note|" + name : name;
      copy(id, letters, snapshotNr);
      var live = numbers(queries().eventsByPersistenceId(id, 0, 41));
      List<Long> copied = get(numbers(queries().currentEventsByPersistenceId(id, 0, 100)));
      if (kind.equals("guest")) {
        assertThat(node.ask(NOTES, name, "")).isEqualTo(state);
      }

      String answer =
          switch (kind) {
            case "entity" -> node.ask(NOTES, name, "x");
            case "classic" -> askClassic(id, "x");
            default -> askTyped(id, "x");
          };

      assertThat(answer).as(kind).isEqualTo(state + "x").isEqualTo(askTyped(id, ""));
      assertThat(copied).hasSize(letters.length());
      assertThat(get(node.reader(id).lastSequenceNr())).as(kind).isEqualTo(41);
      assertThat(get(live)).hasSize(copied.size() + 1).containsAll(copied).endsWith(41L);
    }
  }

  @Test
  void views_have_the_rows_of_entities_that_have_never_run() {
    copy("note|events", "abc", 0);
    copy("note|both", "abc", 40);
    copy("note|snapshot", "", 40);

    assertThat(List.of(node.row("events"), node.row("both"), node.row("snapshot")))
        .containsExactly("abc", "S", "S");
  }

  @Test
  void a_mend_replaces_a_snapshot_beyond_the_last_event_and_can_be_undone() {
    copy("note|mended", "abc", 40);
    assertThat(get(node.reader("note|mended").mends())).isEmpty();

    assertThat(node.mend(Mend.toEvent("note", 2), "mended").before()).isEqualTo("S");
    assertThat(node.ask(NOTES, "mended", "")).isEqualTo("ab");
    node.mend(Mend.undo("note"), "mended");

    assertThat(node.ask(NOTES, "mended", "x")).isEqualTo("Sx");
    assertThat(get(node.reader("note|mended").lastSequenceNr())).isEqualTo(41);
  }

  @Test
  void a_backup_with_only_a_snapshot_mends_later_events() {
    copy("note|saved", "", 40);
    URI target = directory.resolve("backups").toUri();
    done(node.admin().backup(target, false, _ -> {}));
    Mend mend = Mend.fromBackup("note", target, Instant.MAX);
    assertThat(node.refusal(mend, "saved")).contains("without events");
    node.ask(NOTES, "saved", "x");

    node.mend(mend, "saved");

    assertThat(node.ask(NOTES, "saved", "y")).isEqualTo("Sy");
  }
}
