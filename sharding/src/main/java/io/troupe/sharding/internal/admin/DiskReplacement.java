package io.troupe.sharding.internal.admin;

import io.troupe.actors.Group;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Has the ring group and all shards of a node take it in again with an empty disk. */
record DiskReplacement(RingClient ring, List<Shard> shards, Attempts attempts, NodeId node) {
  /**
   * The leader of a group refuses with these words if the node is that leader, and so has its log,
   * or is no voter, and so gets the state anyway. All releases send them, and no code.
   */
  private static final String NOTHING_TO_RENEW = "only another voter can be renewed";

  /** The node counts in this group, and is needed: it got the group after it had lost its disk. */
  private static final String HAS_ITS_LOG = "has its log, and the group has no majority without it";

  CompletionStage<AdminResult<List<GroupId>>> run(
      Predicate<NodeId> isReachable, Predicate<GroupId> isWanted) {
    return StepResults.andThen(
        Attempts.once(ring::read),
        placement -> {
          Map<GroupId, CompletionStage<AdminResult<Boolean>>> steps = new LinkedHashMap<>();
          List<Group<?, ?, ?>> groups = groupsOfNode(placement);
          if (groups.isEmpty()) {
            return StepResults.refused(
                "there is no node %s that holds a replica, only %s"
                    .formatted(node, placement.nodes()));
          } else if (!isReachable.test(node)) {
            return StepResults.refused(
                ("node %s is away: check whether it runs, and the network. If its disk is lost,"
                        + " start it with an empty troupe.data-dir, or drain it")
                    .formatted(node));
          }
          groups.stream()
              .filter(group -> isWanted.test(group.id()))
              .forEach(group -> steps.put(group.id(), attempts.repeat(() -> renew(group))));
          return StepResults.ofAll(steps);
        });
  }

  private List<Group<?, ?, ?>> groupsOfNode(Placement placement) {
    List<Group<?, ?, ?>> groups = new ArrayList<>();
    if (placement.ringVoters().contains(node)) {
      groups.add(ring.replica().group());
    }
    shards.stream()
        .filter(shard -> placement.needs(node, shard.number()))
        .forEach(shard -> groups.add(shard.group()));
    return groups;
  }

  private CompletionStage<Boolean> renew(Group<?, ?, ?> group) {
    return group
        .renewMember(node)
        .thenApply(members -> true)
        .exceptionallyCompose(
            failure ->
                Stream.of(NOTHING_TO_RENEW, HAS_ITS_LOG)
                        .anyMatch(String.valueOf(failure.getMessage())::contains)
                    ? CompletableFuture.completedStage(true)
                    : CompletableFuture.failedStage(failure));
  }
}
