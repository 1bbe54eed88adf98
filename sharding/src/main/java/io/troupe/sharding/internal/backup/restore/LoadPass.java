package io.troupe.sharding.internal.backup.restore;

import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * One pass over a backup, which gives each replica the records that it lacks, beside the log of its
 * shard.
 *
 * <p>A replica that fails or falls behind gets no more records in this pass. If a majority ends the
 * pass, the other replicas take a copy. If none does, another pass can go on from what the replicas
 * have. Blocks. For one thread.
 */
final class LoadPass {
  private static final Logger LOG = LoggerFactory.getLogger(LoadPass.class);

  /** Too few replicas of a shard have stayed in the pass. */
  static final class MajorityLost extends RuntimeException {
    private static final long serialVersionUID = 1;

    private MajorityLost(String message) {
      super(message, null, false, false);
    }
  }

  private final Destination destination;
  private final ByteString content;
  private final List<LoadStatus> closed;
  private final List<ShardReplicas> shards = new ArrayList<>();

  /**
   * @param content see {@link Load#getBackup}
   * @param closed the statuses of all shards, which have begun
   */
  LoadPass(Destination destination, ByteString content, List<LoadStatus> closed) {
    this.destination = destination;
    this.content = content;
    this.closed = closed;
    closed.forEach(status -> shards.add(new ShardReplicas(shards.size())));
  }

  /** Returns what was given to the shards. Their logs have adopted it. */
  Batches run(ChainReader records, Consumer<Progress> progress)
      throws IOException, InterruptedException {
    Blocking.await(destination.replicas().awaitReplicas());
    Batches batches =
        new Batches(
            destination,
            (shard, batch) -> shards.get(shard).send(batch),
            forAll(ShardReplicas::begin));
    records.readInto(batches, records.hasBlocksFor(destination.shards()));
    batches.finish();
    progress.accept(new Progress("waiting for the disks", 0, 0));
    forAll(replicas -> replicas.confirm(batches.accepted(replicas.shard)));
    forAll(replicas -> replicas.adopt(batches.accepted(replicas.shard)));
    return batches;
  }

  /**
   * Returns the nodes that have left the pass and still hold that shard, each with one of its
   * reasons.
   */
  List<String> leftOut() {
    Map<NodeId, String> all = new TreeMap<>();
    for (ShardReplicas replicas : shards) {
      replicas.failures.forEach((node, why) -> {
        if (destination.replicas().memberships(replicas.shard).stream()
            .anyMatch(nodes -> nodes.contains(node))) {
          all.putIfAbsent(node, why);
        }
      });
    }
    return all.entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).toList();
  }

  /**
   * Returns how many records each shard has in all replicas of the pass. One that has adopted its
   * records gets no more.
   */
  private List<Long> forAll(Function<ShardReplicas, CompletionStage<Long>> step) {
    return Blocking.await(
        Stages.all(
            IntStream.range(0, closed.size())
                .mapToObj(shard ->
                    closed.get(shard).getIsBesideLog()
                        ? step.apply(shards.get(shard))
                        : CompletableFuture.completedStage(Long.MAX_VALUE))));
  }

  private CompletionStage<Long> write(int shard, Load.Builder step) {
    return destination
        .load(shard, step.setBackup(content).build())
        .thenApply(LoadStatus::getRecords);
  }

  /** The replicas of one shard. One step is under way at a time; it returns the least count. */
  private final class ShardReplicas {
    private final int shard;

    /** The count of records in each replica that is still in the pass. */
    private final Map<NodeId, Long> counts = new ConcurrentSkipListMap<>();

    private final Map<NodeId, String> failures = new ConcurrentSkipListMap<>();

    private ShardReplicas(int shard) {
      this.shard = shard;
    }

    private CompletionStage<Long> begin() {
      destination.replicas().memberships(shard).stream()
          .flatMap(List::stream)
          .forEach(node -> counts.put(node, 0L));
      return step(ReplicaLoad.newBuilder(), Long.MAX_VALUE, status -> true);
    }

    private CompletionStage<Long> send(Batch batch) {
      long after = batch.getAfter() + batch.getRecordsCount();
      return step(
          ReplicaLoad.newBuilder().setBatch(batch), after, status -> status.getRecords() >= after);
    }

    private CompletionStage<Long> confirm(ReplicaStatus all) {
      return step(
          ReplicaLoad.newBuilder().setConfirm(all),
          Long.MAX_VALUE,
          status -> status.toBuilder().clearPauseMillis().build().equals(all));
    }

    /** The placement may have changed while other shards were confirmed. */
    private CompletionStage<Long> adopt(ReplicaStatus all) {
      requireMajority();
      return write(shard, Load.newBuilder().setAdopt(all));
    }

    /**
     * @param below only replicas with fewer records get the step
     * @param isRight says whether a replica stays in the pass with this answer
     */
    private CompletionStage<Long> step(
        ReplicaLoad.Builder step, long below, Predicate<ReplicaStatus> isRight) {
      ReplicaLoad built = step.setBackup(content).build();
      List<NodeId> nodes =
          counts.keySet().stream().filter(it -> counts.getOrDefault(it, below) < below).toList();
      return Stages.all(nodes.stream().map(node -> step(node, built, isRight)))
          .thenApply(answered -> {
            requireMajority();
            return Collections.min(counts.values());
          });
    }

    private CompletionStage<Boolean> step(
        NodeId node, ReplicaLoad step, Predicate<ReplicaStatus> isRight) {
      return destination
          .replicas()
          .load(node, shard, step)
          .handle((status, failure) -> {
            if (failure != null) {
              leaveOut(node, String.valueOf(Stages.causeOf(failure).getMessage()));
            } else if (isRight.test(status)) {
              counts.put(node, status.getRecords());
            } else {
              leaveOut(node, "lacks records that were sent to it");
            }
            return true;
          });
    }

    private void leaveOut(NodeId node, String why) {
      LOG.info("The restore of shard {} goes on without {}, which {}", shard, node, why);
      counts.remove(node);
      failures.put(node, why);
    }

    private void requireMajority() {
      for (List<NodeId> nodes : destination.replicas().memberships(shard)) {
        List<NodeId> missing = nodes.stream().filter(it -> !counts.containsKey(it)).toList();
        if (2 * missing.size() >= nodes.size()) {
          throw new MajorityLost(
              "too few replicas of shard %d can be loaded: %s"
                  .formatted(
                      shard,
                      missing.stream()
                          .map(it -> it + " " + failures.getOrDefault(it, "has just got the shard"))
                          .collect(Collectors.joining("; "))));
        }
      }
    }
  }
}
