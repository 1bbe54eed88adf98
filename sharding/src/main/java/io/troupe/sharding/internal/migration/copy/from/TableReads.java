package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.EventPages;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.EventTable.Bounds;
import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import io.troupe.sharding.internal.migration.tables.IdTable;
import io.troupe.sharding.internal.migration.tables.SnapshotTable;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stages the stored bytes of those plugins whose tables can be read. A scan refuses no id: it
 * passes on an unfit one without data, and {@link EntityReads} then reads that id alone. Several
 * tables of one kind are not scanned, as each id must be looked for in all of them.
 */
record TableReads(
    Optional<TablesOfKind<EventTable>> events,
    Optional<TablesOfKind<SnapshotTable>> snapshots,
    Optional<TablesOfKind<StateTable>> states,
    Fragments fragments) {
  TableReads(Tables tables, Fragments fragments) {
    this(
        tables.events(Tables.Use.READING),
        tables.snapshots(Tables.Use.READING),
        tables.states(Tables.Use.READING),
        fragments);
  }

  private static <T extends IdTable> Optional<T> single(Optional<TablesOfKind<T>> tables) {
    return tables.map(TablesOfKind::all).filter(all -> all.size() == 1).map(List::getFirst);
  }

  /** Lists each id with its history, or returns false. */
  boolean scanEvents(TypeFilter types, Job job, PlaceListener places, Listing listing) {
    EventTable table = single(events).orElse(null);
    if (table == null) {
      return false;
    }
    Counter done = new Counter(job::report, "reading events", 0);
    Deque<Rows> open = new ArrayDeque<>();
    table.readAll(
        types.beginnings(),
        (id, event, isDeleted) -> {
          done.count();
          if (!open.isEmpty() && !open.element().id.equals(id)) {
            listing.add(open.remove().whole());
          }
          if (open.isEmpty() && types.includes(id)) {
            open.add(new Rows(id, table, places, fragments));
          }
          open.forEach(rows -> rows.add(event, isDeleted));
        });
    open.forEach(rows -> listing.add(rows.whole()));
    return true;
  }

  /** Lists each id with its newest snapshot, or returns false. Call it after the events. */
  boolean scanSnapshots(TypeFilter types, Job job, Listing listing) {
    SnapshotTable table = single(snapshots).orElse(null);
    if (table == null) {
      return false;
    }
    Counter done = new Counter(job::report, "reading snapshots", 0);
    table.readNewest(
        types.beginnings(),
        (id, snapshot) -> {
          done.count();
          StagedId.Builder staged = unlessUnfit(id, it -> fragments.addSnapshot(it, snapshot));
          listing.add(staged.setHasSnapshotInSource(true));
        });
    return true;
  }

  void scanStates(TypeFilter types, Job job, Listing listing) {
    single(states)
        .ifPresent(table -> {
          Counter done = new Counter(job::report, "reading states", 0);
          table.readAll(
              types.beginnings(),
              (id, state) -> {
                done.count();
                listing.add(
                    unlessUnfit(id, it -> fragments.addState(it, state)).setHasStateInSource(true));
              });
        });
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

  /** Reads the events of one id from a number on. Thread-safe. */
  void readHistory(StagedId.Builder staged, long from, PlaceListener places) {
    String id = staged.getId();
    EventTable table = events.orElseThrow().reading(id);
    Rows rows = new Rows(id, table, places, fragments);
    rows.addTo(
        staged,
        table.read(id, from, Long.MAX_VALUE, (_, event, isDeleted) -> rows.add(event, isDeleted)));
  }

  /** The rows of one id. A deleted row among others is a gap, as it is in a recovery. */
  private static final class Rows {
    private final String id;
    private final Fragments fragments;
    private final Consumer<EventRecord> onEvent;
    private final EventPages pages;
    private long highest;
    private @Nullable RefusedIdException unfit;

    private Rows(String id, EventTable table, PlaceListener places, Fragments fragments) {
      this.id = id;
      this.fragments = fragments;
      this.onEvent = event -> table.place(id, event, places);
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
        onEvent.accept(record);
      } catch (IllegalArgumentException unfitTag) {
        unfit = new RefusedIdException(Job.reasonOf(unfitTag));
      } catch (RefusedIdException e) {
        unfit = e;
      }
    }

    /** Returns the id with its history, once all its rows are added. */
    private StagedId.Builder whole() {
      Bounds bounds = new Bounds(pages.first(), pages.last(), highest);
      return unlessUnfit(id, it -> addTo(it, bounds)).setHasEventsInSource(true);
    }

    private void addTo(StagedId.Builder staged, Bounds bounds) {
      if (unfit != null) {
        throw unfit;
      } else if (bounds.highest() > 0) {
        Fragments.addHistory(staged, pages, bounds);
      }
    }
  }
}
