package io.troupe.simulator.actors;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.simulator.actors.Model.Reading;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Reads events or states by tag or by slices, from its last offset on, each time at any node. It
 * must get each undeleted event once and in order, and the last change of each state (I34).
 */
final class Feed {
  private record Change(String id, long number, Object value, Offset offset) {}

  private final StoreSimulation world;
  private final String type;

  /** The slices of the type that are read; -1 for a query by tag. */
  private final int minSlice;

  private final Map<String, Long> seen = new HashMap<>();
  private final Map<String, Long> restored = new HashMap<>();
  private long offsetBeforeRestore;
  private long offset;
  private long queries;

  Feed(StoreSimulation world, String type, int minSlice) {
    this.world = world;
    this.type = type;
    this.minSlice = minSlice;
  }

  long offset() {
    return offset;
  }

  /** A reader that had read past the backup must miss nothing that the restored store writes. */
  void expectNewWritesAfter(long oldOffset) {
    offsetBeforeRestore = oldOffset;
    world.model().ids().forEach(id -> restored.put(id, world.model().of(id).highestAttempted()));
  }

  /** Begins a query in the place of the last one: a current query for no time, or a live query. */
  CompletionStage<?> read(NodeProcess at, Duration time) {
    long query = ++queries;
    Reading reading =
        world.model().begin(at, "I34", "the feed of " + type + " from slice " + minSlice);
    return (time.isZero() ? source(at, false) : source(at, true).takeWithin(time))
        .takeWhile(it -> query == queries && !at.isOver())
        .runForeach(it -> onChange(reading, it), at.system())
        .thenRunAsync(
            () -> {
              if (time.isZero() && query == queries) {
                missed(reading)
                    .forEach(id -> reading.require(false, id, "ends at " + seen.get(id)));
              }
            },
            Runnable::run);
  }

  private Source<Change, NotUsed> source(NodeProcess at, boolean isLive) {
    Offset from = offset == 0 ? Offset.noOffset() : Offset.sequence(offset);
    ReplicatedStateStore states = StateWriter.storeAt(at);
    ReplicatedReadJournal events = QueryWorkload.journalAt(at);
    if (isOfStates()) {
      var changes =
          minSlice < 0
              ? (isLive ? states.changes(Model.TAG, from) : states.currentChanges(Model.TAG, from))
              : (isLive
                  ? states.changesBySlices(type, minSlice, 1023, from)
                  : states.currentChangesBySlices(type, minSlice, 1023, from));
      return changes
          .map(it -> (UpdatedDurableState<Object>) it)
          .map(it -> new Change(it.persistenceId(), it.revision(), it.value(), it.offset()));
    } else if (minSlice < 0) {
      return (isLive
              ? events.eventsByTag(Model.TAG, from)
              : events.currentEventsByTag(Model.TAG, from))
          .map(it -> new Change(it.persistenceId(), it.sequenceNr(), it.event(), it.offset()));
    }
    return (isLive
            ? events.eventsBySlices(type, minSlice, 1023, from)
            : events.currentEventsBySlices(type, minSlice, 1023, from))
        .map(it -> new Change(it.persistenceId(), it.sequenceNr(), it.event(), it.offset()));
  }

  private boolean isOfStates() {
    return type.equals(Ledger.STATE.name());
  }

  private boolean covers(String id) {
    return minSlice < 0
        ? id.contains("|") && Ledger.isState(id) == isOfStates()
        : id.startsWith(type + "|") && Math.abs(id.hashCode() % 1024) >= minSlice;
  }

  private void onChange(Reading reading, Change change) {
    long last = seen.getOrDefault(change.id, 0L);
    long next = ((Sequence) change.offset).value();
    reading.require(
        covers(change.id) && change.number > last && next > offset,
        change.id,
        "gives %d at %d after %d at %d".formatted(change.number, next, last, offset));
    reading.require(
        next > offsetBeforeRestore || change.number <= restored.getOrDefault(change.id, 0L),
        change.id,
        "gives a new write at an offset from before the restore");
    reading.skipped(change.id, last, isOfStates() ? last : change.number - 1);
    reading.saw(change.id, change.number, change.value);
    seen.put(change.id, change.number);
    offset = next;
    world.count(StoreCase.EVENT_PROJECTED);
  }

  /** Returns the ids of which it lacks a write. A state that changes again is left for later. */
  List<String> missed(Reading since) {
    return world.model().ids().stream()
        .filter(id -> covers(id) && seen.getOrDefault(id, 0L) < since.floor(id))
        .filter(id ->
            isOfStates()
                ? world.model().of(id).highestAttempted() == since.floor(id)
                : world.model().of(id).mayBeDeletedTo() < since.floor(id))
        .toList();
  }
}
