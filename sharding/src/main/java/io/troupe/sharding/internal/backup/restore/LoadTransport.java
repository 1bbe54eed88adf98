package io.troupe.sharding.internal.backup.restore;

import io.troupe.actors.Outcome;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.cut.LargeCall;
import io.troupe.sharding.internal.backup.cut.NoAnswer;
import io.troupe.sharding.internal.backup.cut.NodeRequests;
import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.ShardLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.rolling.LoadPieces;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Takes the steps of a restore to the replica on any node, and has this node's replicas take those
 * of other nodes. Thread-safe.
 */
public final class LoadTransport {
  private static final ReplicaStatus PENDING =
      ReplicaStatus.newBuilder().setIsPending(true).build();

  private final List<Shard> shards;
  private final LargeCall<ShardLoad, ReplicaStatus> steps;
  private final LoadPieces pieces;
  private final NodeRequests requests;

  /**
   * Starts to answer other nodes. Call it once on a node.
   *
   * @param numbers gives numbers that no node has used before
   */
  public LoadTransport(
      NodeRequests requests, List<Shard> shards, LargeItems largeSteps, LongSupplier numbers) {
    this.shards = shards;

    this.requests = requests;
    this.steps =
        requests.serveLarge(
            "load-step",
            ShardLoad.parser(),
            ReplicaStatus.parser(),
            load -> loadHere(shards.get(load.getShard()), load.getStep()));
    this.pieces =
        new LoadPieces(largeSteps, numbers, (shard, step) -> loadHere(shards.get(shard), step));
    requests.serve(CutMessage.BodyCase.LOAD, pieces::answer);
  }

  /** Makes one attempt, whose answer may be pending. */
  CompletionStage<ReplicaStatus> load(NodeId node, int shard, ReplicaLoad step) {
    if (node.equals(requests.self())) {
      return loadHere(shards.get(shard), step);
    } else if (steps.isUnderstood()) {
      ShardLoad load = ShardLoad.newBuilder().setShard(shard).setStep(step).build();
      return steps.ask(node, load, Optional.of(PENDING));
    }
    return pieces.send(piece -> requests.ask(node, piece), shard, step);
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
                ? take(shard, step.toBuilder().clearConfirm().build()).thenApply(_ -> PENDING)
                : take(shard, step));
  }

  private static CompletionStage<ReplicaStatus> take(Shard shard, ReplicaLoad step) {
    return shard
        .group()
        .readLocal(Query.newBuilder().setReplicaLoad(step).build())
        .thenApply(LoadTransport::statusIn);
  }

  private static ReplicaStatus statusIn(Outcome<Reply> outcome) {
    if (outcome instanceof Outcome.Committed<Reply> committed) {
      return committed.reply().getReplicaStatus();
    }
    throw new NoAnswer("has a replica that does not answer: " + outcome);
  }
}
