package io.troupe.sharding.internal.shard.machine.purge;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import io.troupe.sharding.internal.shard.machine.records.OffsetIndex;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes deleted events from a replica's disk, in small steps between the commands, so that a
 * large deletion holds up nobody. Each replica does this at its own time; no reader can tell. Not
 * thread-safe.
 */
public final class DeletedEventsPurge {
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

  public DeletedEventsPurge(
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
  public void wake() {
    hasEvents = true;
    isRoundComplete = false;
  }

  /** Returns whether {@link #step} has something to do. */
  public boolean hasWork() {
    return hasEvents || space.hasWork();
  }

  /**
   * Removes some events, and has the database give space back when all are removed.
   *
   * @param write writes the overlay
   */
  public void step(Runnable write) {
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
    PurgeStep removed = new PurgeStep(keys, overlay);
    for (Work work : pending) {
      nextStream = work.stream();
      String id = events.persistenceIdOf(work.stream());
      long goneTo = KeptEvents.goneTo(events.stream(id));
      long purgedTo = work.purgedTo();
      if (purgedTo < goneTo && removed.hasRoom()) {
        purgedTo = remove(id, work.stream(), purgedTo, goneTo, removed);
      }
      if (purgedTo < goneTo) {
        overlay.putLongs(keys.purged(work.stream()), purgedTo);
        break;
      }
      overlay.delete(keys.purged(work.stream()));
    }
    removed.removeFrom(offsetIndex);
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
                && pending.size() < PurgeStep.MAX_EVENTS);
    return pending;
  }

  /**
   * Removes the events after a sequence number while the step has room, and returns up to where the
   * events are gone. Sequence numbers have gaps, which are large where a copied journal begins.
   *
   * <p>The events are read in one scan. A lookup of each would read a block of each level of
   * LevelDB again, and a block with a large object is too large for LevelDB's cache.
   */
  private long remove(String persistenceId, long stream, long after, long to, PurgeStep removed) {
    String entityType = EntityTypes.of(persistenceId);
    byte[] prefix = keys.events(stream);
    long[] last = {after};
    database.scan(
        keys.event(stream, after + 1),
        (key, value) -> {
          if (!ShardKeys.hasPrefix(key, prefix) || ShardKeys.lastLong(key) > to) {
            return false;
          }
          removed.add(entityType, key, Overlay.parse(value, EventRecord.parser()));
          last[0] = ShardKeys.lastLong(key);
          return last[0] < to && removed.hasRoom();
        });
    return removed.hasRoom() ? to : last[0];
  }
}
