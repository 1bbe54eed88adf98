package io.troupe.sharding.internal.shard.client;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Part;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.Uploads;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import troupe.shaded.protobuf.ByteString;

/**
 * Sends the commands that are too large for one message to one shard, in pieces. The shard's side
 * is {@link Uploads}. Thread-safe.
 */
final class LargeWrites {
  /** The largest command: with its frame and envelope it fits into a message between nodes. */
  static final int PIECE_BYTES = 96 << 10;

  /** At a time from one node: the shard has room for those of many nodes. */
  private static final int MAX_UNDER_WAY = 4;

  /** The shard drops the pieces of an upload only while very many others are under way. */
  private static final int MAX_ATTEMPTS = 10;

  /** The large writes of a node share so many pieces under way; each has at least one. */
  private static final int PIECES_TOGETHER = 12;

  private final Function<Command, CompletionStage<Reply>> send;
  private final Semaphore waitingBytes;
  private final StoreSettings settings;
  private final ConcurrencyLimit limit;

  /** The random id of this node's run, and a number, make the id of an upload. */
  private final long run;

  private final AtomicLong uploads = new AtomicLong();

  /**
   * @param send has a command of ordinary size carried out
   * @param waitingBytes bounds the large writes of all shards of this node
   */
  LargeWrites(
      long run,
      Function<Command, CompletionStage<Reply>> send,
      Semaphore waitingBytes,
      StoreSettings settings,
      Executor executor) {
    this.run = run;
    this.send = send;
    this.waitingBytes = waitingBytes;
    this.settings = settings;
    this.limit = new ConcurrencyLimit(MAX_UNDER_WAY, executor);
  }

  /** Fails with {@link JournalException.Overloaded}, at once, if too many bytes wait already. */
  CompletionStage<Reply> write(Command command) {
    int bytes = command.getSerializedSize();
    int waiting = settings.maxUploadBytes() - waitingBytes.availablePermits();
    boolean isHeapFull =
        waiting < settings.maxUploadBytes() && waiting >= settings.uploadBytesInHeap();
    if (isHeapFull || !waitingBytes.tryAcquire(bytes)) {
      String limit =
          isHeapFull
              ? "a quarter of the heap"
              : StoreSettings.MAX_LARGE_WRITES + " times troupe.sharding.max-object-bytes";
      return CompletableFuture.failedFuture(
          PassingRefusal.of(
              "a write of "
                  + bytes
                  + " bytes is refused: the large writes that wait on this node take "
                  + limit
                  + " already"));
    }
    ByteString encoded = command.toByteString();
    return limit
        .take(() -> upload(encoded, 1))
        .whenComplete((reply, failure) -> waitingBytes.release(bytes));
  }

  private CompletionStage<Reply> upload(ByteString encoded, int attempt) {

    byte[] id =
        ByteBuffer.allocate(2 * Long.BYTES).putLong(run).putLong(uploads.incrementAndGet()).array();
    return sendFrom(0, encoded, ByteString.copyFrom(id), /* trustsOrder= */ attempt == 1)
        .thenCompose(reply -> {
          if (!isLost(reply)) {
            return CompletableFuture.completedStage(reply);
          } else if (attempt < MAX_ATTEMPTS) {
            return upload(encoded, attempt + 1);
          }
          throw new JournalException.Unavailable(
              "a large write was given up: more than "
                  + Uploads.MAX_OPEN
                  + " others were under way to its shard, "
                  + MAX_ATTEMPTS
                  + " times");
        });
  }

  /**
   * Sends a piece and those after it, several together. A piece that has overtaken the first is
   * refused, and sent again. A last piece that has overtaken any other ends the upload as lost.
   *
   * @param trustsOrder whether the last piece goes with the others. Once pieces have overtaken each
   *     other, it waits until all others are committed
   */
  private CompletionStage<Reply> sendFrom(
      int first, ByteString encoded, ByteString id, boolean trustsOrder) {
    int last = (encoded.size() - 1) / PIECE_BYTES;
    if (first == last) {
      return sendPiece(last, encoded, id);
    }
    int waiting = settings.maxUploadBytes() - waitingBytes.availablePermits();
    int share = (int) Math.max(1, (long) PIECES_TOGETHER * encoded.size() / waiting);
    int end = Math.min(first + share, trustsOrder ? last + 1 : last);
    List<CompletableFuture<Reply>> replies =
        IntStream.range(first, end)
            .mapToObj(piece -> sendPiece(piece, encoded, id).toCompletableFuture())
            .toList();
    return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
        .thenCompose(_ -> {
          if (end > last && !isLost(replies.getLast().join())) {
            return replies.getLast();
          }
          int kept = (int) replies.stream().takeWhile(reply -> !isLost(reply.join())).count();
          return kept == 0
              ? replies.getFirst()
              : sendFrom(first + kept, encoded, id, trustsOrder && kept == replies.size());
        });
  }

  private CompletionStage<Reply> sendPiece(int piece, ByteString encoded, ByteString id) {
    int from = piece * PIECE_BYTES;
    int to = Math.min(from + PIECE_BYTES, encoded.size());
    Part.Builder part =
        Part.newBuilder()
            .setUpload(id)
            .setNumber(piece)
            .setLast(to == encoded.size())
            .setBytes(encoded.substring(from, to));
    return send.apply(Command.newBuilder().setPart(part).build());
  }

  private static boolean isLost(Reply reply) {
    return reply.getRefused().getReason() == Refused.Reason.UPLOAD_LOST;
  }
}
