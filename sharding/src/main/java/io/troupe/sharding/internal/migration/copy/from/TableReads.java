package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.EventPages;
import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.SnapshotTable;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stages the stored bytes of those plugins whose tables can be read. A scan refuses no id: it
 * passes on an unfit one without data, and {@link EntityReads} then reads that id alone.
 */
record TableReads(
    Optional<EventTable> events,
    Optional<SnapshotTable> snapshots,
    Optional<StateTable> states,
    Fragments fragments) {
  TableReads(Tables tables, Fragments fragments) {
    this(
        tables.events(Tables.Use.READING),
        tables.snapshots(Tables.Use.READING),
        tables.states(Tables.Use.READING),
        fragments);
  }

  /** Passes on each id with its history. There must be a table of events. */
  void scanEvents(TypeFilter types, Job job, Consumer<StagedId.Builder> each) {
    Counter done = new Counter(job::report, "reading events", 0);
    Consumer<Rows> end =
        rows ->
            each.accept(
                unlessUnfit(rows.id, it -> rows.addTo(it, rows.pages.first()))
                    .setHasEventsInSource(true));
    Deque<Rows> open = new ArrayDeque<>();
    events
        .orElseThrow()
        .readAll(
            types.beginnings(),
            (id, event, isDeleted) -> {
              done.count();
              if (!open.isEmpty() && !open.element().id.equals(id)) {
                end.accept(open.remove());
              }
              if (open.isEmpty() && types.includes(id)) {
                open.add(new Rows(id, fragments));
              }
              open.forEach(rows -> rows.add(event, isDeleted));
            });
    open.forEach(end);
  }

  /** Passes on each id with its newest snapshot, or returns false. Call it after the events. */
  boolean scanSnapshots(TypeFilter types, Job job, Consumer<StagedId.Builder> each) {
    if (events.isEmpty() || snapshots.isEmpty()) {
      return false;
    }
    Counter done = new Counter(job::report, "reading snapshots", 0);
    snapshots
        .get()
        .readNewest(
            types.beginnings(),
            (id, snapshot) -> {
              done.count();
              each.accept(
                  unlessUnfit(id, it -> fragments.addSnapshot(it, snapshot))
                      .setHasSnapshotInSource(true));
            });
    return true;
  }

  void scanStates(TypeFilter types, Job job, Consumer<StagedId.Builder> each) {
    if (states.isPresent()) {
      Counter done = new Counter(job::report, "reading states", 0);
      states
          .get()
          .readAll(
              types.beginnings(),
              (id, state) -> {
                done.count();
                each.accept(
                    unlessUnfit(id, it -> fragments.addState(it, state)).setHasStateInSource(true));
              });
    }
  }

  private static StagedId.Builder unlessUnfit(String id, Consumer<StagedId.Builder> fill) {
    StagedId.Builder staged = StagedId.newBuilder().setId(id);
    try {
      fill.accept(staged);
      return staged;
    } catch (RefusedIdException unfit) {
      return staged.clear().setId(id);
    }
  }

  /**
   * Reads one id. Thread-safe.
   *
   * @param stored the highest number in the destination; earlier events are not read
   */
  void readHistory(StagedId.Builder staged, long stored) {
    Rows rows = new Rows(staged.getId(), fragments);
    long first =
        events
            .orElseThrow()
            .readFrom(staged.getId(), stored, (id, event, isDeleted) -> rows.add(event, isDeleted));
    rows.addTo(staged, first);
  }

  /** The rows of one id. A deleted row among others is a gap, as it is in a recovery. */
  private static final class Rows {
    private final String id;
    private final Fragments fragments;
    private final EventPages pages;
    private long highest;
    private @Nullable RefusedIdException unfit;

    private Rows(String id, Fragments fragments) {
      this.id = id;
      this.fragments = fragments;
      this.pages = new EventPages(fragments.spool());
    }

    private void add(EventRecord record, boolean isDeleted) {
      highest = record.getEvent().getSequenceNr();
      if (isDeleted || unfit != null) {
        return;
      }
      try {
        record.getEvent().getTagsList().forEach(tag -> Names.require("tag", tag));
        fragments.addEvent(id, pages, record);
      } catch (IllegalArgumentException unfitTag) {
        unfit = new RefusedIdException(Job.reasonOf(unfitTag));
      } catch (RefusedIdException e) {
        unfit = e;
      }
    }

    private void addTo(StagedId.Builder staged, long first) {
      if (unfit != null) {
        throw unfit;
      } else if (highest > 0) {
        Fragments.addHistory(staged, pages, first, highest);
      }
    }
  }
}
