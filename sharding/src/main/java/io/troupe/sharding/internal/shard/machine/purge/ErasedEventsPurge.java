package io.troupe.sharding.internal.shard.machine.purge;

import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.DeadEvents;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.StreamIndex;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Takes the events of erased persistence ids out of their blocks, in small steps between the
 * commands. It marks the events of some streams, and then sweeps the marks of these streams, which
 * include those of earlier deletions. No reader can reach the events meanwhile. Not thread-safe.
 */
public final class ErasedEventsPurge {
  private static final int STREAMS_IN_SWEEP = 1_024;

  private final ShardKeys keys;
  private final Overlay overlay;
  private final StreamIndex addresses;
  private final DeadEvents dead;

  /** The streams of the present sweep, and those of them that still have events to mark. */
  private final Set<Long> streams = new TreeSet<>();

  private final Deque<Long> unmarked = new ArrayDeque<>();

  /**
   * Of the first unmarked stream, so that no step passes over the groups that earlier ones deleted.
   */
  private long markedTo;

  private DeadEvents.Sweep sweep;
  private boolean hasWork;

  public ErasedEventsPurge(ShardKeys keys, Overlay overlay, DeadEvents dead) {
    this.keys = keys;
    this.overlay = overlay;
    this.addresses = new StreamIndex(new BlockKeys(keys), overlay);
    this.dead = dead;
    this.sweep = dead.sweep(streams::contains);
  }

  /** Looks what is left to do, because the state was replaced. */
  public void read() {
    streams.clear();
    unmarked.clear();
    markedTo = 0;
    hasWork = overlay.firstKey(keys.erasedStreams(), keys.erasedStreams()).isPresent();
  }

  /** Takes over the events of a stream. */
  void add(long stream) {
    overlay.delete(keys.purged(stream));
    overlay.putLongs(keys.erasedStream(stream));
    hasWork = true;
  }

  public boolean hasWork() {
    return hasWork;
  }

  /**
   * Marks or removes some events.
   *
   * @param write writes the overlay
   */
  public void step(Runnable write) {
    if (streams.isEmpty()) {
      overlay.scan(
          keys.erasedStreams(),
          keys.erasedStreams(),
          (key, _) -> streams.add(ShardKeys.lastLong(key)) && streams.size() < STREAMS_IN_SWEEP);
      unmarked.addAll(streams);
      sweep = dead.sweep(streams::contains);
    }
    markSome();
    if (unmarked.isEmpty() && sweep.step()) {
      streams.forEach(stream -> overlay.delete(keys.erasedStream(stream)));
      dead.read();
      read();
    }
    write.run();
  }

  private void markSome() {
    for (int room = overlay.limit(DeletedEventsPurge.EVENTS_IN_STEP);
        room > 0 && !unmarked.isEmpty(); ) {
      long stream = unmarked.getFirst();
      List<EventAddress> events =
          addresses.after(StreamRecord.newBuilder().setNumber(stream).build(), markedTo, room);
      events.forEach(event -> dead.mark(stream, event));
      if (events.isEmpty()) {
        unmarked.removeFirst();
        markedTo = 0;
      } else {
        addresses.dropGroups(stream, markedTo, events.getLast().sequenceNr());
        markedTo = events.getLast().sequenceNr();
      }
      room -= events.size();
    }
  }
}
