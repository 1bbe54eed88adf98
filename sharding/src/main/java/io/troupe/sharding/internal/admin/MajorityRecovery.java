package io.troupe.sharding.internal.admin;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.cluster.health.SurvivorLists;
import io.troupe.sharding.internal.cluster.health.SurvivorLogs;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers this node's replicas of all groups that have no majority among the survivors. The ring
 * group comes first, so that all survivors go by the same placement for the shards.
 */
record MajorityRecovery(
    StoreNode store, List<Shard> shards, Attempts attempts, List<NodeId> survivors) {
  private static final Logger LOG = LoggerFactory.getLogger(MajorityRecovery.class);

  CompletionStage<AdminResult<List<GroupId>>> run(Predicate<NodeId> isReachable) {
    Placement known = store.ring().placement().orElseThrow();
    Optional<String> objection = objection(known, isReachable);
    if (objection.isPresent()) {
      return StepResults.refused(objection.get());
    }
    SurvivorLists lists = store.health().survivorLists();
    return lists.ifAgreed(known, survivors, logs -> recoverAll(known, logs));
  }

  private CompletionStage<AdminResult<List<GroupId>>> recoverAll(
      Placement known, SurvivorLogs logs) {
    Optional<NodeId> first = firstOf(logs.ringHolders());
    if (first.isEmpty()) {
      return StepResults.refused(
          "all nodes of the group ring, %s, are lost: bring one back, or restore a backup"
              .formatted(known.ringVoters()));
    }
    RingClient ring = store.ring().client();
    GroupRecovery ofRing =
        new GroupRecovery(
            ring.replica(),
            survivors,
            known.ringVoters(),
            List.of(),
            first.get(),
            logs,
            ring::read);
    CompletionStage<AdminResult<Boolean>> ringStep = attempts.repeat(ofRing::attempt);
    Map<GroupId, CompletionStage<AdminResult<Boolean>>> steps = new LinkedHashMap<>();
    steps.put(ring.replica().group().id(), ringStep);
    return ringStep.thenCompose(result ->
        result instanceof AdminResult.Done<Boolean> done
            ? StepResults.andThen(
                    attempts.repeat(ring::read), now -> recoverShards(now, logs, steps))
                .thenApply(all -> done.value() ? StepResults.afterChange(all) : all)
            : StepResults.ofAll(steps));
  }

  /** A node that runs and is left out by mistake would go on with the old group. */
  private Optional<String> objection(Placement placement, Predicate<NodeId> isReachable) {
    List<NodeId> away = survivors.stream().filter(isReachable.negate()).toList();
    List<NodeId> unnamed =
        Stream.concat(placement.nodes().stream(), placement.ringVoters().stream())
            .filter(node -> isReachable.test(node) && !survivors.contains(node))
            .distinct()
            .toList();
    if (!survivors.contains(store.run().self())) {
      return Optional.of(
          "node %s is not one of the survivors %s: ask each of those"
              .formatted(store.run().self(), survivors));
    } else if (!away.isEmpty()) {
      return Optional.of(
          ("the survivors %s are away: start them, or fix the network. Leave out only a node"
                  + " that does not run")
              .formatted(away));
    } else if (!unnamed.isEmpty()) {
      return Optional.of(
          "the nodes %s run: name them as survivors, or stop them if their disks were lost"
              .formatted(unnamed));
    }
    return Optional.empty();
  }

  private CompletionStage<AdminResult<List<GroupId>>> recoverShards(
      Placement placement,
      SurvivorLogs logs,
      Map<GroupId, CompletionStage<AdminResult<Boolean>>> steps) {
    List<Integer> lost = new ArrayList<>();
    for (Shard shard : shards) {
      List<NodeId> holders = placement.nodesOf(shard.number());
      Optional<NodeId> first = firstOf(holders);
      if (first.isEmpty()) {
        lost.add(shard.number());
        continue;
      }
      GroupId id = shard.group().id();
      GroupRecovery recovery =
          new GroupRecovery(
              store.shards().replicas().get(shard.number()),
              survivors,
              holders,
              placement.moves().getOrDefault(shard.number(), List.of()),
              first.get(),
              logs,
              () -> read(shard));
      steps.put(id, attempts.repeat(recovery::attempt, recovery::isInVain));
    }
    if (!lost.isEmpty()) {
      LOG.error(
          "The shards {} cannot be recovered, as all their nodes are lost: bring one back, or"
              + " restore a backup",
          lost);
    }
    return StepResults.ofAll(steps);
  }

  private Optional<NodeId> firstOf(List<NodeId> holders) {
    return survivors.stream().filter(holders::contains).findFirst();
  }

  private static CompletionStage<?> read(Shard shard) {
    Query any = Query.newBuilder().setNewest(ReadNewest.getDefaultInstance()).build();
    return shard
        .group()
        .read(any)
        .thenAccept(outcome -> {
          if (!(outcome instanceof Outcome.Committed)) {
            throw new MembersChangeException.Refused(
                "group " + shard.group().id() + " does not answer");
          }
        });
  }
}
