package io.troupe.sharding.internal.shard.machine.purge;

import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.shard.machine.records.OffsetIndex;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One step's worth of events that leave a replica's disk, with their places in the indexes. */
final class PurgeStep {
  static final int MAX_EVENTS = 200;
  private static final int MAX_BYTES = 1 << 20;

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Map<byte[], Set<Long>> offsets = new TreeMap<>(Arrays::compareUnsigned);
  private int events;
  private long bytes;

  PurgeStep(ShardKeys keys, Overlay overlay) {
    this.keys = keys;
    this.overlay = overlay;
  }

  boolean hasRoom() {
    return events < overlay.limit(MAX_EVENTS) && bytes < MAX_BYTES;
  }

  /** Removes the event under a key. */
  void add(String entityType, byte[] key, EventRecord record) {
    List<byte[]> indexes = new ArrayList<>();
    indexes.add(keys.ofType(entityType));
    record.getEvent().getTagsList().forEach(tag -> indexes.add(keys.tagged(tag)));
    for (byte[] index : indexes) {
      offsets.computeIfAbsent(index, any -> new HashSet<>()).add(record.getOffset());
    }
    int size = key.length + record.getSerializedSize();
    overlay.freed(size);
    overlay.delete(key);
    events++;
    bytes += size;
  }

  /** Ends the step. */
  void removeFrom(OffsetIndex index) {
    offsets.forEach(index::delete);
  }
}
