package io.troupe.sharding.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.persistence.contract.Streams;
import io.troupe.rig.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.projection.testkit.javadsl.ProjectionTestKit;
import org.apache.pekko.projection.testkit.javadsl.TestProjection;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A projection gets another number of slice ranges, as the guide describes it. */
@Tag("ci")
class SliceRangesTest extends OnJournal {
  private static final int ENTITIES = 40;

  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }

  /** Begins at an offset while the projection has stored none. */
  static final class StartingAt<E> extends SourceProvider<Offset, E> {
    private final SourceProvider<Offset, E> events;
    private final Offset start;

    StartingAt(SourceProvider<Offset, E> events, Offset start) {
      this.events = events;
      this.start = start;
    }

    @Override
    public CompletionStage<Source<E, NotUsed>> source(
        Supplier<CompletionStage<Optional<Offset>>> stored) {
      return events.source(() -> stored.get().thenApply(own -> own.or(() -> Optional.of(start))));
    }

    @Override
    public Offset extractOffset(E envelope) {
      return events.extractOffset(envelope);
    }

    @Override
    public long extractCreationTime(E envelope) {
      return events.extractCreationTime(envelope);
    }
  }

  static Offset startOf(Pair<Integer, Integer> range, Map<Pair<Integer, Integer>, Long> old) {
    return Offset.sequence(
        old.keySet().stream()
            .filter(it -> it.first() <= range.second() && range.first() <= it.second())
            .mapToLong(old::get)
            .min()
            .orElseThrow());
  }

  private String type() {
    return id.replace('|', '-');
  }

  private ReplicatedReadJournal queries() {
    return PersistenceQuery.get(journal.system())
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
  }

  private List<EventEnvelope<String>> eventsIn(Pair<Integer, Integer> range) {
    return Streams.all(
        queries()
            .<String>currentEventsBySlices(
                type(), range.first(), range.second(), Offset.noOffset()),
        journal.system());
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 2})
  void no_event_is_lost_and_none_is_repeated_if_the_ranges_are_divided(int ranges) {
    for (int number = 1; number <= 3; number++) {
      for (int i = 0; i < ENTITIES; i++) {
        journal.writeTagged(type() + "|" + 97 * i, number);
      }
    }
    Map<Pair<Integer, Integer>, Long> old = new HashMap<>();
    Set<String> left = new HashSet<>();
    for (Pair<Integer, Integer> range : queries().sliceRanges(4)) {
      List<EventEnvelope<String>> events = eventsIn(range);
      int handled = events.size() * (old.size() + 1) / 5;
      old.put(range, ((Sequence) events.get(handled - 1).offset()).value());
      events.subList(handled, events.size()).forEach(event -> left.add(event.event()));
    }

    Queue<String> seen = new ConcurrentLinkedQueue<>();
    for (Pair<Integer, Integer> range : queries().sliceRanges(ranges)) {
      project(range, startOf(range, old), seen, left);
    }

    assertThat(seen).containsAll(left).doesNotHaveDuplicates();
    if (ranges > old.size()) {
      assertThat(seen).hasSameSizeAs(left);
    }
  }

  /** Runs the projection of a range until it has seen all events that are left in that range. */
  private void project(
      Pair<Integer, Integer> range, Offset start, Queue<String> seen, Set<String> left) {
    ActorSystem<?> system = Adapter.toTyped(journal.system());
    List<String> wanted =
        eventsIn(range).stream().map(EventEnvelope::event).filter(left::contains).toList();
    var events =
        EventSourcedProvider.<String>eventsBySlices(
            system, ReplicatedReadJournal.IDENTIFIER, type(), range.first(), range.second());
    ProjectionTestKit.create(system)
        .run(
            TestProjection.create(
                ProjectionId.of("carts", range.first() + "-" + range.second()),
                new StartingAt<>(events, start),
                () ->
                    Handler.fromFunction(event -> {
                      seen.add(event.event());
                      return CompletableFuture.completedStage(Done.getInstance());
                    })),
            Duration.ofSeconds(30),
            () -> assertThat(seen.containsAll(wanted)).isTrue());
  }
}
