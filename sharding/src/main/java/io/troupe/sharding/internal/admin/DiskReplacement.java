package io.troupe.sharding.internal.admin;

import io.troupe.actors.Group;
import io.troupe.actors.MembersChangeException;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.cluster.health.Surveyor;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Has the ring group and all shards of a node take it in again with an empty disk. */
final class DiskReplacement {
  /**
   * The leader of a group refuses with these words if the node is that leader, and so has its log,
   * or is no voter, and so gets the state anyway. The refusal has no code.
   */
  private static final String NOTHING_TO_RENEW = "only another voter can be renewed";

  /** The node counts in this group, and is needed: it got the group after it had lost its disk. */
  private static final String HAS_ITS_LOG = "has its log, and the group has no majority without it";

  /** Groups share the node's answer for so long, which is less than the pause between attempts. */
  private static final Duration ANSWER_SHARED = Attempts.PAUSE.dividedBy(2);

  private record Asked(long nanos, CompletionStage<Optional<Set<GroupId>>> countingGroups) {}

  private final RingClient ring;
  private final Surveyor surveyor;
  private final List<Shard> shards;
  private final Attempts attempts;
  private final NodeId node;

  // Guarded by this.
  private @Nullable Asked asked;

  DiskReplacement(StoreNode store, List<Shard> shards, Attempts attempts, NodeId node) {
    this.ring = store.ring().client();
    this.surveyor = store.health().surveyor();
    this.shards = shards;
    this.attempts = attempts;
    this.node = node;
  }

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
              .forEach(group -> steps.put(group.id(), renewOnce(group)));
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

  /**
   * An attempt that has failed may have begun the renewal. A second renewal would take the vote
   * from a node that is filled and ready, so the node is asked before each further attempt.
   */
  private CompletionStage<AdminResult<Boolean>> renewOnce(Group<?, ?, ?> group) {
    AtomicBoolean isRepeat = new AtomicBoolean();
    return attempts.repeat(
        () -> isRepeat.getAndSet(true) ? renewUnlessFilled(group) : renew(group));
  }

  private CompletionStage<Boolean> renewUnlessFilled(Group<?, ?, ?> group) {
    return countingGroups()
        .thenCompose(counting -> {
          if (counting.isEmpty()) {
            throw new MembersChangeException.Refused(
                "node %s does not say what its replicas are: check its log, and the network"
                    .formatted(node));
          }
          return counting.get().contains(group.id())
              ? CompletableFuture.completedStage(true)
              : renew(group);
        });
  }

  private synchronized CompletionStage<Optional<Set<GroupId>>> countingGroups() {
    long nowNanos = attempts.steps().nowNanos();
    if (asked == null || nowNanos - asked.nanos() >= ANSWER_SHARED.toNanos()) {
      asked = new Asked(nowNanos, surveyor.groupsThatCountOn(node));
    }
    return asked.countingGroups();
  }

  private CompletionStage<Boolean> renew(Group<?, ?, ?> group) {
    return group
        .renewMember(node)
        .thenApply(members -> true)
        .exceptionallyCompose(failure ->
            Stream.of(NOTHING_TO_RENEW, HAS_ITS_LOG)
                    .anyMatch(String.valueOf(failure.getMessage())::contains)
                ? CompletableFuture.completedStage(true)
                : CompletableFuture.failedStage(failure));
  }
}
