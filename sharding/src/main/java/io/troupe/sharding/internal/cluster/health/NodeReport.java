package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.persistence.DiskSpace;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The facts that a node gives about itself.
 *
 * @param run the random id of this run of the node
 * @param isDamaged whether the shards' database is damaged, is being refilled, or its disk fails
 * @param wholeShards if the database is damaged: the shards that the damage does not touch
 * @param unreachable the nodes of the store that it does not hear
 * @param entityTypes those that may run on it
 * @param reserved the nodes that were told lately that they may stop, as far as it has heard
 * @param problems those that only this node can see
 * @param survivors the list with which it recovers groups, or has done so lately; mostly none
 * @param lacksRing whether it has no replica of the ring group. A replica that is only missing from
 *     the report may be starting, or stopped for a moment
 * @param leaderQuota see {@link LeaderQuota}; mostly empty
 * @param replicas those that run, also of the application's groups
 */
public record NodeReport(
    NodeId node,
    long run,
    Phase phase,
    boolean isDamaged,
    List<Integer> wholeShards,
    Disk disk,
    List<NodeId> unreachable,
    List<String> entityTypes,
    List<Stop> reserved,
    List<Finding> problems,
    List<NodeId> survivors,
    boolean lacksRing,
    OptionalInt leaderQuota,
    SortedMap<GroupId, ReplicaReport> replicas) {
  NodeReport with(SortedMap<GroupId, ReplicaReport> others) {
    return new NodeReport(
        node,
        run,
        phase,
        isDamaged,
        wholeShards,
        disk,
        unreachable,
        entityTypes,
        reserved,
        problems,
        survivors,
        lacksRing,
        leaderQuota,
        others);
  }

  /** Returns whether the node knows of nothing that is wrong with its state of a shard. */
  boolean isWhole(int shard) {
    return !isDamaged || wholeShards.contains(shard);
  }

  boolean hasSameReplicas(NodeReport other) {
    return isDamaged == other.isDamaged
        && wholeShards.equals(other.wholeShards)
        && replicas.equals(other.replicas);
  }

  boolean hasSameProblems(NodeReport other) {
    return disk.isShort() == other.disk.isShort()
        && problems.equals(other.problems)
        && unreachable.equals(other.unreachable);
  }

  /** A report from before the replica was a voter cannot say whether it has read its snapshot. */
  boolean isUnfitToLead(int shard) {
    ReplicaReport replica = replicas.get(Survey.shard(shard));
    return phase.isShuttingDown()
        || replica == null
        || replica.condition() != ReplicaReport.Condition.COUNTS
        || !replicas.values().stream().allMatch(ReplicaReport::keepsUp);
  }

  public enum Phase {
    /** It has not been ready in this run. */
    STARTING,
    READY,
    NOT_READY,
    /** Its shutdown has begun, and it may end at any moment. */
    STOPPING,
    /** Its shutdown has begun, and waits until no group needs the node. */
    LEAVING;

    public boolean isShuttingDown() {
      return this == STOPPING || this == LEAVING;
    }
  }

  /** The file system of the data directory; both sizes are 0 if they are not known. */
  public record Disk(long freeBytes, long totalBytes) {
    boolean isFull() {
      return freeBytes < new DiskSpace(freeBytes, totalBytes).floorBytes();
    }

    boolean isShort() {
      return freeBytes < new DiskSpace(freeBytes, totalBytes).lowBytes();
    }
  }

  /**
   * A node that may be about to stop.
   *
   * @param run the run that is meant; 0 for whichever
   */
  public record Stop(NodeId node, long run) {
    boolean concerns(NodeReport report) {
      return node.equals(report.node()) && (run == 0 || run == report.run());
    }
  }

  /** Returns the groups in which the node's replica counts, as far as its own log says. */
  Set<GroupId> countingGroups() {
    return replicas.entrySet().stream()
        .filter(each -> each.getValue().condition() == ReplicaReport.Condition.COUNTS)
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }
}
