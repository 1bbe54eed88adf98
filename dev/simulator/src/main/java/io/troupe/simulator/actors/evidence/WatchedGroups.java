package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.support.Beat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * All Raft groups of a cluster, seen from their replicas' steps, the wire and the disks. The nodes
 * must have the default timing of support, and no group may lose what it has committed.
 */
public final class WatchedGroups {
  private final Clocks clocks;
  private final Findings findings;
  private final BiConsumer<GroupId, Frame> onCommit;
  private final Beats beats;
  private final Map<GroupId, WatchedGroup> groups = new HashMap<>();

  /**
   * @param onCommit gets each frame once, when the first replica commits it
   */
  public WatchedGroups(Clocks clocks, Findings findings, BiConsumer<GroupId, Frame> onCommit) {
    this.clocks = clocks;
    this.findings = findings;
    this.onCommit = onCommit;
    this.beats = new Beats(clocks);
  }

  private WatchedGroup of(GroupId group) {
    return groups.computeIfAbsent(
        group,
        any -> new WatchedGroup(group, beats, clocks, findings, it -> onCommit.accept(group, it)));
  }

  public void stepped(GroupId group, NodeId node, RaftInput input, List<Output> outputs) {
    of(group).stepped(node, input, outputs);
  }

  /** Returns what to run whenever this beat arrives. */
  public Runnable sent(NodeId from, NodeId to, Beat beat) {
    return beats.sent(from, to, beat);
  }

  public void durable(GroupId group, NodeId node, LogEvent event) {
    of(group).disks.durable(node, event);
  }

  public void crashed(NodeId node) {
    groups.values().forEach(it -> it.leases.givenUp(node));
  }

  /** G4: something runs that may run only on the one leader of a group. */
  public void requireLease(GroupId group, NodeId node, long term, Object what) {
    of(group).leases.requireHeld(node, term, what);
  }

  /** G11: a node deletes its replica only once the group is certain to do without its vote. */
  public void logDeleted(GroupId group, NodeId node) {
    Optional<Members> members = members(group);
    findings.require(
        members.filter(it -> it.voters().contains(node) && !it.isDestroyed()).isEmpty(),
        "G11",
        "%s deletes its log of %s, whose committed members are %s",
        node,
        group,
        members);
  }

  /** Returns the committed members of a group; empty if the group has not begun. */
  public Optional<Members> members(GroupId group) {
    return of(group).members.latest();
  }

  /** Returns all members that a group has committed, oldest first. */
  List<Members> historyOfMembers(GroupId group) {
    return of(group).members.history();
  }
}
