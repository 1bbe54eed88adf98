package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The leases of one group's leaders. Each rests on the support of a quorum (G2), and whatever runs
 * only on the leader runs under one (G4).
 */
final class ReadLeases {
  private record Leader(NodeId node, long term) {}

  private record Follower(NodeId node, long support) {}

  private record Lease(long term, long untilNanos) {}

  private final GroupId group;
  private final Memberships members;
  private final Beats beats;
  private final Clocks clocks;
  private final Findings findings;
  private final Map<Leader, Set<Follower>> followers = new HashMap<>();
  private final Map<NodeId, Lease> held = new HashMap<>();

  ReadLeases(GroupId group, Memberships members, Beats beats, Clocks clocks, Findings findings) {
    this.group = group;
    this.members = members;
    this.beats = beats;
    this.clocks = clocks;
    this.findings = findings;
  }

  /** A leader hears that a node follows it under the support of this number. */
  void followed(NodeId leader, long term, NodeId follower, long support) {
    followers
        .computeIfAbsent(new Leader(leader, term), any -> new HashSet<>())
        .add(new Follower(follower, support));
  }

  void granted(NodeId leader, long term, long untilNanos) {
    Lease lease = new Lease(term, untilNanos);
    if (untilNanos <= clocks.nanosAt(leader) || lease.equals(held.get(leader))) {
      return;
    }
    Set<NodeId> supporters = new TreeSet<>(Set.of(leader));
    for (Follower it : followers.getOrDefault(new Leader(leader, term), Set.of())) {
      if (beats.reliableUntil(it.node(), leader, it.support()) >= untilNanos) {
        supporters.add(it.node());
      }
    }
    findings.require(
        members.isQuorum(supporters),
        "G2",
        "%s takes a lease of %d ms in term %d of %s, but only %s support it for so long",
        leader,
        (untilNanos - clocks.nanosAt(leader)) / 1_000_000,
        term,
        group,
        supporters);
    held.merge(
        leader,
        lease,
        (old, now) -> old.term() == term && old.untilNanos() > untilNanos ? old : now);
  }

  /** The node hands its leadership over, or has crashed. */
  void givenUp(NodeId node) {
    held.remove(node);
  }

  /** Returns the end of a node's last lease, by its own clock. */
  long untilNanos(NodeId node) {
    Lease lease = held.get(node);
    return lease == null ? Long.MIN_VALUE : lease.untilNanos();
  }

  void requireHeld(NodeId node, long term, Object what) {
    Lease lease = held.get(node);
    findings.require(
        lease != null && lease.term() == term && clocks.nanosAt(node) < lease.untilNanos(),
        "G4",
        "%s runs on %s in term %d of %s without a lease: the clock shows %d, and the node has %s",
        what,
        node,
        term,
        group,
        clocks.nanosAt(node),
        lease);
  }
}
