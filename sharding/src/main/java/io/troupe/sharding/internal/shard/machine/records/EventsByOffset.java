package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.DeadEvents;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Fills one page with the events of a tag or of some slices. The page is bounded by the blocks that
 * it unpacks, so it may be empty although it is not the end.
 */
final class EventsByOffset {
  private static final int MIN_BLOCKS = 16;
  private static final int MAX_BLOCKS = 256;

  /** For so many events, a search for any deletion costs less than the record of each stream. */
  private static final int MANY_EVENTS = 4;

  private final BlockKeys keys;
  private final Overlay overlay;
  private final Events events;
  private final EventLog log;
  private final DeadEvents dead;
  private final MendedStreams mended;
  private final Mends mends;
  private final ReadByOffset query;
  private final ByteBuffer tag;
  private final PageBuilder page;
  private final Map<String, List<ListedMend>> mendsById = new HashMap<>();
  private int blocksLeft;
  private int itemsLeft;
  private int checked;
  private boolean mayMeetUnmarked = true;

  /** The page has all its events up to this offset. */
  private long completeTo;

  EventsByOffset(
      ShardKeys keys,
      Overlay overlay,
      Events events,
      EventLog log,
      DeadEvents dead,
      Streams streams,
      Mends mends,
      ReadByOffset query,
      PageBuilder page) {
    this.keys = new BlockKeys(keys);
    this.overlay = overlay;
    this.events = events;
    this.log = log;
    this.dead = dead;
    this.mended = streams.mended();
    this.mends = mends;
    this.query = query;
    this.tag = query.getTagBytes().asReadOnlyByteBuffer();
    this.page = page;
    this.itemsLeft = PageBuilder.itemsFor(query);
    this.blocksLeft = overlay.limit(Math.clamp(itemsLeft, MIN_BLOCKS, MAX_BLOCKS));
    this.completeTo = query.getAfter();
  }

  /**
   * @param passed the offset that the shard has passed
   */
  Page.Builder read(long passed) {
    byte[] topic =
        query.hasSlices()
            ? keys.ofType(query.getSlices().getEntityType())
            : keys.tagged(query.getTag());
    boolean isEnd =
        completeTo >= query.getTo()
            || log.scan(topic, completeTo + 1, this::add)
            || completeTo >= query.getTo();
    return page.build(isEnd).setCompleteTo(isEnd ? Math.min(passed, query.getTo()) : completeTo);
  }

  /** Adds the events of a block, and returns whether the page goes on. */
  private boolean add(List<PackedEvent> block) {
    long last = Math.min(block.getLast().offset(), query.getTo());
    List<PackedEvent> wanted = new ArrayList<>();
    for (PackedEvent event : block) {
      if (event.offset() > completeTo && event.offset() <= last && hasTopic(event)) {
        wanted.add(event);
      }
    }
    if (dead.mayHaveAny() && !wanted.isEmpty()) {
      Set<Long> marked = log.reader().deadWithin(wanted.getFirst().offset(), last);
      wanted.removeIf(it -> marked.contains(it.offset()));
    }
    for (PackedEvent event : wanted) {
      String id = event.persistenceId();
      if (!isPassedOver(id, event)
          && (itemsLeft-- == 0
              || !page.add(id, event.sequenceNr(), event.offset(), event.encodedRecord()))) {
        completeTo = event.offset() - 1;
        return false;
      }
    }
    completeTo = Math.max(completeTo, last);
    return --blocksLeft >= 0 && completeTo < query.getTo();
  }

  private boolean hasTopic(PackedEvent event) {
    if (!query.hasSlices()) {
      return event.hasTag(tag);
    }
    String id = event.persistenceId();
    return EntityTypes.isIn(query.getSlices(), id)
        && EntityTypes.of(id).equals(query.getSlices().getEntityType());
  }

  /**
   * Passes over deleted and erased events, and for a projection those that a mend has taken back.
   */
  private boolean isPassedOver(String id, PackedEvent event) {
    if (checked == 0 && query.getIsForProjection()) {
      mended.searchOn();
    }
    if (++checked
        == MANY_EVENTS) { // an event that is hidden has its mark, unless it is kept or awaits a
      // purge
      mayMeetUnmarked =
          (!query.getIsForProjection() && !events.kept().isEmpty())
              || hasAny(keys.shard().allPurged())
              || hasAny(keys.shard().erasedStreams());
    }
    return (mayMeetUnmarked && isHidden(events.stream(id), event))
        || (query.getIsForProjection() && isTakenBack(id, event.sequenceNr()));
  }

  private boolean hasAny(byte[] prefix) {
    return overlay.firstKey(prefix, prefix).isPresent();
  }

  private boolean isHidden(StreamRecord stream, PackedEvent event) {
    return !Events.hasAfter(
        stream,
        query.getIsForProjection() ? KeptEvents.goneTo(stream) : stream.getDeletedTo(),
        event);
  }

  private boolean isTakenBack(String id, long sequenceNr) {
    return mended.mayInclude(id)
        && mendsById.computeIfAbsent(id, mends::listOf).stream()
            .anyMatch(it -> it.getTo() < sequenceNr && sequenceNr <= it.getAt());
  }
}
