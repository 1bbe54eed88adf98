package io.troupe.sharding.internal.shard.client;

import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Lets snapshots into the reserve of the disks, because an actor deletes its events only after a
 * snapshot. Snapshots that no deletion follows soon use the credit up. Thread-safe.
 */
final class SnapshotCredit {
  /** The last snapshot may go beyond this. */
  private static final long MAX_BYTES = 4 << 20;

  /** Bounds the number of ids. */
  private static final int LEAST_BYTES = 256;

  private final Map<String, Integer> bytesById = new HashMap<>();
  private long bytes;

  /** Returns whether a snapshot may be saved. An id has one snapshot on credit at a time. */
  synchronized boolean take(SaveSnapshot snapshot) {
    int size = Math.max(LEAST_BYTES, snapshot.getSerializedSize());
    if (bytes >= MAX_BYTES || bytesById.putIfAbsent(snapshot.getPersistenceId(), size) != null) {
      return false;
    }
    bytes += size;
    return true;
  }

  synchronized void repay(String persistenceId) {
    bytes -= Objects.requireNonNullElse(bytesById.remove(persistenceId), 0);
  }

  synchronized void clear() {
    bytesById.clear();
    bytes = 0;
  }
}
