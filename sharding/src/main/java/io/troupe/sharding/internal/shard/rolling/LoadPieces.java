package io.troupe.sharding.internal.shard.rolling;

import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.LoadPiece;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** Sends the steps of a restore piece by piece, and joins those of other nodes. Thread-safe. */
public final class LoadPieces {
  private static final ReplicaStatus PENDING =
      ReplicaStatus.newBuilder().setIsPending(true).build();

  private final LargeItems largeSteps;
  private final LongSupplier numbers;
  private final BiFunction<Integer, ReplicaLoad, CompletionStage<ReplicaStatus>> loadHere;

  /**
   * @param numbers gives numbers that no node has used before
   * @param loadHere has this node's replica of a shard take a step
   */
  public LoadPieces(
      LargeItems largeSteps,
      LongSupplier numbers,
      BiFunction<Integer, ReplicaLoad, CompletionStage<ReplicaStatus>> loadHere) {
    this.largeSteps = largeSteps;
    this.numbers = numbers;
    this.loadHere = loadHere;
  }

  /** Takes a step to the node that {@code node} asks. The answer may be pending. */
  public CompletionStage<ReplicaStatus> send(
      Function<CutMessage.Builder, CompletionStage<CutMessage>> node, int shard, ReplicaLoad step) {
    ByteString encoded = step.toByteString();
    LoadPiece upload =
        LoadPiece.newBuilder()
            .setShard(shard)
            .setUpload(numbers.getAsLong())
            .setTotalBytes(encoded.size())
            .build();
    return sendFrom(0, encoded, upload, node);
  }

  private static CompletionStage<ReplicaStatus> sendFrom(
      int from,
      ByteString encoded,
      LoadPiece upload,
      Function<CutMessage.Builder, CompletionStage<CutMessage>> node) {
    int to = Math.min(encoded.size(), from + PagePieces.PIECE_BYTES);
    LoadPiece.Builder piece =
        upload.toBuilder().setSkip(from).setBytes(encoded.substring(from, to));
    CompletionStage<CutMessage> answer = node.apply(CutMessage.newBuilder().setLoad(piece));
    return to == encoded.size()
        ? answer.thenApply(CutMessage::getLoaded)
        : answer.thenCompose(kept ->
            kept.getLoaded().getIsPending()
                ? CompletableFuture.completedStage(PENDING)
                : sendFrom(to, encoded, upload, node));
  }

  /** Takes a piece of another node. */
  public CompletionStage<CutMessage.Builder> answer(CutMessage request) {
    return onPiece(request.getLoad()).thenApply(CutMessage.newBuilder()::setLoaded);
  }

  private CompletionStage<ReplicaStatus> onPiece(LoadPiece piece) {
    int shard = piece.getShard();
    if (piece.getBytes().size() == piece.getTotalBytes()) {
      return loadHere.apply(shard, parse(piece.getBytes().asReadOnlyByteBuffer()));
    }
    LoadPiece upload = piece.toBuilder().clearSkip().clearBytes().build();
    if (piece.getSkip() == 0) {
      largeSteps.keep(shard, upload, ByteBuffer.allocate(piece.getTotalBytes()));
    }
    ByteBuffer whole = largeSteps.get(shard, upload).orElse(null);
    if (whole == null) { // other large steps have the room
      return CompletableFuture.completedStage(PENDING);
    }
    piece.getBytes().copyTo(whole.position(piece.getSkip()));
    if (whole.hasRemaining()) {
      return CompletableFuture.completedStage(ReplicaStatus.getDefaultInstance());
    }
    largeSteps.drop(shard, upload);
    return loadHere.apply(shard, parse(whole.flip()));
  }

  private static ReplicaLoad parse(ByteBuffer encoded) {
    try {
      return ReplicaLoad.parseFrom(encoded);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(
          "cannot read a message of the restore: " + e.getMessage(), e);
    }
  }
}
