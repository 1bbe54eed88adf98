package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.leveldb.LeveldbReadJournal;
import io.troupe.rig.samples.Notebook;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The present journal is an embedded one here. Each test has persistence ids of its own. */
@Tag("ci")
class EventCopyTest {
  private static final String OLD = "troupe.persistence.leveldb";
  private static final String NEW = "troupe.sharding";

  private static ActorTestKit kit;

  private final String prefix = UUID.randomUUID() + "-";
  private final String anna = prefix + "anna";
  private final String berta = prefix + "berta";

  /** The part of a journal whose ids have a prefix. */
  private record Part(LeveldbReadJournal journal, String prefix)
      implements CurrentPersistenceIdsQuery, CurrentEventsByPersistenceIdQuery {
    @Override
    public Source<String, NotUsed> currentPersistenceIds() {
      return journal.currentPersistenceIds().filter(id -> id.startsWith(prefix));
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
        String id, long from, long to) {
      return journal.currentEventsByPersistenceId(id, from, to);
    }
  }

  /** A notebook in the store of some plugins, which may delete its older events. */
  private static final class Words extends Notebook {
    private final String plugins;
    private final boolean deletes;

    private Words(String plugins, String id, boolean deletes) {
      super(id);
      this.plugins = plugins;
      this.deletes = deletes;
    }

    @Override
    public String journalPluginId() {
      return plugins + ".journal";
    }

    @Override
    public String snapshotPluginId() {
      return plugins + ".snapshot-store";
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return deletes
          ? RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot()
          : RetentionCriteria.disabled();
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                    """
                    pekko.actor.provider = local
                    troupe.persistence.leveldb.journal.dir = "%s"
                    troupe.persistence.leveldb.snapshot-store.dir = "%s"
                    """
                        .formatted(directory.resolve("journal"), directory.resolve("snapshots")))
                .withFallback(ConfigFactory.load()));
  }

  @AfterAll
  static void stop() {
    kit.shutdownTestKit();
  }

  private void say(String plugins, String id, boolean deletes, String... words) {
    ActorRef<Notebook.Write> actor = kit.spawn(new Words(plugins, id, deletes));
    TestProbe<String> probe = kit.createTestProbe();
    for (String word : words) {
      actor.tell(new Notebook.Write(word, probe.ref()));
      probe.receiveMessage();
    }
    kit.stop(actor);
  }

  private Copied copy() {
    LeveldbReadJournal old =
        PersistenceQuery.get(kit.system())
            .getReadJournalFor(LeveldbReadJournal.class, LeveldbReadJournal.IDENTIFIER);
    return get(
        EventCopy.run(
            kit.system(),
            new Part(old, prefix),
            event -> event.equals("late") ? Set.of("rare") : Set.of()));
  }

  private ReplicatedReadJournal replicated() {
    return PersistenceQuery.get(kit.system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private List<String> events(CurrentEventsByPersistenceIdQuery journal, String id) {
    return get(
        journal
            .currentEventsByPersistenceId(id, 0, Long.MAX_VALUE)
            .map(event -> event.sequenceNr() + " " + event.event())
            .runWith(Sink.seq(), kit.system()));
  }

  @Test
  void events_are_copied_with_their_numbers_and_a_repetition_copies_what_is_new() {
    say(OLD, anna, false, "one", "two", "three");
    say(OLD, berta, false, "one");

    assertThat(copy()).isEqualTo(new Copied(2, 4, new TreeMap<>()));
    say(OLD, anna, false, "late");

    assertThat(copy()).isEqualTo(new Copied(2, 1, new TreeMap<>()));
    assertThat(copy()).isEqualTo(new Copied(2, 0, new TreeMap<>()));
    assertThat(events(replicated(), anna)).containsExactly("1 one", "2 two", "3 three", "4 late");
    assertThat(events(replicated(), berta)).containsExactly("1 one");
    assertThat(
            get(
                replicated()
                    .currentEventsByTag("rare", Offset.noOffset())
                    .map(EventEnvelope::persistenceId)
                    .runWith(Sink.seq(), kit.system())))
        .containsExactly(anna);
  }

  @Test
  void who_has_lost_its_first_events_is_named_and_not_copied() {
    say(OLD, anna, false, "one");
    say(OLD, berta, true, "one", "two", "three", "four", "five", "six");

    Copied copied = copy();

    assertThat(copied.events()).isEqualTo(1);
    assertThat(copied.refused()).containsOnlyKeys(berta);
    assertThat(copied.refused().get(berta)).startsWith("its first events were deleted");
    assertThat(events(replicated(), berta)).isEmpty();
  }

  /** A journal that lacks one event. A write that was rejected leaves such a gap. */
  private record WithGap(String persistenceId, long last, long missing)
      implements CurrentPersistenceIdsQuery, CurrentEventsByPersistenceIdQuery {
    @Override
    public Source<String, NotUsed> currentPersistenceIds() {
      return Source.single(persistenceId);
    }

    @Override
    public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
        String id, long from, long to) {
      return Source.from(
              LongStream.rangeClosed(Math.max(1, from), Math.min(last, to)).boxed().toList())
          .filter(number -> number != missing)
          .map(number -> EventEnvelope.apply(Offset.noOffset(), id, number, "e" + number, 0));
    }
  }

  private Copied copy(WithGap journal) {
    return get(EventCopy.run(kit.system(), journal, event -> Set.of()));
  }

  @Test
  void a_gap_is_kept() {
    assertThat(copy(new WithGap(anna, 4, 3))).isEqualTo(new Copied(1, 3, new TreeMap<>()));
    assertThat(copy(new WithGap(anna, 5, 3))).isEqualTo(new Copied(1, 1, new TreeMap<>()));

    assertThat(events(replicated(), anna)).containsExactly("1 e1", "2 e2", "4 e4", "5 e5");
  }

  @Test
  void who_has_lost_all_events_is_named() {
    assertThat(copy(new WithGap(anna, 1, 1)).refused())
        .isEqualTo(Map.of(anna, "all of its events were deleted"));
  }

  @Test
  void timestamps_and_metadata_are_kept() {
    EventEnvelope old =
        EventEnvelope.apply(Offset.noOffset(), anna, 1, "e", 1_234).withMetadata("from eu");
    record One(EventEnvelope event)
        implements CurrentPersistenceIdsQuery, CurrentEventsByPersistenceIdQuery {
      @Override
      public Source<String, NotUsed> currentPersistenceIds() {
        return Source.from(List.of(event.persistenceId(), "eve\ud83d"));
      }

      @Override
      public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
          String id, long from, long to) {
        return from <= 1 && to >= 1 ? Source.single(event) : Source.empty();
      }
    }

    Copied copied = get(EventCopy.run(kit.system(), new One(old), event -> Set.of()));

    EventEnvelope copy =
        get(
            replicated()
                .currentEventsByPersistenceId(anna, 1, 1)
                .runWith(Sink.head(), kit.system()));
    assertThat(copy.timestamp()).isEqualTo(1_234);
    assertThat(copy.getEventMetaData()).contains("from eu");
    assertThat(copied.refused()).containsOnlyKeys("eve\ud83d");
  }

  @Test
  void who_has_run_here_already_is_named_and_not_mixed_up() {
    say(OLD, anna, false, "one", "two");
    say(NEW, anna, false, "uno");

    assertThat(copy())
        .isEqualTo(
            new Copied(
                1,
                0,
                new TreeMap<>(
                    Map.of(
                        anna,
                        "the destination has other events: its event 1 differs, or is deleted"))));
    assertThat(events(replicated(), anna)).containsExactly("1 uno");
  }
}
