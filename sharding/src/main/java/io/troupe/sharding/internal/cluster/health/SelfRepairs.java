package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.base.FindingCode.DISK_FAILS;
import static io.troupe.sharding.internal.base.FindingCode.DISK_NOT_REPLACED;
import static io.troupe.sharding.internal.base.FindingCode.LAST_COPY_DAMAGED;
import static io.troupe.sharding.internal.base.FindingCode.STATE_DAMAGED;

import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;

/** Finds the troubles that the store ends by itself, without an operator. Pure. */
public record SelfRepairs(HealthCheck health) {
  /** The repairs that are switched on. A node takes its own settings for those of all nodes. */
  public record Enabled(boolean lostDisks, boolean damagedStates) {
    static final Enabled NONE = new Enabled(false, false);
  }

  /** Returns whether a trouble of a node in a group of the store is being repaired, or will be. */
  public boolean covers(GroupView group, NodeId node, Trouble trouble) {
    return group.leader().isPresent()
        && switch (trouble) {
          case EMPTY, NEW, LOST_LOG -> willFill(node);
          case LEARNING -> isLearner(group, node);
          case BECOMING_VOTER -> true;
          case LACKS_STATE -> !says(node, DISK_FAILS);
          case DAMAGED, STOPPED -> repairsItsState(node); // replicas pause during that repair
          case AWAY, STOPPING, RESERVED, FULL, SILENT, OLD_COPY, BEHIND, CUT_OFF, STARTING -> false;
        };
  }

  /** The leader of the ring group fills a lost disk, or says why it does not. */
  private boolean willFill(NodeId node) {
    return health.repairs().lostDisks()
        && health.now().group(Survey.RING).orElseThrow().leader().isPresent()
        && health.now().reports().stream()
            .flatMap(report -> report.problems().stream())
            .noneMatch(it -> DISK_NOT_REPLACED.isOf(it) && it.nodes().contains(node));
  }

  /** A replica from before a recovery takes itself for a voter, and is never filled. */
  private static boolean isLearner(GroupView group, NodeId node) {
    return group.replica(node).filter(it -> it.condition() != Condition.COUNTS).isPresent();
  }

  private boolean repairsItsState(NodeId node) {
    return health.repairs().damagedStates()
        && (says(node, STATE_DAMAGED) || health.now().placement().refilled().contains(node))
        && !says(node, LAST_COPY_DAMAGED)
        && !says(node, DISK_FAILS);
  }

  private boolean says(NodeId node, FindingCode code) {
    return health.now().report(node).stream()
        .flatMap(report -> report.problems().stream())
        .anyMatch(code::isOf);
  }
}
