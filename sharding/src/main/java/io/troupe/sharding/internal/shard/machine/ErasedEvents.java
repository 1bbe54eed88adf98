package io.troupe.sharding.internal.shard.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Removes the events of erased persistence ids from a replica's disk, in small steps between the
 * commands, as {@link Purge} does for deleted ones. No reader can reach them meanwhile. Not
 * thread-safe.
 */
final class ErasedEvents {
  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final OffsetIndex offsetIndex;
  private boolean hasWork;

  /** The key of the event that was removed last, so that no step passes over those before it. */
  private byte[] last = {};

  ErasedEvents(ShardKeys keys, StateDatabase database, Overlay overlay, OffsetIndex offsetIndex) {
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.offsetIndex = offsetIndex;
  }

  /** Looks what is left to do, because the state was replaced. */
  void read() {
    hasWork = !overlay.startingWith(keys.erasedStreams()).isEmpty();
    last = new byte[0];
  }

  /** Takes over the events of a stream. */
  void add(long stream, String entityType) {
    overlay.delete(keys.purged(stream));
    overlay.put(keys.erasedStream(stream), entityType.getBytes(UTF_8));
    hasWork = true;
  }

  boolean hasWork() {
    return hasWork;
  }

  /**
   * Removes some events.
   *
   * @param write writes the overlay
   */
  void step(Runnable write) {
    write.run();
    Map.Entry<byte[], ByteBuffer> next = overlay.startingWith(keys.erasedStreams()).firstEntry();
    hasWork = next != null;
    if (next != null) {
      RemovedEvents removed = new RemovedEvents(keys, overlay);
      remove(
          keys.events(ShardKeys.lastLong(next.getKey())), Events.nameIn(next.getValue()), removed);
      if (removed.hasRoom()) {
        overlay.delete(next.getKey());
      }
      removed.removeFrom(offsetIndex);
      write.run();
    }
  }

  private void remove(byte[] stream, String entityType, RemovedEvents removed) {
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
