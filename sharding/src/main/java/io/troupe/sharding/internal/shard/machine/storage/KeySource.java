package io.troupe.sharding.internal.shard.machine.storage;

import java.nio.ByteBuffer;
import java.util.List;

/** Tells a {@link KeyFilter} which keys an entry of the database stands for. */
@FunctionalInterface
public interface KeySource {
  /** Each entry stands for its own key. */
  KeySource OWN_KEY = (key, value) -> List.of(key);

  List<byte[]> keysOf(byte[] key, ByteBuffer value);
}
