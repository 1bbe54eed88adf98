package io.troupe.sharding.internal.shard.machine;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Knows whether a replica's log has entries with an erased id: an erasure itself, with the writes
 * before it, or a write that came too late. Thread-safe.
 */
public final class ErasedTraces {
  /** The index of the last such entry; 0 if there is none. */
  private final AtomicLong last = new AtomicLong();

  private volatile Runnable watcher = () -> {};

  /** Sets the one who is told of each such entry, on the replica's thread. */
  public void watch(Runnable watcher) {
    this.watcher = watcher;
  }

  void add(long index) {
    last.accumulateAndGet(index, Math::max);
    watcher.run();
  }

  public boolean exist() {
    return last.get() != 0;
  }

  /** The log is dropped up to an index. */
  public void droppedUpTo(long index) {
    last.updateAndGet(now -> now <= index ? 0 : now);
  }
}
