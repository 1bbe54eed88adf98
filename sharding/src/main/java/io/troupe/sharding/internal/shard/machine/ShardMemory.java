package io.troupe.sharding.internal.shard.machine;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Divides a node's heap for shards equally among the shards that it holds. Thread-safe. */
public final class ShardMemory {
  /** More at once would not make a write cheaper. */
  private static final int MAX_UNWRITTEN_BYTES = 256 << 10;

  private final int allUnwrittenBytes;
  private final int allCacheBytes;
  private final Set<Integer> held = ConcurrentHashMap.newKeySet();

  /** Both sizes are for all shards together. */
  public ShardMemory(int unwrittenBytes, int cacheBytes) {
    this.allUnwrittenBytes = unwrittenBytes;
    this.allCacheBytes = cacheBytes;
  }

  void add(int shard) {
    held.add(shard);
  }

  void remove(int shard) {
    held.remove(shard);
  }

  /** Returns how many bytes of a shard may wait in memory to be written together. */
  int unwrittenBytes() {
    return Math.min(shareOf(allUnwrittenBytes), MAX_UNWRITTEN_BYTES);
  }

  /** Returns the bytes for what a shard knows of its persistence ids. */
  int cacheBytes() {
    return shareOf(allCacheBytes);
  }

  private int shareOf(int bytes) {
    return bytes / Math.max(1, held.size());
  }
}
