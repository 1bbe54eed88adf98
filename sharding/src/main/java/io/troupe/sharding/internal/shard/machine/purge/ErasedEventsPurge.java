package io.troupe.sharding.internal.shard.machine.purge;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.OffsetIndex;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Removes the events of erased persistence ids from a replica's disk, in small steps between the
 * commands, as {@link DeletedEventsPurge} does for deleted ones. No reader can reach them
 * meanwhile. Not thread-safe.
 */
public final class ErasedEventsPurge {
  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final OffsetIndex offsetIndex;
  private boolean hasWork;

  /** The key of the event that was removed last, so that no step passes over those before it. */
  private byte[] last = {};

  public ErasedEventsPurge(
      ShardKeys keys, StateDatabase database, Overlay overlay, OffsetIndex offsetIndex) {
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.offsetIndex = offsetIndex;
  }

  /** Looks what is left to do, because the state was replaced. */
  public void read() {
    hasWork = !overlay.startingWith(keys.erasedStreams()).isEmpty();
    last = new byte[0];
  }

  /** Takes over the events of a stream. */
  void add(long stream, String entityType) {
    overlay.delete(keys.purged(stream));
    overlay.put(keys.erasedStream(stream), entityType.getBytes(UTF_8));
    hasWork = true;
  }

  public boolean hasWork() {
    return hasWork;
  }

  /**
   * Removes some events.
   *
   * @param write writes the overlay
   */
  public void step(Runnable write) {
    write.run();
    Map.Entry<byte[], ByteBuffer> next = overlay.startingWith(keys.erasedStreams()).firstEntry();
    hasWork = next != null;
    if (next != null) {
      PurgeStep removed = new PurgeStep(keys, overlay);
      remove(
          keys.events(ShardKeys.lastLong(next.getKey())), Events.nameIn(next.getValue()), removed);
      if (removed.hasRoom()) {
        overlay.delete(next.getKey());
      }
      removed.removeFrom(offsetIndex);
      write.run();
    }
  }

  private void remove(byte[] stream, String entityType, PurgeStep removed) {
    database.scan(
        ShardKeys.hasPrefix(last, stream) ? last : stream,
        (key, value) -> {
          if (!ShardKeys.hasPrefix(key, stream)) {
            return false;
          }
          removed.add(entityType, key, Overlay.parse(value, EventRecord.parser()));
          last = key;
          return removed.hasRoom();
        });
  }
}
