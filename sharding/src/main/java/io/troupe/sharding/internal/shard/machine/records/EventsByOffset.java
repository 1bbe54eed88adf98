package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.shard.machine.records.OffsetIndex.Position;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fills one page with the events of a tag or of some slices. The page is bounded by what it looks
 * up, so it may be empty although it is not the end.
 */
final class EventsByOffset {
  /** A block of {@link StreamSlices} costs about as much as the look-ups of so many events. */
  private static final int COST_OF_BLOCK = 8;

  private final ShardKeys keys;
  private final StateDatabase database;
  private final Events events;
  private final StreamSlices slices;
  private final ReadByOffset query;
  private final PageBuilder page;
  private final Map<Long, Optional<String>> names = new HashMap<>();
  private int cost;

  EventsByOffset(
      ShardKeys keys,
      StateDatabase database,
      Events events,
      StreamSlices slices,
      ReadByOffset query,
      PageBuilder page) {
    this.keys = keys;
    this.database = database;
    this.events = events;
    this.slices = slices;
    this.query = query;
    this.page = page;
  }

  /**
   * @param passed the offset that the shard has passed
   */
  Page.Builder read(OffsetIndex index, byte[] prefix, long passed) {
    int entries = PageBuilder.entriesFor(query);
    List<Position> found = index.read(prefix, query.getAfter() + 1, query.getTo(), entries);
    long readTo = query.getAfter();
    for (Position position : found) {
      if (cost >= 2 * PageBuilder.itemsFor(query) || !add(position)) {
        return page.build(false).setCompleteTo(readTo);
      }
      readTo = position.offset();
    }
    boolean isEnd = found.size() < entries;
    return page.build(isEnd).setCompleteTo(isEnd ? Math.min(passed, query.getTo()) : readTo);
  }

  /**
   * Returns false if the page is full. Deleted events and those of other slices are passed over.
   */
  private boolean add(Position position) {
    long stream = position.stream();
    long number = position.number();
    if (EntityTypes.slicesOf(query) < EntityTypes.SLICES) {
      cost += slices.load(stream) ? COST_OF_BLOCK : 0;
      if (!slices.mayBeIn(query.getSlices(), stream)) {
        return true;
      }
    }
    cost++;
    String id = names.computeIfAbsent(stream, events::unlessErased).orElse(null);
    if (id == null) {
      return true;
    }
    slices.note(stream, id);
    boolean isWanted = !query.hasSlices() || EntityTypes.isIn(query.getSlices(), id);
    if (!isWanted || number <= events.stream(id).getDeletedTo()) {
      return true;
    }
    ByteBuffer value =
        database
            .get(keys.event(stream, number))
            .orElseThrow(() -> keys.missing("event " + number + " of an entity"));
    return page.add(id, number, position.offset(), value);
  }
}
