package io.troupe.simulator.actors;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.simulator.actors.EventHistory.Event;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * All that the application has written and what of it is known to be stored, by persistence id.
 * Recoveries, answers, queries, views and backups are compared with it. A revision of a durable
 * state counts as an event. The model says nothing of an id once its erasure was asked for.
 */
final class Model {
  /** The tag of all events and states whose persistence id has a type. */
  static final String TAG = "all";

  private final ActorWorld<?> world;
  private final WriteHistory facts = new WriteHistory();
  private final Map<String, EventHistory> histories = new TreeMap<>();
  private final Set<String> erased = new HashSet<>();

  Model(ActorWorld<?> world) {
    this.world = world;
  }

  EventHistory of(String id) {
    return histories.computeIfAbsent(
        id,
        any ->
            new EventHistory(id, (invariant, finding) -> fail(id, invariant, finding), facts::now));
  }

  List<String> ids() {
    return histories.keySet().stream().filter(id -> !erased.contains(id)).toList();
  }

  /** Returns the writes of the {@link OrderedWriter}s, and the clock of all moments. */
  WriteHistory facts() {
    return facts;
  }

  void erasing(String id) {
    erased.add(id);
  }

  private void fail(String id, String invariant, String finding) {
    if (!erased.contains(id)) {
      world.fail(invariant, finding);
    }
  }

  /** Call it just before a read begins. */
  Reading begin(NodeProcess at, String invariant, String what) {
    return new Reading(at, invariant, what);
  }

  /** One read, which must reflect all that was known when it began. */
  final class Reading {
    private final NodeProcess at;
    private final String invariant;
    private final String what;
    private final Map<String, Long> floors = new HashMap<>();

    private Reading(NodeProcess at, String invariant, String what) {
      this.at = at;
      this.invariant = invariant;
      this.what = what;
      histories.forEach((id, history) -> floors.put(id, history.highest()));
    }

    long floor(String id) {
      return floors.getOrDefault(id, 0L);
    }

    /** The read has given an event, a state, or the last row of a state. */
    void saw(String id, long number, Object payload) {
      if (!at.isOver()) {
        of(id).stored(eventOf(number, (String) payload));
      }
    }

    /** The read has given the number of an id's newest event or revision. */
    void sawNewest(String id, long number) {
      require(number >= floor(id) && number <= of(id).highestAttempted(), id, "ends at " + number);
    }

    void sawBook(String id, String book) {
      sawNewest(id, book.lines().count());
      book.lines().forEach(row -> saw(id, Ledger.sequenceNrOf(row), row));
    }

    /** The read has passed over the events after one number, up to another. */
    void skipped(String id, long after, long to) {
      require(
          to <= Math.max(after, of(id).mayBeDeletedTo()), id, "skips from " + after + " to " + to);
    }

    /** The read has listed the ids of some kind that have data. */
    void listed(List<String> found, Predicate<String> isOfKind) {
      for (String id : ids()) {
        int times = Collections.frequency(found, id);
        boolean fits =
            times == 0
                ? !isOfKind.test(id) || floor(id) == 0
                : times == 1 && isOfKind.test(id) && of(id).highestAttempted() > 0;
        require(fits, id, "lists it " + times + " times");
      }
    }

    void require(boolean holds, String id, String otherwise) {
      if (!holds && !at.isOver()) {
        fail(
            id,
            invariant,
            "%s had %d writes, and %s at %s %s"
                .formatted(id, floor(id), what, at.node(), otherwise));
      }
    }
  }

  /** I35: a backup has what was written, and is one moment that is not before it began. */
  void checkBackup(String name, BackupContent content, long began) {
    long earliest = began;
    for (String id : ids()) {
      content.events(id).forEach((number, it) -> stored(id, number, it.getEvent().getEvent()));
      if (content.revision(id) > 0) {
        stored(id, content.revision(id), content.state(id).getState());
      } else if (Ledgers.ALL.contains(id)) {
        content.snapshots(id).forEach((number, it) -> stored(id, number, it.getState()));
      }
      earliest = Math.max(earliest, of(id).madeAt(newestIn(content, id)));
    }
    long moment = facts.requireOneMoment(name, content, earliest);
    for (String id : ids()) {
      if (of(id).passedAt(newestIn(content, id)) < moment
          || content.deletedTo(id) > of(id).mayBeDeletedTo()) {
        fail(
            id,
            "I35",
            "backup %s has only the writes after %d to %d of %s"
                .formatted(name, content.deletedTo(id), newestIn(content, id), id));
      }
    }
  }

  /** From now on, the store must have exactly what a checked backup has. */
  void restored(BackupContent content) {
    histories.forEach((id, history) -> history.rewind(newestIn(content, id)));
  }

  /** Returns the erased ids of which a restored store has data, and its backup has none. */
  List<String> revived(BackupContent backup, BackupContent restored) {
    return erased.stream()
        .filter(id -> newestIn(backup, id) == 0 && newestIn(restored, id) > 0)
        .sorted()
        .toList();
  }

  private static long newestIn(BackupContent content, String id) {
    return Math.max(content.highest(id), content.revision(id));
  }

  /** A ledger's snapshot or state counts as its last row. */
  private static Event eventOf(long number, String payload) {
    return Event.of(number, Ledger.lastRowOf(payload));
  }

  private void stored(String id, long number, Serialized value) {
    of(id).stored(eventOf(number, value.getPayload().toStringUtf8()));
  }
}
