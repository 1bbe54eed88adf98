package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Systems.await;
import static io.troupe.compatibility.data.Systems.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.query.typed.javadsl.DurableStateStoreBySliceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Known events, tags, snapshots, deletions and durable states, in either set of plugins. */
final class Notebooks {
  static final List<String> NAMES = List.of("a", "b", "c", Notebook.SHORTENED);
  static final int LINES = 35;

  /** The last sequence number that {@link Notebook#SHORTENED} has deleted. */
  private static final int DELETED_TO = 20;

  private final ActorSystem<?> system;
  private final BinaryOperator<String> append;
  private final ReadJournal queries;
  private final DurableStateUpdateStore<Object> states;
  private final Path offsets;

  /**
   * @param plugins the section that has {@code query} and {@code durable-state}
   * @param append sends a line to the notebook of a name, and returns its answer
   */
  @SuppressWarnings("unchecked")
  Notebooks(ActorSystem<?> system, String plugins, Path directory, BinaryOperator<String> append) {
    this.system = system;
    this.append = append;
    this.offsets = directory.resolve("offsets.txt");
    this.queries =
        PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, plugins + ".query");
    this.states =
        DurableStateStoreRegistry.get(system)
            .getDurableStateStoreFor(DurableStateUpdateStore.class, plugins + ".durable-state");
  }

  /** Long lines fill several files of the log and tables, and take little room in an archive. */
  private static String line(String name, int number) {
    return name + "-" + number + " " + "x".repeat(2_000);
  }

  private static List<String> lines(String name, int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(number -> line(name, number)).toList();
  }

  void writeLines(int from, int to) {
    for (int number = from; number <= to; number++) {
      for (String name : NAMES) {
        assertThat(append.apply(name, line(name, number))).endsWith(line(name, number) + "\n");
      }
    }
  }

  /** Writes the durable states, and keeps the offsets as a projection would. */
  void finish() throws IOException {
    get(states.upsertObject("State|kept", 1, "first", ""));
    get(states.upsertObject("State|kept", 2, "second", ""));
    get(states.upsertObject("State|deleted", 1, "gone", ""));
    get(states.deleteObject("State|deleted", 2));
    await("the deletion", () -> eventsOf(Notebook.SHORTENED).size() == LINES - DELETED_TO);
    await("all tagged events", () -> tagged(Offset.noOffset()).size() == 3 * LINES);
    Files.write(offsets, tagged(Offset.noOffset()).stream().map(Notebooks::describe).toList());
  }

  void check() throws IOException {
    checkContent();
    checkOffsets(Files.readAllLines(offsets));
  }

  void checkContent() {
    for (String name : NAMES) {
      assertThat(append.apply(name, ""))
          .as("the state of %s", name)
          .isEqualTo(lines(name, 1, LINES).stream().collect(Collectors.joining("\n", "", "\n")));
      int first = name.equals(Notebook.SHORTENED) ? DELETED_TO + 1 : 1;
      assertThat(eventsOf(name).stream().map(EventEnvelope::event).toList())
          .as("the events of %s", name)
          .isEqualTo(lines(name, first, LINES));
    }
    assertThat(all(((CurrentPersistenceIdsQuery) queries).currentPersistenceIds()))
        .containsAll(NAMES.stream().map(name -> Notebook.TYPE + "|" + name).toList());
    GetObjectResult<Object> kept = get(states.getObject("State|kept"));
    assertThat(kept.value()).contains("second");
    assertThat(kept.revision()).isEqualTo(2);
    assertThat(get(states.getObject("State|deleted")).value()).isEmpty();
    if (states instanceof DurableStateStoreBySliceQuery<?> changes) {
      assertThat(all(changes.currentChangesBySlices("State", 0, 1023, Offset.noOffset())))
          .map(change -> change.persistenceId() + " " + change.getClass().getSimpleName())
          .containsExactlyInAnyOrder(
              "State|kept UpdatedDurableState", "State|deleted DeletedDurableState");
    }
  }

  private void checkOffsets(List<String> stored) {
    assertThat(stored).hasSize(3 * LINES);
    assertThat(tagged(Offset.noOffset()).stream().map(Notebooks::describe).toList())
        .isEqualTo(stored);
    assertThat(tagged(offsetIn(stored.get(LINES))).stream().map(Notebooks::describe).toList())
        .as("the events after a stored offset")
        .isEqualTo(stored.subList(LINES + 1, stored.size()));

    assertThat(append.apply("a", "later")).endsWith("later\n");
    assertThat(append.apply("new", "first")).isEqualTo("first\n");
    Offset last = offsetIn(stored.get(stored.size() - 1));
    await("new events after the last stored offset", () -> tagged(last).size() >= 2);
    assertThat(tagged(last).stream().map(EventEnvelope::event))
        .containsExactlyInAnyOrder("later", "first");
  }

  private static String describe(EventEnvelope event) {
    long offset = ((Sequence) event.offset()).value();
    return offset
        + " "
        + event.persistenceId()
        + " "
        + event.sequenceNr()
        + " "
        + event.timestamp();
  }

  private static Offset offsetIn(String description) {
    return Offset.sequence(Long.parseLong(description.substring(0, description.indexOf(' '))));
  }

  private List<EventEnvelope> eventsOf(String name) {
    return all(
        ((CurrentEventsByPersistenceIdQuery) queries)
            .currentEventsByPersistenceId(Notebook.TYPE + "|" + name, 0, Long.MAX_VALUE));
  }

  private List<EventEnvelope> tagged(Offset after) {
    return all(((CurrentEventsByTagQuery) queries).currentEventsByTag(Notebook.TAG, after));
  }

  private <T> List<T> all(Source<T, ?> source) {
    return get(source.runWith(Sink.seq(), system));
  }
}
