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

  /** Batches are given up when no path has brought an acknowledgement for so many ticks. */
  private static final int MAX_UNACKNOWLEDGED_TICKS = 600;

  private final Supplier<Optional<Connection>> connections;
  private final Consumer<RegionBatch> artery;
  private final int batchBytes;
  private final BatchQueue unacknowledged;

  /** Null for Artery. */
  private @Nullable Connection path;

  private long sent;
  private long acknowledged;
  private int silentTicks;
  private int unacknowledgedTicks;

  /**
   * Batches go through Artery until this number is acknowledged, or Artery is silent. What is on
   * its way there and cannot be repeated has then arrived: the forgotten batches.
   */
  private long directAfter;

  BatchSender(
      Supplier<Optional<Connection>> connections,
      Consumer<RegionBatch> artery,
      int batchBytes,
      int queueBytes,
      int minMessages) {
    this.batchBytes = batchBytes;
    this.connections = connections;
    this.artery = artery;
    this.unacknowledged = new BatchQueue(queueBytes, minMessages);
  }

  boolean isFull() {
    return unacknowledged.isFull();
  }

  boolean isDirect() {
    return path != null;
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
      unacknowledgedTicks = 0;
    }
  }

  /** Notices a path that has ended or delivers nothing, and tries the other. */
  void tick() {
    choosePath();
    if (isIdle()) {
      return;
    }
    unacknowledgedTicks++;
    if (++silentTicks < MAX_SILENT_TICKS) {
      return;
    }
    boolean wasOnArtery = path == null;
    if (path == null) {
      directAfter = 0;
      choosePath();
    } else {
      path.close();
      fallBack();
    }
    // A full queue would refuse the new message that alone can show that Artery works again.
    if (unacknowledgedTicks >= MAX_UNACKNOWLEDGED_TICKS
        || (wasOnArtery && path == null && isFull())) {
      unacknowledged.removeUpTo(sent);
      directAfter = sent;
      silentTicks = 0;
      unacknowledgedTicks = 0;
    }
  }

  private void choosePath() {
    // Asking begins to connect, so that the connection is there when Artery turns out to be silent.
    Optional<Connection> present = connections.get();
    Connection best = acknowledged >= directAfter ? present.orElse(null) : null;
    if (best == null) {
      if (path != null) {
        fallBack();
      }
    } else if (!best.equals(path)) {
      path = best;
      silentTicks = 0;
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
