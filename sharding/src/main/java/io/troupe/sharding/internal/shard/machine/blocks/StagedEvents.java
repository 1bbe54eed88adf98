package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Sorts events that come in any order into an empty {@link EventLog}: those of an older backup, of
 * a backup with another number of shards, or of an older state. They wait in rows of the database,
 * so the work needs little memory and outlives a crash. Not thread-safe.
 */
public final class StagedEvents {
  private static final int BYTES_IN_STEP = 2 << 20;

  private final BlockKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final EventLog log;

  /** No scan has to pass over the rows that earlier steps have deleted. */
  private long next;

  private boolean hasPacked;

  public StagedEvents(BlockKeys keys, StateDatabase database, Overlay overlay, EventLog log) {
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.log = log;
  }

  /** Forgets how far it has come, because the state is replaced. */
  public void reset() {
    next = 0;
  }

  public boolean hasAny() {
    return overlay.firstKey(keys.staged(next), keys.allStaged()).isPresent();
  }

  public void add(PackedEvent event) {
    overlay.put(
        keys.staged(event.offset()), event.writeTo(ByteBuffer.allocate(event.size())).array());
  }

  /**
   * Packs the next events, and returns whether there were any. Call it only when no more can be
   * added.
   */
  public boolean packSome() {
    List<PackedEvent> events = new ArrayList<>();
    long[] bytes = {0};
    overlay.scan(
        keys.staged(next),
        keys.allStaged(),
        (_, value) -> {
          bytes[0] += value.remaining();
          events.add(new PackedEvent(ByteBuffer.allocate(value.remaining()).put(value), 0));
          return bytes[0] < overlay.limit(BYTES_IN_STEP);
        });
    for (PackedEvent event : events) {
      log.append(event);
      overlay.delete(keys.staged(event.offset()));
      next = event.offset() + 1;
    }
    if (hasPacked && events.isEmpty()) {
      database.compact(keys.staged(0), keys.staged(Long.MAX_VALUE));
    }
    hasPacked = !events.isEmpty();
    return hasPacked;
  }
}
