package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.all;
import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.persistence.contract.Streams.Live;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.testkit.javadsl.ProjectionTestKit;
import org.apache.pekko.projection.testkit.javadsl.TestProjection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events of a type of entity, divided among several readers. */
@Tag("ci")
class EventsBySlicesTest extends OnJournal {
  private static final int ENTITIES = 50;

  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }

  private ReplicatedReadJournal queries() {
    return PersistenceQuery.get(journal.system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private String type() {
    return id.replace('|', '-');
  }

  /** Also writes events of another type, and of an actor that is no entity. */
  private Set<String> writeRound(int sequenceNr) {
    Set<String> written = new HashSet<>();
    for (int i = 0; i < ENTITIES; i++) {
      int entity = 97 * i; // so that their hash codes are far apart
      journal.writeTagged(type() + "|" + entity, sequenceNr, "red");
      journal.writeTagged(type() + "s|" + entity, sequenceNr);
      written.add(type() + "|" + entity + "-" + sequenceNr);
    }
    journal.writeTagged(type(), sequenceNr);
    return written;
  }

  private List<EventEnvelope<String>> read(Pair<Integer, Integer> range, Offset from) {
    return all(
        queries().<String>currentEventsBySlices(type(), range.first(), range.second(), from),
        journal.system());
  }

  @Test
  void each_event_is_in_one_of_the_ranges_also_after_a_restart() {
    Set<String> written = writeRound(1);
    restart();
    written.addAll(writeRound(2));

    List<String> read = new ArrayList<>();
    for (Pair<Integer, Integer> range : queries().sliceRanges(4)) {
      List<EventEnvelope<String>> events = read(range, Offset.noOffset());
      assertThat(events).isNotEmpty();
      for (EventEnvelope<String> event : events) {
        assertThat(event.entityType()).isEqualTo(type());
        assertThat(event.slice())
            .isEqualTo(
                Persistence.get(journal.system()).sliceForPersistenceId(event.persistenceId()))
            .isBetween(range.first(), range.second());
        read.add(event.event());
      }
      assertThat(read(range, events.get(2).offset())).isEqualTo(events.subList(3, events.size()));
    }
    assertThat(read).containsExactlyInAnyOrderElementsOf(written);
  }

  @Test
  void one_event_is_found_with_its_offset_and_time() {
    writeRound(1);
    EventEnvelope<String> event = read(Pair.create(0, 1023), Offset.noOffset()).get(7);

    assertThat(get(queries().<String>loadEnvelope(event.persistenceId(), 1))).isEqualTo(event);
    assertThat(get(queries().timestampOf(event.persistenceId(), 1)))
        .contains(Instant.ofEpochMilli(event.timestamp()));
    assertThat(get(queries().timestampOf(event.persistenceId(), 2))).isEmpty();
    assertThatThrownBy(() -> get(queries().loadEnvelope(event.persistenceId(), 2)))
        .isInstanceOf(NoSuchElementException.class)
        .hasMessageContaining("has no event 2");
  }

  @Test
  void a_live_query_goes_on_with_what_is_new() {
    writeRound(1);
    Live<EventEnvelope<String>> live =
        new Live<>(
            queries().<String>eventsBySlices(type(), 0, 1023, Offset.noOffset()), journal.system());
    live.take(ENTITIES);

    Set<String> written = writeRound(2);

    assertThat(live.take(ENTITIES).stream().map(EventEnvelope::event)).containsAll(written);
  }

  @Test
  void pekkos_projections_run_on_them() {
    Set<String> written = writeRound(1);
    ActorSystem<?> system = Adapter.toTyped(journal.system());
    Queue<String> seen = new ConcurrentLinkedQueue<>();

    ProjectionTestKit.create(system)
        .run(
            TestProjection.create(
                ProjectionId.of("carts", "all"),
                EventSourcedProvider.<String>eventsBySlices(
                    system, ReplicatedReadJournal.IDENTIFIER, type(), 0, 1023),
                () ->
                    Handler.fromFunction(event -> {
                      seen.add(event.event());
                      return CompletableFuture.completedStage(Done.getInstance());
                    })),
            Duration.ofSeconds(30),
            () -> assertThat(seen).containsExactlyInAnyOrderElementsOf(written));
  }
}
