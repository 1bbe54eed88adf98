package io.troupe.sharding.internal.machine;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Removes deleted events from a replica's disk, in small steps between the commands, so that a
 * large deletion holds up nobody. Each replica does this at its own time; no reader can tell. Not
 * thread-safe.
 */
public final class Purge {
  private static final int EVENTS_IN_STEP = 200;
  private static final int BYTES_IN_STEP = 1 << 20;

  /** A stream with deleted events on disk, and the sequence number up to which they are gone. */
  private record Work(long stream, long purgedTo) {}

  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final Events events;
  private final OffsetIndex offsetIndex;
  private final FreedSpace space;

  /** Steps go round the streams, so that none passes over the keys that earlier ones deleted. */
  private long nextStream;

  /** Whether no work lies before {@link #nextStream}. */
  private boolean isRoundComplete = true;

  private boolean hasEvents = true;

  Purge(
      ShardKeys keys,
      StateDatabase database,
      Overlay overlay,
      Events events,
      OffsetIndex offsetIndex,
      FreedSpace space) {
    this.space = space;
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.events = events;
    this.offsetIndex = offsetIndex;
  }

  /** Events may have been deleted. */
  void wake() {
    hasEvents = true;
    isRoundComplete = false;
  }

  /** Returns whether {@link #step} has something to do. */
  boolean hasWork() {
    return hasEvents || space.hasWork();
  }

  /**
   * Removes some events, and has the database give space back when all are removed.
   *
   * @param write writes the overlay
   */
  void step(Runnable write) {
    write.run();
    if (hasEvents) {
      removeEvents();
      write.run();
    }
    if (!hasEvents) {
      space.compactIfWorthwhile();
      write.run();
    }
  }

  private void removeEvents() {
    isRoundComplete |= nextStream == 0;
    List<Work> pending = pending();
    Map<byte[], Set<Long>> offsets = new TreeMap<>(Arrays::compareUnsigned);
    long maxFreedBytes = overlay.freedBytes() + BYTES_IN_STEP;
    int left = EVENTS_IN_STEP;
    for (Work work : pending) {
      nextStream = work.stream();
      String id = events.persistenceIdOf(work.stream());
      long deletedTo = events.stream(id).getDeletedTo();
      long purgedTo = work.purgedTo();
      while (purgedTo < deletedTo && left > 0 && overlay.freedBytes() < maxFreedBytes) {
        purgedTo = remove(id, work.stream(), purgedTo, deletedTo, offsets);
        left--;
      }
      if (purgedTo < deletedTo) {
        overlay.putLongs(keys.purged(work.stream()), purgedTo);
        break;
      }
      overlay.delete(keys.purged(work.stream()));
    }
    offsets.forEach(offsetIndex::delete);
    if (pending.isEmpty()) {
      nextStream = 0;
      hasEvents = !isRoundComplete;
    }
  }

  private List<Work> pending() {
    List<Work> pending = new ArrayList<>();
    database.scan(
        keys.purged(nextStream),
        (key, value) ->
            ShardKeys.hasPrefix(key, keys.allPurged())
                && pending.add(new Work(ShardKeys.lastLong(key), value.getLong(0)))
                && pending.size() < EVENTS_IN_STEP);
    return pending;
  }

  /**
   * Removes the event after a sequence number, notes its offset for each index that has it, and
   * returns up to where the events are gone now.
   */
  private long remove(
      String persistenceId, long stream, long after, long to, Map<byte[], Set<Long>> offsets) {
    byte[] key = keys.event(stream, after + 1);
    Optional<EventRecord> found = overlay.get(key, EventRecord.parser());
    if (found.isEmpty()) {
      return Math.min(to, firstAfter(stream, after) - 1);
    }
    EventRecord record = found.get();
    List<byte[]> indexes = new ArrayList<>();
    indexes.add(keys.ofType(EntityTypes.of(persistenceId)));
    record.getEvent().getTagsList().forEach(tag -> indexes.add(keys.tagged(tag)));
    for (byte[] index : indexes) {
      offsets.computeIfAbsent(index, any -> new HashSet<>()).add(record.getOffset());
    }
    overlay.freed(key.length + record.getSerializedSize());
    overlay.delete(key);
    return after + 1;
  }

  /** Sequence numbers have gaps, which are large where a copied journal begins. */
  private long firstAfter(long stream, long after) {
    long[] first = {Long.MAX_VALUE};
    database.scan(
        keys.event(stream, after + 1),
        (key, value) -> {
          if (ShardKeys.hasPrefix(key, keys.events(stream))) {
            first[0] = ShardKeys.lastLong(key);
          }
          return false;
        });
    return first[0];
  }
}
