package io.troupe.sharding.internal.entity.link;

import io.troupe.sharding.internal.proto.entity.RegionBatch;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Queue;

/** Batches in the order of their numbers, with a bound. Not thread-safe. */
final class BatchQueue {
  private final Queue<RegionBatch> batches = new ArrayDeque<>();
  private final int maxBytes;
  private final int minMessages;
  private long bytes;
  private long messages;

  /**
   * @param minMessages for which there is room however large they are, as in Artery's queue
   */
  BatchQueue(int maxBytes, int minMessages) {
    this.maxBytes = maxBytes;
    this.minMessages = minMessages;
  }

  boolean isEmpty() {
    return batches.isEmpty();
  }

  boolean isFull() {
    return bytes >= maxBytes && messages >= minMessages;
  }

  void add(RegionBatch batch) {
    batches.add(batch);
    bytes += batch.getSerializedSize();
    messages += batch.getEnvelopesCount();
  }

  RegionBatch remove() {
    RegionBatch batch = batches.remove();
    bytes -= batch.getSerializedSize();
    messages -= batch.getEnvelopesCount();
    return batch;
  }

  void removeUpTo(long number) {
    while (!batches.isEmpty() && batches.element().getNumber() <= number) {
      remove();
    }
  }

  Iterable<RegionBatch> all() {
    return Collections.unmodifiableCollection(batches);
  }
}
