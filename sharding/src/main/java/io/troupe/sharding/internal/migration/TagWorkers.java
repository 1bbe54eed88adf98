package io.troupe.sharding.internal.migration;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.migration.source.SourceIndex;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.NameColumn;
import io.troupe.sharding.internal.migration.tables.OffsetTable;
import io.troupe.sharding.internal.migration.tables.OffsetTable.Worker;
import io.troupe.sharding.internal.migration.tables.OrderedEventTable;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.WorkerLag;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.jspecify.annotations.Nullable;

/**
 * The workers of JDBC and Slick projections. Pekko does not store a worker's tag. Most workers have
 * it as their key, and the others are known by the event at their offset. The store translates an
 * offset when a query names its tag, so the cutover changes no row. All methods block.
 */
record TagWorkers(ActorSystem system, OldDatabase database, StoreRecords store) {
  /** Stands for the events of all tags. */
  private static final String ANY_TAG = "";

  private String journal() {
    return database.plugins().journal().orElse("");
  }

  /**
   * Returns the database's offset of each tag's last event, as the last copy into the store saw it.
   */
  SortedMap<String, Offset> endsAtCopy() {
    return Copies.offsetsIn(Blocking.await(CopiedOffsets.read(store.shards())), journal());
  }

  private static long numberOf(@Nullable Offset offset) {
    return offset instanceof Sequence it ? it.value() : 0;
  }

  /**
   * Returns how far each worker is behind the database.
   *
   * @param reached gets, for some tags, an offset before the tag's end after which a query gets
   *     nothing
   */
  List<WorkerLag> behindDatabase(Map<String, Long> reached) {
    List<Worker> workers =
        database.tables().offsets().stream().flatMap(table -> table.workers().stream()).toList();
    Map<String, Offset> ends = workers.isEmpty() ? Map.of() : endsAtCopy();
    return workers.stream().map(it -> lagOf(it, ends, reached)).toList();
  }

  private WorkerLag lagOf(Worker worker, Map<String, Offset> ends, Map<String, Long> reached) {
    long offset = worker.offset();
    if (offset >= CopiedOffsets.LEAST_OWN_OFFSET) {
      return ProjectionOffsets.lag(
          worker,
          0,
          "it has an offset of an earlier store of Troupe, and would handle all events again. Set"
              + " the ordering of the last event that it has handled");
    } else if (readsStates(worker, ends)) {
      return ProjectionOffsets.lag(worker, 0, "");
    }
    Set<String> tags = new HashSet<>();
    if (ends.containsKey(worker.key())) {
      tags.add(worker.key());
    } else {
      scan(offset - 1, offset, (_, _, tag, _) -> tags.add(tag), () -> true);
      ends.keySet().stream().filter(tag -> numberOf(ends.get(tag)) == offset).forEach(tags::add);
      tags.remove("");
    }
    long last = ends.values().stream().mapToLong(TagWorkers::numberOf).max().orElse(0);
    if (!ends.keySet().containsAll(tags) && ends.size() == CopyNotes.MAX_TAGS) {
      return ProjectionOffsets.lag(
          worker,
          0,
          "the store has no room for the offset of its tag, so it would handle all events again");
    } else if (tags.isEmpty()
        && journals().stream().allMatch(table -> table.lastOrdering() < offset)) {
      return ProjectionOffsets.lag(
          worker, 0, "its offset lies beyond the last event, so it may read another journal");
    }
    long most = 0;
    SortedSet<String> unread = new TreeSet<>();
    for (String tag : tags.isEmpty() ? Set.of(ANY_TAG) : tags) {
      long lag = countAfter(tag, offset, tag.equals(ANY_TAG) ? last : numberOf(ends.get(tag)));
      most = Math.max(most, lag);
      if (lag > 0) {
        unread.add(Printable.of(tag));
      } else {
        (tag.equals(ANY_TAG) ? ends.keySet() : Set.of(tag))
            .stream()
                .filter(it -> numberOf(ends.get(it)) > offset)
                .forEach(it -> reached.merge(it, offset, Math::min));
      }
    }
    String problem =
        tags.isEmpty()
            ? "its tag is not known, and events follow its offset " + offset
            : unread.size() < tags.size()
                ? "its tag is not known. Leave it out if it reads none of %s, which have events after its offset %s"
                    .formatted(unread, offset)
                : "it has not handled the events after offset " + offset;
    return ProjectionOffsets.lag(worker, most, most == 0 ? "" : problem);
  }

  private boolean readsStates(Worker worker, Map<String, Offset> ends) {
    return !ends.containsKey(worker.key()) && stateTags().anyMatch(it -> it.has(worker.key()));
  }

  private Stream<NameColumn> stateTags() {
    return database.tables().all(StateTable.class).stream().map(StateTable::tags);
  }

  private List<OrderedEventTable> journals() {
    return database.tables().all(OrderedEventTable.class);
  }

  private void scan(long after, long end, EventTable.PlaceListener each, BooleanSupplier isWanted) {
    journals().forEach(table -> table.scan(after, end, each, isWanted));
  }

