package io.troupe.sharding.internal.backup.restore;

import io.troupe.actors.Outcome;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.cut.NoAnswer;
import io.troupe.sharding.internal.backup.cut.NodeRequests;
import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.LoadPiece;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Takes the steps of a restore to the replica on any node, and has this node's replicas take those
 * of other nodes. Thread-safe.
 */
public final class LoadTransport {
  private static final ReplicaStatus PENDING =
      ReplicaStatus.newBuilder().setIsPending(true).build();

  private final List<Shard> shards;
  private final LargeItems largeSteps;
  private final LongSupplier numbers;
  private final NodeRequests requests;

  /**
   * Starts to answer other nodes. Call it once on a node.
   *
   * @param numbers gives numbers that no node has used before
   */
  public LoadTransport(
      NodeRequests requests, List<Shard> shards, LargeItems largeSteps, LongSupplier numbers) {
    this.shards = shards;
    this.largeSteps = largeSteps;
    this.numbers = numbers;
    this.requests = requests;
    requests.serve(
        CutMessage.BodyCase.LOAD,
        request -> onPiece(request.getLoad()).thenApply(CutMessage.newBuilder()::setLoaded));
  }

  /** Makes one attempt, whose answer may be pending. */
  CompletionStage<ReplicaStatus> load(NodeId node, int shard, ReplicaLoad step) {
    if (node.equals(requests.self())) {
      return loadHere(shards.get(shard), step);
    }
    ByteString encoded = step.toByteString();
    LoadPiece upload =
        LoadPiece.newBuilder()
            .setShard(shard)
            .setUpload(numbers.getAsLong())
            .setTotalBytes(encoded.size())
            .build();
    return sendFrom(0, encoded, upload, node);
  }

  private CompletionStage<ReplicaStatus> sendFrom(
      int from, ByteString encoded, LoadPiece upload, NodeId node) {
    int to = Math.min(encoded.size(), from + NodeRequests.PIECE_BYTES);
    LoadPiece.Builder piece =
        upload.toBuilder().setSkip(from).setBytes(encoded.substring(from, to));
    CompletionStage<CutMessage> answer = requests.ask(node, CutMessage.newBuilder().setLoad(piece));
    return to == encoded.size()
        ? answer.thenApply(CutMessage::getLoaded)
        : answer.thenCompose(kept ->
            kept.getLoaded().getIsPending()
                ? CompletableFuture.completedStage(PENDING)
                : sendFrom(to, encoded, upload, node));
  }

  private CompletionStage<ReplicaStatus> onPiece(LoadPiece piece) {
    Shard shard = shards.get(piece.getShard());
    if (piece.getBytes().size() == piece.getTotalBytes()) {
      return loadHere(shard, parse(piece.getBytes().asReadOnlyByteBuffer()));
    }
    LoadPiece upload = piece.toBuilder().clearSkip().clearBytes().build();
    if (piece.getSkip() == 0) {
      largeSteps.keep(shard.number(), upload, ByteBuffer.allocate(piece.getTotalBytes()));
    }
    ByteBuffer whole = largeSteps.get(shard.number(), upload).orElse(null);
    if (whole == null) { // other large steps have the room
      return CompletableFuture.completedStage(PENDING);
    }
    piece.getBytes().copyTo(whole.position(piece.getSkip()));
    if (whole.hasRemaining()) {
      return CompletableFuture.completedStage(ReplicaStatus.getDefaultInstance());
    }
    largeSteps.drop(shard.number(), upload);
    return loadHere(shard, parse(whole.flip()));
  }

  private static ReplicaLoad parse(ByteBuffer encoded) {
    try {
      return ReplicaLoad.parseFrom(encoded);
    } catch (InvalidProtocolBufferException e) {
      throw new NoAnswer("cannot read a message of the restore: " + e.getMessage());
    }
  }

  /**
   * A new replica would lack the records if it got the log from its beginning. So a replica
   * confirms only when it has dropped that beginning, and must therefore send its state.
   */
  private static CompletionStage<ReplicaStatus> loadHere(Shard shard, ReplicaLoad step) {
    if (step.hasBatch() && shard.link().room() == DiskRoom.SHORT) {
      return CompletableFuture.failedStage(new NoAnswer("is short of disk space"));
    }
    return shard
        .group()
        .dropLogUpTo(1)
        .exceptionally(failure -> {
          throw new NoAnswer("has no replica that runs");
        })
        .thenCompose(isDropped ->
            step.hasConfirm() && !isDropped
                ? CompletableFuture.completedStage(PENDING)
                : shard
                    .group()
                    .readLocal(Query.newBuilder().setReplicaLoad(step).build())
                    .thenApply(LoadTransport::statusIn));
  }

  private static ReplicaStatus statusIn(Outcome<Reply> outcome) {
    if (outcome instanceof Outcome.Committed<Reply> committed) {
      return committed.reply().getReplicaStatus();
    }
    throw new NoAnswer("has a replica that does not answer: " + outcome);
  }
}
