package io.troupe.sharding.internal.cluster.placement;

import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.cluster.ring.RingRecords;
import io.troupe.sharding.internal.shard.client.BeginRecords;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Has the ring group record the shards that have begun. A node has one such command under way, and
 * the shards that begin meanwhile share the next one. Thread-safe.
 */
public final class BegunShards implements BeginRecords {
  /** The shards of one command, and its end. */
  private record Batch(Set<Integer> shards, CompletableFuture<Void> recorded) {
    Batch() {
      this(new TreeSet<>(), new CompletableFuture<>());
    }
  }

  private final RingClient ring;

  // Guarded by this.
  private @Nullable Batch underWay;
  private Batch next = new Batch();

  public BegunShards(RingClient ring) {
    this.ring = ring;
  }

  @Override
  public boolean lacks(int shard) {
    return !RingRecords.hasBegun(ring.newestState(), shard);
  }

  @Override
  public CompletionStage<?> add(int shard) {
    Batch batch = batchFor(shard);
    writeNext();
    return batch.recorded();
  }

  private synchronized Batch batchFor(int shard) {
    if (underWay != null && underWay.shards().contains(shard)) {
      return underWay;
    }
    next.shards().add(shard);
    return next;
  }

  private void writeNext() {
    Batch batch;
    synchronized (this) {
      if (underWay != null || next.shards().isEmpty()) {
        return;
      }
      batch = next;
      underWay = batch;
      next = new Batch();
    }
    ring.reportBegun(batch.shards()).whenComplete((done, failure) -> onWritten(batch, failure));
  }

  private void onWritten(Batch batch, @Nullable Throwable failure) {
    synchronized (this) {
      underWay = null;
    }
    if (failure == null) {
      batch.recorded().complete(null);
    } else {
      batch.recorded().completeExceptionally(failure);
    }
    writeNext();
  }
}
