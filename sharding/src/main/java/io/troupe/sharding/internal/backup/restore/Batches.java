package io.troupe.sharding.internal.backup.restore;

import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.shard.machine.backup.LoadChecksum;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import troupe.shaded.protobuf.ByteString;

/**
 * Sends records to their shards in batches: one at a time to each shard, and to many shards at
 * once. Leaves out those that a shard has already. Blocks while too many bytes wait. For one
 * thread.
 */
final class Batches implements ChainReader.Sink {

  private static final int BYTES_OF_REQUEST = 1 << 10;

  /** The tag and the length before each record of a batch. */
  private static final int BYTES_BEFORE_RECORD = 4;

  private static final int MAX_WAITING_BYTES = 32 << 20;

  /** No batch is sent while so many bytes are unanswered. */
  private static final int MAX_SENT_BYTES = 4 << 20;

  /** Small records take more memory than their bytes. */
  private static final int MAX_WAITING_RECORDS = 200_000;

  private record Waiting(ByteString record, boolean isOfFullBackup) {
    private int bytes() {
      return record.size() + BYTES_BEFORE_RECORD;
    }
  }

  private record Sent(ShardQueue queue, int records, long bytes, CompletableFuture<Long> answer) {}

  /** Takes the batches. */
  interface Receiver {
    /** Returns how many records the shard has after this batch. */
    CompletionStage<Long> send(int shard, Batch batch);
  }

  private final Destination destination;
  private final Receiver receiver;
  private final List<ShardQueue> queues = new ArrayList<>();
  private final Set<ShardQueue> postponed = new LinkedHashSet<>();
  private final BlockingQueue<Sent> answered;
  private final int batchBytes;
  private final long maxWaitingBytes;
  private final int maxWaitingRecords;
  private long waitingBytes;
  private int waitingRecords;
  private long sentBytes;

  /**
   * @param loaded how many records each shard has, by number
   */
  Batches(Destination destination, Receiver receiver, List<Long> loaded) {
    this.destination = destination;
    this.receiver = receiver;
    this.answered = new ArrayBlockingQueue<>(loaded.size());
    this.batchBytes =
        Math.min(destination.batchBytes(), destination.maxCommandBytes() - BYTES_OF_REQUEST);
    // A node takes large writes of four times the largest size at once.
    this.maxWaitingBytes =
        Math.min(destination.heap().budget(MAX_WAITING_BYTES), 2L * destination.maxCommandBytes());
    this.maxWaitingRecords = destination.heap().budget(MAX_WAITING_RECORDS);
    loaded.forEach(records -> queues.add(new ShardQueue(queues.size(), records)));
  }

  @Override
  public void accept(BackupRecord record, boolean isOfFullBackup)
      throws IOException, InterruptedException {
    int shard =
        record.hasBlock()
            ? record.getBlock().getShard()
            : destination.shardOf(ChainReader.keyOf(record));
    queues.get(shard).add(new Waiting(record.toByteString(), isOfFullBackup));
    while (!answered.isEmpty()) {
      takeAnswer();
    }
    while (waitingBytes > maxWaitingBytes || waitingRecords > maxWaitingRecords) {
      if (sentBytes == 0) {
        queues.forEach(ShardQueue::send);
      }
      takeAnswer();
    }
  }

  /** Sends all that waits, and returns when the shards have it. */
  void finish() throws IOException, InterruptedException {
    queues.forEach(ShardQueue::send);
    while (sentBytes > 0) {
      takeAnswer().send();
    }
  }

  /** Returns the status of a replica that has confirmed the records that were accepted. */
  ReplicaStatus accepted(int shard) {
    ShardQueue queue = queues.get(shard);
    return ReplicaStatus.newBuilder()
        .setRecords(queue.accepted)
        .setChecksum(queue.checksum)
        .setIsConfirmed(true)
        .build();
  }

  /** Returns whether a shard has just the records that were accepted for it. */
  boolean isComplete(int shard, LoadStatus status) {
    ShardQueue queue = queues.get(shard);
    return status.getRecords() == queue.accepted && status.getChecksum() == queue.checksum;
  }

  private ShardQueue takeAnswer() throws IOException, InterruptedException {
    Sent sent = answered.take();
    ShardQueue queue = sent.queue();
    if (Blocking.await(sent.answer()) < queue.loaded + sent.records()) {
      throw new IOException("shard " + queue.shard + " has lost records that it had loaded");
    }
    sentBytes -= sent.bytes();
    waitingBytes -= sent.bytes();
    waitingRecords -= sent.records();
    queue.loaded += sent.records();
    queue.isSending = false;
    while (sentBytes < MAX_SENT_BYTES && !postponed.isEmpty()) {
      ShardQueue next = postponed.iterator().next();
      postponed.remove(next);
      next.send();
    }
    queue.sendIfFull();
    return queue;
  }

  /** The records of one shard. */
  private final class ShardQueue {
    private final int shard;
    private final Deque<Waiting> unsent = new ArrayDeque<>();
    private long unsentBytes;
    private long accepted;
    private long checksum;
    private long loaded;
    private boolean isSending;

    private ShardQueue(int shard, long loaded) {
      this.shard = shard;
      this.loaded = loaded;
    }

    private void add(Waiting next) {
      checksum = LoadChecksum.add(checksum, next.record());
      accepted++;
      if (accepted > loaded) {
        unsent.add(next);
        unsentBytes += next.bytes();
        waitingBytes += next.bytes();
        waitingRecords++;
        sendIfFull();
      }
    }

    private void sendIfFull() {
      if (unsentBytes >= batchBytes) {
        send();
      }
    }

    private void send() {
      if (isSending || unsent.isEmpty()) {
        return;
      }
      if (sentBytes >= MAX_SENT_BYTES) {
        postponed.add(this);
        return;
      }
      boolean isOfFullBackup = unsent.getFirst().isOfFullBackup();
      Batch.Builder batch =
          Batch.newBuilder().setAfter(loaded).setIsOfFullBackup(isOfFullBackup).setKeepsCuts(true);
      long bytes = 0;
      do {
        bytes += unsent.getFirst().bytes();
        batch.addRecords(unsent.removeFirst().record());
      } while (!unsent.isEmpty()
          && unsent.getFirst().isOfFullBackup() == isOfFullBackup
          && bytes + unsent.getFirst().bytes() <= batchBytes);
      unsentBytes -= bytes;
      isSending = true;
      sentBytes += bytes;
      CompletionStage<Long> answer = receiver.send(shard, batch.build());
      Sent sent = new Sent(this, batch.getRecordsCount(), bytes, answer.toCompletableFuture());
      CompletionStage<Long> complete = sent.answer();
      complete.whenComplete((status, failure) -> answered.add(sent));
    }
  }
}
