package io.troupe.sharding.internal.entity.link;

import io.troupe.sharding.internal.proto.entity.RegionBatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Has the batches of one node opened one after the other, on another thread than the one that
 * brought them: that takes the application's serializers. Thread-safe.
 */
final class Inbox {
  private final BatchQueue waiting;
  private final Executor executor;
  private final Consumer<RegionBatch> open;
  private boolean isRunning;

  Inbox(int maxBytes, int minMessages, Executor executor, Consumer<RegionBatch> open) {
    this.waiting = new BatchQueue(maxBytes, minMessages);
    this.executor = executor;
    this.open = open;
  }

  /** Takes a batch, or returns false if too many wait. */
  synchronized boolean offer(RegionBatch batch) {
    if (waiting.isFull()) {
      return false;
    }
    waiting.add(batch);
    if (!isRunning) {
      runIfWaiting();
    }
    return true;
  }

  private synchronized void runIfWaiting() {
    isRunning = !waiting.isEmpty();
    if (isRunning) {
      RegionBatch next = waiting.remove();
      executor.execute(() -> run(next));
    }
  }

  private void run(RegionBatch batch) {
    try {
      open.accept(batch);
    } finally {
      runIfWaiting();
    }
  }
}
