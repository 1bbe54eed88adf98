package io.troupe.sharding.internal.shard.machine;

import io.troupe.persistence.internal.settings.Heap;
import io.troupe.sharding.internal.shard.machine.rows.FilterMemory;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntUnaryOperator;

/** Divides a node's heap for shards among the shards that it holds. Thread-safe. */
public final class ShardMemory {
  /** More at once would not make a write cheaper. */
  private static final int MAX_UNWRITTEN_BYTES = 256 << 10;

  /**
   * The most that all shards together may borrow for the pieces of large commands, in a usual heap.
   */
  private static final int LENT_BYTES = 16 << 20;

  /** The filters of receipts, sends and timers may grow to one part in so many of the heap. */
  private static final int SHARE_OF_FILTERS = 4;

  private final Heap heap;
  private final IntUnaryOperator limits;
  private final int allUnwrittenBytes;
  private final int allCacheBytes;
  private final FilterMemory filters;
  private final Set<Integer> held = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Long> borrowed = new HashMap<>();

  /** Takes the limit of the heap from this JVM. */
  public ShardMemory(int unwrittenBytes, int cacheBytes) {
    this(unwrittenBytes, cacheBytes, Heap.ofJvm().bytes());
  }

  /**
   * All sizes are for all shards together.
   *
   * @param heapBytes the limit of the whole heap
   */
  public ShardMemory(int unwrittenBytes, int cacheBytes, long heapBytes) {
    this(unwrittenBytes, cacheBytes, heapBytes, usual -> usual);
  }

  /**
   * @param limits see {@link io.troupe.actors.spi.Surroundings#limit}
   */
  public ShardMemory(int unwrittenBytes, int cacheBytes, long heapBytes, IntUnaryOperator limits) {
    this.limits = limits;
    this.heap = new Heap(heapBytes);
    this.filters = new FilterMemory(Math.max(cacheBytes, heapBytes / SHARE_OF_FILTERS));
    this.allUnwrittenBytes = unwrittenBytes;
    this.allCacheBytes = cacheBytes;
  }

  void add(int shard) {
    held.add(shard);
  }

  void remove(int shard) {
    held.remove(shard);
    giveBack(shard);
  }

  /** Lets a shard exceed its {@link #unwrittenBytes} by so many bytes in all, if there is room. */
  synchronized boolean tryBorrow(int shard, long bytes) {
    giveBack(shard);
    boolean fits = borrowed.values().stream().reduce(bytes, Long::sum) <= heap.budget(LENT_BYTES);
    if (fits) {
      borrowed.put(shard, bytes);
    }
    return fits;
  }

  synchronized void giveBack(int shard) {
    borrowed.remove(shard);
  }

  /** Returns how many bytes of a shard may wait in memory to be written together. */
  int unwrittenBytes() {
    return Math.min(shareOf(allUnwrittenBytes), MAX_UNWRITTEN_BYTES);
  }

  /** Returns the bytes for what a shard knows of its persistence ids. */
  int cacheBytes() {
    return shareOf(allCacheBytes);
  }

  IntUnaryOperator limits() {
    return limits;
  }

  Heap heap() {
    return heap;
  }

  FilterMemory filters() {
    return filters;
  }

  private int shareOf(int bytes) {
    return bytes / Math.max(1, held.size());
  }
}
