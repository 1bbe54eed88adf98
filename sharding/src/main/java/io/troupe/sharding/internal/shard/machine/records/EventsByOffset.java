package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.records.OffsetIndex.Position;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fills one page with the events of a tag or of some slices. The page is bounded by what it looks
 * up, so it may be empty although it is not the end. It reads in batches, each in the order of its
 * keys.
 */
final class EventsByOffset {
  /** A block of {@link StreamSlices} costs about as much as the look-ups of so many events. */
  private static final int COST_OF_BLOCK = 8;

  /** For so many streams, a search for any deletion costs less than the record of each. */
  private static final int MANY_STREAMS = 12;

  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final Events events;
  private final StreamSlices slices;
  private final MendedStreams mended;
  private final Mends mends;
  private final ReadByOffset query;
  private final PageBuilder page;
  private final Map<Long, Optional<String>> names = new HashMap<>();
  private final Map<String, List<ListedMend>> mendsById = new HashMap<>();
  private int cost;
  private boolean hasSoughtDeletions;
  private boolean mayMeetDeleted = true;

  EventsByOffset(
      ShardKeys keys,
      StateDatabase database,
      Overlay overlay,
      Events events,
      Streams streams,
      Mends mends,
      ReadByOffset query,
      PageBuilder page) {
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.events = events;
    this.slices = streams.slices();
    this.mended = streams.mended();
    this.mends = mends;
    this.query = query;
    this.page = page;
  }

  /**
   * @param passed the offset that the shard has passed
   */
  Page.Builder read(OffsetIndex index, byte[] prefix, long passed) {
    int entries = PageBuilder.entriesFor(query);
    List<Position> found = index.read(prefix, query.getAfter() + 1, query.getTo(), entries);
    if (query.getIsForProjection() && !found.isEmpty()) {
      mended.searchOn();
    }
    for (int from = 0, to; from < found.size(); from = to) {
      List<Position> batch = new ArrayList<>();
      int wanted = page.likelyItems();
      for (to = from; to < found.size() && batch.size() < wanted && hasBudget(); to++) {
        if (mayBeWanted(found.get(to))) {
          batch.add(found.get(to));
        }
      }
      Optional<Position> leftOut = to == from ? Optional.of(found.get(from)) : add(batch);
      if (leftOut.isPresent()) {
        return page.build(false).setCompleteTo(offsetBefore(found, found.indexOf(leftOut.get())));
      }
    }
    boolean isEnd = found.size() < entries;
    return page.build(isEnd)
        .setCompleteTo(isEnd ? Math.min(passed, query.getTo()) : offsetBefore(found, found.size()));
  }

  private long offsetBefore(List<Position> found, int place) {
    return place == 0 ? query.getAfter() : found.get(place - 1).offset();
  }

  private boolean hasBudget() {
    return cost < 2 * PageBuilder.itemsFor(query);
  }

  /** Counts the cost of an event. Returns false if it is known to be of another slice. */
  private boolean mayBeWanted(Position position) {
    if (EntityTypes.slicesOf(query) < EntityTypes.SLICES) {
      cost += slices.load(position.stream()) ? COST_OF_BLOCK : 0;
      if (!slices.mayBeIn(query.getSlices(), position.stream())) {
        return false;
      }
    }
    cost++;
    return true;
  }

  /**
   * Returns the first event for which the page has no room. Deleted events and those of other
   * slices are passed over, and for a projection those that a mend has taken back.
   */
  private Optional<Position> add(List<Position> batch) {
    readNames(batch);
    List<Position> wanted = batch.stream().filter(it -> !isPassedOver(it)).toList();
    SortedReads values =
        new SortedReads(
            database, wanted.stream().map(this::keyOf).toList(), EventsByOffset::areNeighbours);
    for (Position position : wanted) {
      ByteBuffer value =
          values
              .get(keyOf(position))
              .orElseThrow(() -> keys.missing("event " + position.number() + " of an entity"));
      if (!page.add(nameOf(position).orElseThrow(), position.number(), position.offset(), value)) {
        return Optional.of(position);
      }
    }
    return Optional.empty();
  }

  private void readNames(List<Position> batch) {
    List<Long> streams =
        batch.stream()
            .map(Position::stream)
            .filter(it -> !names.containsKey(it))
            .distinct()
            .toList();
    if (streams.size() < MANY_STREAMS) {
      return;
    }
    if (!hasSoughtDeletions) { // a deleted event stays only while it is kept, or awaits a purge
      hasSoughtDeletions = true;
      mayMeetDeleted =
          (!query.getIsForProjection() && !events.kept().isEmpty())
              || overlay.firstKey(keys.allPurged(), keys.allPurged()).isPresent();
    }
    if (!overlay.hasChanges(keys.allNames())) {
      SortedReads stored =
          new SortedReads(
              database,
              streams.stream().map(keys::name).toList(),
              (one, next) -> ShardKeys.lastLong(next) == ShardKeys.lastLong(one) + 1);
      for (long stream : streams) {
        stored
            .get(keys.name(stream))
            .map(Events::nameIn)
            .ifPresent(id -> names.put(stream, noted(stream, Optional.of(id))));
      }
    }
  }

  /** Returns the persistence id; empty if it is erased, or of another slice. */
  private Optional<String> nameOf(Position position) {
    return names.computeIfAbsent(
        position.stream(), stream -> noted(stream, events.unlessErased(stream)));
  }

  private Optional<String> noted(long stream, Optional<String> name) {
    name.ifPresent(id -> slices.note(stream, id));
    return name.filter(id -> !query.hasSlices() || EntityTypes.isIn(query.getSlices(), id));
  }

  private boolean isPassedOver(Position position) {
    Optional<String> id = nameOf(position);
    return id.isEmpty()
        || (mayMeetDeleted && position.number() <= hiddenTo(events.stream(id.get())))
        || (query.getIsForProjection() && isTakenBack(id.get(), position));
  }

  private boolean isTakenBack(String id, Position position) {
    return mended.mayInclude(position.stream())
        && mendsById.computeIfAbsent(id, mends::listOf).stream()
            .anyMatch(it -> it.getTo() < position.number() && position.number() <= it.getAt());
  }

  private long hiddenTo(StreamRecord stream) {
    return query.getIsForProjection() ? KeptEvents.goneTo(stream) : stream.getDeletedTo();
  }

  private byte[] keyOf(Position position) {
    return keys.event(position.stream(), position.number());
  }

  /** The next event of a stream, or the first of the next stream. */
  private static boolean areNeighbours(byte[] event, byte[] next) {
    long streams = ShardKeys.lastLongButOne(next) - ShardKeys.lastLongButOne(event);
    long number = ShardKeys.lastLong(next);
    return streams == 0 ? number == ShardKeys.lastLong(event) + 1 : streams == 1 && number == 1;
  }
}
