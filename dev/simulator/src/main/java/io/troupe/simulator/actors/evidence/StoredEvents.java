package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.store.EventBlock;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.Packing;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Reads the events in the entries of a database, without the indexes that lead to them. */
public final class StoredEvents {
  private StoredEvents() {}

  /** Returns the events of an entry; none unless it is a block of this shard. They may be dead. */
  public static List<PackedEvent> in(int shard, byte[] key, byte[] value) {
    BlockKeys keys = new BlockKeys(new ShardKeys(shard));
    return ShardKeys.hasPrefix(key, keys.allBlocks()) || Arrays.equals(key, keys.openBlock())
        ? Packing.unpack(Overlay.parse(ByteBuffer.wrap(value), EventBlock.parser()))
        : List.of();
  }
}
