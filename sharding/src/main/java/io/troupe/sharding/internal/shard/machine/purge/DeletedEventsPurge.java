package io.troupe.sharding.internal.shard.machine.purge;

import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.DeadEvents;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.StreamIndex;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * Marks deleted events as {@link DeadEvents}, and then has {@link FreedSpace} judge whether to take
 * them off the disk. It works in small steps between the commands, so that a large deletion holds
 * up nobody. Each replica does this at its own time; no reader can tell. Not thread-safe.
 */
public final class DeletedEventsPurge {
  static final int EVENTS_IN_STEP = 1_000;
  private static final int STREAMS_IN_STEP = 200;

  /** A stream with deleted events, and the sequence number up to which they are marked. */
  private record Work(long stream, long purgedTo) {}

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Events events;
  private final StreamIndex addresses;
  private final DeadEvents dead;
  private final FreedSpace space;

  /** Steps go round the streams, so that none passes over the keys that earlier ones deleted. */
  private long nextStream;

  /** Whether no work lies before {@link #nextStream}. */
  private boolean isRoundComplete = true;

  private boolean hasEvents = true;

  public DeletedEventsPurge(
      ShardKeys keys, Overlay overlay, Events events, DeadEvents dead, FreedSpace space) {
    this.space = space;
    this.keys = keys;
    this.overlay = overlay;
    this.events = events;
    this.addresses = new StreamIndex(new BlockKeys(keys), overlay);
    this.dead = dead;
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
   * Marks some events, and gives space back when all are marked. A sweep goes on meanwhile, so that
   * it ends under constant deletions too.
   *
   * @param write writes the overlay
   */
  public void step(Runnable write) {
    if (hasEvents) {
      markEvents();
    }
    if (!hasEvents || space.isSweeping()) {
      space.reclaimIfWorthwhile(write);
    }
    write.run();
  }

  private void markEvents() {
    isRoundComplete |= nextStream == 0;
    List<Work> pending = pending();
    int room = overlay.limit(EVENTS_IN_STEP);
    for (Work work : pending) {
      nextStream = work.stream();
      StreamRecord stream = events.stream(events.persistenceIdOf(work.stream()));
      long goneTo = KeptEvents.goneTo(stream);
      List<EventAddress> gone =
          addresses.after(stream, work.purgedTo(), room).stream()
              .filter(it -> it.sequenceNr() <= goneTo)
              .toList();
      for (EventAddress event : gone) {
        dead.mark(work.stream(), event);
        overlay.freed(event.bytes());
      }
      room -= gone.size();
      long purgedTo = room > 0 ? goneTo : gone.getLast().sequenceNr();
      addresses.dropGroups(work.stream(), 0, purgedTo); // a group may be younger than its marks
      if (room == 0) {
        overlay.putLongs(keys.purged(work.stream()), purgedTo);
        break;
      }
      overlay.delete(keys.purged(work.stream()));
    }
    if (pending.isEmpty()) {
      nextStream = 0;
      hasEvents = !isRoundComplete;
    }
  }

  private List<Work> pending() {
    List<Work> pending = new ArrayList<>();
    overlay.scan(
        keys.purged(nextStream),
        keys.allPurged(),
        (key, value) ->
            pending.add(new Work(ShardKeys.lastLong(key), value.getLong(0)))
                && pending.size() < STREAMS_IN_STEP);
    return pending;
  }
}
