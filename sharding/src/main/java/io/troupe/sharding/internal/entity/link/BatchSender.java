package io.troupe.sharding.internal.entity.link;

import io.troupe.actors.spi.PeerLink.Connection;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends numbered batches to one incarnation of a node, over the direct connection or else through
 * Artery. It keeps each until it is acknowledged, and begins each new path by repeating those. The
 * receiver takes a batch only if its number is the largest so far. So a change of path loses none,
 * repeats none, and keeps their order. Belongs to a {@link Link}.
 */
final class BatchSender {
  /** A path on which nothing was acknowledged for so many ticks is not trusted any more. */
  static final int MAX_SILENT_TICKS = 20;

  private final Supplier<Optional<Connection>> connections;
  private final Consumer<RegionBatch> artery;
  private final int batchBytes;
  private final BatchQueue unacknowledged;

  /** Null for Artery. */
  private @Nullable Connection path;

  private long sent;
  private long acknowledged;
  private int silentTicks;

  /**
   * Batches go through Artery until this number is acknowledged. What is on its way there and
   * cannot be repeated has then arrived: forgotten batches, and single messages from before level
   * 2.
   */
  private long directAfter = 1;

  BatchSender(
      Supplier<Optional<Connection>> connections,
      Consumer<RegionBatch> artery,
      int batchBytes,
      int minMessages) {
    this.batchBytes = batchBytes;
    this.connections = connections;
    this.artery = artery;
    this.unacknowledged = new BatchQueue(minMessages);
  }

  boolean isFull() {
    return unacknowledged.isFull();
  }

  /** Returns whether {@link #tick} has nothing to do. */
  boolean isIdle() {
    return unacknowledged.isEmpty();
  }

  void send(RegionBatch batch) {
    choosePath();
    unacknowledged.add(batch);
    sent = batch.getNumber();
    if (path == null) {
      artery.accept(batch);
    } else if (!path.send(batch.toByteArray())) {
      fallBack();
    }
  }

  void onAcknowledged(long number) {
    if (number > acknowledged) {
      acknowledged = number;
      unacknowledged.removeUpTo(number);
      silentTicks = 0;
    }
  }

  /** Notices a connection that has ended or delivers nothing. Artery gets no second try. */
  void tick() {
    choosePath();
    if (isIdle() || ++silentTicks < MAX_SILENT_TICKS) {
      return;
    }
    if (path == null) {
      unacknowledged.removeUpTo(sent);
      directAfter = sent;
      silentTicks = 0;
    } else {
      path.close();
      fallBack();
    }
  }

  private void choosePath() {
    Connection best = acknowledged >= directAfter ? connections.get().orElse(null) : null;
    if (best == null) {
      if (path != null) {
        fallBack();
      }
    } else if (!best.equals(path)) {
      path = best;
      for (RegionBatch batch : unacknowledged.all()) {
        if (!best.send(batch.toByteArray())) {
          fallBack();
          return;
        }
      }
    }
  }

  private void fallBack() {
    path = null;
    directAfter = sent;
    silentTicks = 0;
    repeatThroughArtery();
  }

  /** Small batches go together, as many of them at once would overflow Artery's queue. */
  private void repeatThroughArtery() {
    RegionBatch.Builder first = null;
    int bytes = 0;
    for (RegionBatch batch : unacknowledged.all()) {
      int size = batch.getSerializedSize() + Link.FIELD_BYTES;
      if (first != null && bytes + size <= batchBytes) {
        first.addFollowing(batch);
        bytes += size;
      } else {
        if (first != null) {
          artery.accept(first.build());
        }
        first = batch.toBuilder();
        bytes = size;
      }
    }
    if (first != null) {
      artery.accept(first.build());
    }
  }
}
