package io.troupe.sharding.internal.migration;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.migration.tables.OffsetTable;
import io.troupe.sharding.internal.migration.tables.OffsetTable.Worker;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.migration.DatabasePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;

/**
 * Compares the offsets that projections keep in the database with the ends of the tags. Pekko does
 * not store a worker's tag. Most workers have it as their key, and the others are known by an
 * offset that is the end of a tag. All methods block.
 */
record ProjectionOffsets(ActorSystem system, OldDatabase database, StoreRecords store) {
  /**
   * Returns the database's offset of each tag's last event, as the last copy into the store saw it.
   */
  SortedMap<String, Offset> endsAtCopy() {
    return Copies.offsetsIn(
        Blocking.await(CopiedOffsets.read(store.shards())),
        database.plugins().journal().orElse(""));
  }

  /** Returns the same as it is now. */
  SortedMap<String, Offset> endsNow(DatabasePosition atCutover) {
    SortedMap<String, Offset> ends = endsAtCopy();
    SourceIndex index = SourceIndex.of(system, database.plugins(), database.tables());
    Offset start =
        database.tables().orderedEvents().isPresent()
            ? Offset.sequence(atCutover.getEvent())
            : Offset.noOffset();
    index.scanAll(
        index.feeds().stream().collect(Collectors.toMap(feed -> feed, feed -> start)),
        (id, number, tag, offset) -> {
          if (!tag.isEmpty() && (ends.size() < CopyNotes.MAX_TAGS || ends.containsKey(tag))) {
            ends.put(tag, offset);
          }
        });
    return ends;
  }

  /** Describes the workers that have kept their offset from an earlier migration. */
  List<String> ofEarlierStore() {
    return workers().stream()
        .filter(worker -> worker.offset() >= CopiedOffsets.LEAST_OWN_OFFSET)
        .map(worker ->
            "%s has the offset %d of an earlier store of Troupe"
                .formatted(nameOf(worker), worker.offset()))
        .toList();
  }

  /** Describes the workers that have not handled all events of the database. */
  List<String> behindDatabase() {
    SortedMap<String, Offset> ends = endsAtCopy();
    List<String> behind = new ArrayList<>();
    for (Worker worker : workers()) {
      Offset end = ends.get(worker.key());
      if (end instanceof Sequence last && worker.offset() < last.value()) {
        behind.add(
            "%s is at offset %d of %d".formatted(nameOf(worker), worker.offset(), last.value()));
      } else if (end == null && !ends.containsValue(Offset.sequence(worker.offset()))) {
        behind.add(
            "%s is at offset %d, at which no tag ends".formatted(nameOf(worker), worker.offset()));
      }
    }
    return behind;
  }

  /**
   * The way back for the workers that have an offset of the store.
   *
   * @param behind describes those that have no statement, as they have not handled all events of
   *     the store
   */
  record WayBack(List<String> statements, List<String> behind) {}

  WayBack wayBack(Map<String, Offset> ends) {
    WayBack way = new WayBack(new ArrayList<>(), new ArrayList<>());
    for (Worker worker : workers()) {
      long offset = worker.offset();
      if (offset < CopiedOffsets.LEAST_OWN_OFFSET) {
        continue; // the database's own, from which the worker goes on there
      }
      Stream<String> tags =
          ends.containsKey(worker.key())
              ? Stream.of(worker.key())
              : ends.keySet().stream().filter(tag -> store.hasTagged(tag, offset - 1, offset));
      List<Offset> reached =
          tags.filter(tag -> !store.hasTagged(tag, offset, Long.MAX_VALUE))
              .map(ends::get)
              .distinct()
              .toList();
      if (reached.size() == 1 && reached.getFirst() instanceof Sequence end) {
        way.statements()
            .add(
                database
                    .tables()
                    .projectionOffsets()
                    .orElseThrow()
                    .statementFor(worker, end.value()));
      } else {
        way.behind()
            .add(
                "%s is at Troupe's offset %d, which is not the end of its tag"
                    .formatted(nameOf(worker), offset));
      }
    }
    return way;
  }

  /** Returns a warning if projections keep their offsets where they cannot be seen. */
  List<String> warnings() {
    return OffsetTable.isConfigured(system.settings().config())
            && database.tables().projectionOffsets().isEmpty()
        ? List.of(
            "the offsets of the projections are not in the journal's database, so see yourself that"
                + " they have caught up")
        : List.of();
  }

  private List<Worker> workers() {
    return database.tables().projectionOffsets().map(OffsetTable::workers).orElse(List.of());
  }

  private static String nameOf(Worker worker) {
    return "the worker %s of the projection %s"
        .formatted(Printable.of(worker.key()), Printable.of(worker.projection()));
  }
}
