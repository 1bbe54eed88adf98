package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The way to have a shard served again that gives up least. Pure. */
enum Remedy {
  UNCLEAR(
      "it is not clear yet what the shards %s need",
      "wait, and if this lasts, see the logs of their nodes"),
  WAIT(
      "the running nodes can serve the shards %s without a recovery",
      "wait, and if this lasts, see their logs"),
  MEND_LINKS(
      "the shards %s need nodes that run, but that this node does not reach", "fix the network"),
  FIND_NODES(
      "the shards %s need nodes that are away, and may still run",
      "check the network, and start those that have stopped"),
  START_NODES(
      "the shards %s need nodes that are away",
      "start those. Only if their disks are lost for good, run `troupe recover`, which gives up the"
          + " writes that only they had"),
  START_OR_RESTORE(
      "no reachable node has a whole state of the shards %s",
      "bring back the nodes that are away. If their disks are lost for good, keep this store's data"
          + " directories, and restore a backup"),
  RECOVER(
      "the shards %s have lost the disks of a majority",
      "check that the volumes of the empty nodes are mounted. Only if those disks are lost for"
          + " good, run `troupe recover`, which gives up the writes that only they had"),
  MOUNT_OR_RESTORE(
      "all nodes of the shards %s run without the data that they had",
      "mount their volumes, check troupe.data-dir, and restart them. If all those disks are lost"
          + " for good, keep the other nodes' data directories, and restore a backup"),
  RESTORE_WITHOUT_RING(
      "the shards %s cannot be recovered, as all disks of the group ring are lost",
      "bring one back, or keep the nodes' data directories and restore a backup"),
  RESTORE(
      "no node has a whole state of the shards %s that it can read",
      "check the disks. If that does not help, keep the nodes' data directories, and restore a"
          + " backup");

  private final String summary;
  private final String advice;

  Remedy(String summary, String advice) {
    this.summary = summary;
    this.advice = advice;
  }

  /**
   * Returns the remedy for a group that is not served. A replica that is silent may be whole,
   * unless its node has an empty replica of the ring group: such a node has lost its disk, and
   * starts no shard while the ring group has no majority.
   */
  static Remedy of(GroupView group, GroupView ring, Predicate<NodeId> isReachable) {
    Function<NodeId, Condition> condition =
        node ->
            group
                .replica(node)
                .or(() -> ring.replica(node).filter(it -> it.condition() == Condition.EMPTY))
                .map(ReplicaReport::condition)
                .orElse(Condition.COUNTS);
    Predicate<NodeId> mayHaveState = node -> condition.apply(node) == Condition.COUNTS;
    Predicate<NodeId> votes =
        mayHaveState.or(node -> condition.apply(node) == Condition.LACKS_STATE);
    List<NodeId> nodes = group.holdersAndVoters();
    Predicate<NodeId> isAway = isReachable.negate();
    Predicate<NodeId> showsNothing =
        node -> group.replica(node).filter(it -> it.condition() != Condition.EMPTY).isEmpty();
    if (group.holders().stream().allMatch(showsNothing) && nodes.stream().noneMatch(isAway)) {
      return UNCLEAR; // the group has not begun, or its replicas do not run
    } else if (hasMajorities(group, isReachable.and(votes))
        && nodes.stream().anyMatch(isReachable.and(mayHaveState))
        && !isOnlyStale(group, isReachable)) {
      return WAIT;
    } else if (nodes.stream().anyMatch(isAway)) {
      boolean isStateLost =
          nodes.stream().anyMatch(node -> condition.apply(node) == Condition.LACKS_STATE)
              && (nodes.stream().noneMatch(isReachable.and(mayHaveState))
                  || isOnlyStale(group, isReachable));
      return isStateLost ? START_OR_RESTORE : START_NODES;
    }
    if (nodes.stream().noneMatch(mayHaveState) || isOnlyStale(group, isReachable)) {
      return RESTORE;
    } else if (nodes.stream().allMatch(votes)) {
      return UNCLEAR; // no disk is known to be lost: the placement does not know the missing voters
    }
    return ring.isEmptyEverywhere() ? RESTORE_WITHOUT_RING : RECOVER;
  }

  /**
   * Returns this remedy, given what is known of the group's nodes that are away. A recovery beside
   * a node that runs would split the group, so silence alone never leads to that advice.
   */
  Remedy given(List<PartitionDetector.Absence> away) {
    if (this != START_NODES && this != START_OR_RESTORE) {
      return this;
    } else if (away.contains(PartitionDetector.Absence.RUNS)) {
      return MEND_LINKS;
    }
    return this == START_NODES && away.contains(PartitionDetector.Absence.UNKNOWN)
        ? FIND_NODES
        : this;
  }

  private static boolean hasMajorities(GroupView group, Predicate<NodeId> counts) {
    return group.majorities().stream().allMatch(voters -> Majority.of(voters, counts));
  }

  /**
   * Returns whether a replica that has lost its state knows of commits that no running node has in
   * a whole state.
   */
  private static boolean isOnlyStale(GroupView group, Predicate<NodeId> isReachable) {
    List<NodeId> nodes = group.holdersAndVoters();
    long newestState =
        nodes.stream()
            .filter(node -> !group.isDamagedOn(node))
            .mapToLong(node ->
                group
                    .replica(node)
                    .map(it -> it.condition() == Condition.COUNTS ? it.storedIndex() : 0)
                    .orElse(0L))
            .max()
            .orElse(0);
    return nodes.stream()
            .filter(isReachable)
            .allMatch(node -> group.replica(node).isPresent() || group.isDamagedOn(node))
        && nodes.stream()
            .flatMap(node -> group.replica(node).stream())
            .anyMatch(
                it -> it.condition() == Condition.LACKS_STATE && it.storedIndex() > newestState);
  }

  Finding of(List<Integer> shards, List<NodeId> nodes) {
    return FindingCode.SHARDS_UNAVAILABLE.of(
        nodes, "shards are not served; " + summary.formatted(shards), advice);
  }
}
