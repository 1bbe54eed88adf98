package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** G1: the votes and the commits of one group rest on what the disks have made durable. */
final class DurableQuorums {
  private final GroupId group;
  private final Memberships members;
  private final Findings findings;
  private final Map<LogEvent.VoteCast, Set<NodeId>> votes = new HashMap<>();

  /** The disks that have each frame that is not committed yet, by the frame's end. */
  private final Map<LogPosition, Set<NodeId>> frames = new HashMap<>();

  private long committedIndex;

  DurableQuorums(GroupId group, Memberships members, Findings findings) {
    this.group = group;
    this.members = members;
    this.findings = findings;
  }

  void durable(NodeId node, LogEvent event) {
    switch (event) {
      case LogEvent.VoteCast vote -> votes.computeIfAbsent(vote, _ -> new HashSet<>()).add(node);
      case LogEvent.FrameAppended it when it.frame().lastIndex() > committedIndex ->
          frames.computeIfAbsent(it.frame().last(), _ -> new HashSet<>()).add(node);
      default -> {}
    }
  }

  void voteSent(NodeId voter, long term, NodeId candidate) {
    findings.require(
        votes.getOrDefault(new LogEvent.VoteCast(term, candidate), Set.of()).contains(voter),
        "G1",
        "%s sends its vote for %s in term %d of %s, which its disk does not have",
        voter,
        candidate,
        term,
        group);
  }

  /** A leader is the first to commit the entries up to a position. */
  void committed(NodeId leader, LogPosition last) {
    Set<NodeId> disks = frames.getOrDefault(last, Set.of());
    findings.require(
        members.isQuorum(disks),
        "G1",
        "%s commits %s of %s, which is only on the disks of %s",
        leader,
        last,
        group,
        disks);
    committedIndex = last.index();
    frames.keySet().removeIf(it -> it.index() <= committedIndex);
  }
}