  /** Counts from the first event that a query gives. */
  private long countAfter(String tag, long offset, long end) {
    long[] count = {0};
    scan(
        offset,
        end,
        (id, number, found, _) -> {
          if (!found.isEmpty()
              && (tag.equals(ANY_TAG) || tag.equals(found))
              && (count[0] > 0 || !isDropped(id, number))) {
            count[0]++;
          }
        },
        () -> count[0] < ProjectionOffsets.MAX_LAG);
    return count[0];
  }

  /** Returns whether the adapters make nothing of an event, so that no worker stores its offset. */
  private boolean isDropped(String id, long number) {
    String plugin = database.pluginsOf(id).journal().orElseThrow();
    JournalClient journal =
        new JournalClient(system, OldDatabase.withUsersIds(plugin), OtherPlugins.TIMEOUT);
    try {
      return store.events(id, number, number).stream()
          .map(event -> new StoredObjects(system).event(id, event))
          .anyMatch(event ->
              StoredObjects.orRefuse("event", () -> journal.adaptForReading(event)).isEmpty());
    } catch (RefusedIdException _) {
      return false;
    }
  }

  /** Returns the database's offset of each tag's last event. */
  SortedMap<String, Offset> endsNow(MigrationRecord now) {
    SortedMap<String, Offset> ends = endsAtCopy();
    if (!now.hasAtCutover()) { // the database has gone back, and may have given other orderings
      ends.replaceAll((_, end) -> end instanceof Sequence ? Offset.sequence(0) : end);
    }
    SourceIndex.of(system, database.plugins(), database.tables())
        .scan(
            now.getAtCutover().getEvent(),
            (_, _, tag, offset) -> {
              if (!tag.isEmpty() && (ends.size() < CopyNotes.MAX_TAGS || ends.containsKey(tag))) {
                ends.put(tag, offset);
              }
            });
    return ends;
  }

  /**
   * Returns the way back of each worker that has an offset of the store, or is about to get one.
   */
  List<ProjectionOffsets.WayBack> waysBack(Map<String, Offset> ends) {
    CopiedJournal notes =
        CopiedOffsets.journalsIn(Blocking.await(CopiedOffsets.read(store.shards())))
            .getJournalsOrDefault(journal(), CopiedJournal.getDefaultInstance());
    List<ProjectionOffsets.WayBack> ways = new ArrayList<>();
    for (OffsetTable table : database.tables().offsets()) {
      for (Worker worker : table.workers()) {
        if (worker.offset() >= CopiedOffsets.LEAST_OWN_OFFSET) {
          Optional<Long> offset =
              readsStates(worker, ends) ? Optional.of(0L) : offsetInDatabase(worker, ends);
          ways.add(
              new ProjectionOffsets.WayBack(worker, offset.map(it -> () -> table.set(worker, it))));
        } else if (notes.containsTags(worker.key())
            && hasEventAfter(worker.key(), notes.getTagsOrThrow(worker.key()).getHere())) {
          ways.add(new ProjectionOffsets.WayBack(worker, Optional.empty()));
        }
      }
    }
    return ways;
  }

  /** Returns nothing unless the worker has handled all events of the store. */
  private Optional<Long> offsetInDatabase(Worker worker, Map<String, Offset> ends) {
    long offset = worker.offset();
    List<String> tags =
        ends.containsKey(worker.key())
            ? List.of(worker.key())
            : ends.keySet().stream()
                .filter(
                    tag -> store.anyEvent(StoreRecords.tagged(tag), offset - 1, offset, _ -> true))
                .toList();
    if (tags.isEmpty()) {
      return offsetOfUnknown(offset, ends);
    }
    return tags.stream()
        .filter(tag -> !hasEventAfter(tag, offset))
        .map(tag -> numberOf(ends.get(tag)))
        .min(Long::compare);
  }

  /** No event has this offset: it is that of a durable state, or of something that is gone. */
  private Optional<Long> offsetOfUnknown(long offset, Map<String, Offset> ends) {
    List<ReadByOffset> states = new ArrayList<>();
    stateTags()
        .forEach(column ->
            column.list(tag -> {
              if (!tag.isEmpty() && states.size() < CopyNotes.MAX_TAGS) {
                states.add(ReadByOffset.newBuilder().setTag(tag).setOfStates(true).build());
              }
            }));
    if (states.stream().anyMatch(feed -> store.anyEvent(feed, offset - 1, offset, _ -> true))) {
      return Optional.of(0L);
    }
    boolean hasAllEvents =
        states.isEmpty()
            && journals().size() == 1
            && ends.keySet().stream().noneMatch(tag -> hasEventAfter(tag, offset));
    return hasAllEvents ? Optional.of(journals().getFirst().lastOrdering()) : Optional.empty();
  }

  private boolean hasEventAfter(String tag, long offset) {
    return store.anyEvent(
        StoreRecords.tagged(tag),
        offset,
        Long.MAX_VALUE,
        it -> !isDropped(it.getPersistenceId(), it.getNumber()));
  }
}
