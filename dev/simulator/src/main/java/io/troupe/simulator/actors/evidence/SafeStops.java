package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * G12: when {@code canStop} says yes, each group of the node has a quorum without it, and without
 * all other nodes that may stop. That holds whether or not the nodes are then stopped at once.
 */
public final class SafeStops {
  private record Log(GroupId group, NodeId node, long name) {}

  private final WatchedGroups watched;
  private final List<GroupId> groups;
  private final Findings findings;
  private final Set<Log> lost = new HashSet<>();
  private final Set<NodeId> mayStop = new HashSet<>();

  public SafeStops(WatchedGroups watched, List<GroupId> groups, Findings findings) {
    this.watched = watched;
    this.groups = groups;
    this.findings = findings;
  }

  /** The node has lost its disk. It counts again where a group takes it in with another log. */
  public void wiped(NodeId node) {
    for (GroupId group : groups) {
      watched
          .members(group)
          .filter(it -> it.logOf(node) != 0)
          .ifPresent(it -> lost.add(new Log(group, node, it.logOf(node))));
    }
  }

  /**
   * A node is told that it may stop.
   *
   * @param connected the nodes that run, and are not cut off
   */
  public void granted(NodeId node, List<NodeId> connected) {
    mayStop.add(node);
    for (GroupId group : groups) {
      watched
          .members(group)
          .filter(it -> it.quorums().contains(node))
          .ifPresent(it -> requireQuorum(node, group, it, connected));
    }
  }

  private void requireQuorum(NodeId node, GroupId group, Members members, List<NodeId> connected) {
    List<NodeId> left =
        connected.stream()
            .filter(it -> !mayStop.contains(it))
            .filter(it -> !lost.contains(new Log(group, it, members.logOf(it))))
            .toList();
    findings.require(
        members.quorums().isPhase2Quorum(left),
        "G12",
        "%s is told that it may stop, which leaves %s to %s, whose members are %s",
        node,
        left,
        group,
        members);
  }

  /** All nodes that were stopped run again. */
  public void allReturned() {
    mayStop.clear();
  }
}
