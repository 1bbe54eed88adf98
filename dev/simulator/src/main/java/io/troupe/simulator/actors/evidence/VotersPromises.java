package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage.VoteReply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * G3: a vote in one group says for how long an earlier leader may still rely on the voter, and the
 * new leader commits nothing before a quorum of its voters is free.
 */
final class VotersPromises {
  private record Promise(NodeId leader, long support) {}

  private record Candidate(NodeId node, long term) {}

  private final GroupId group;
  private final Memberships members;
  private final Beats beats;
  private final ReadLeases leases;
  private final Clocks clocks;
  private final Findings findings;
  private final Map<NodeId, Set<Promise>> promises = new HashMap<>();

  /** When each voter is free, by the candidate's clock. */
  private final Map<Candidate, Map<NodeId, Long>> freeNanos = new HashMap<>();

  VotersPromises(
      GroupId group,
      Memberships members,
      Beats beats,
      ReadLeases leases,
      Clocks clocks,
      Findings findings) {
    this.group = group;
    this.members = members;
    this.beats = beats;
    this.leases = leases;
    this.clocks = clocks;
    this.findings = findings;
  }

  /** A node tells a leader that it follows under the support of this number. */
  void promised(NodeId follower, NodeId leader, long support) {
    promises.computeIfAbsent(follower, any -> new HashSet<>()).add(new Promise(leader, support));
  }

  /** A node hears that its leader hands over, and so relies on nobody. */
  void released(NodeId follower) {
    promises.remove(follower);
  }

  /** Returns until when any leader may rely on a node, the node itself included. */
  private long boundUntil(NodeId node) {
    return promises.getOrDefault(node, Set.of()).stream()
        .mapToLong(it -> beats.keptUntil(node, it.leader(), it.support()))
        .reduce(leases.untilNanos(node), Math::max);
  }

  void voteSent(NodeId voter, VoteReply vote) {
    long now = clocks.nanosAt(voter);
    long boundNanos = Math.max(now, boundUntil(voter)) - now;
    findings.require(
        vote.promisedNanos() >= boundNanos,
        "G3",
        "%s votes in term %d of %s and names a promise of %d µs, but is relied on for %d µs",
        voter,
        vote.term(),
        group,
        vote.promisedNanos() / 1_000,
        boundNanos / 1_000);
  }

  void stood(NodeId candidate, long term) {
    votersOf(candidate, term).put(candidate, boundUntil(candidate));
  }

  void voteReceived(NodeId candidate, NodeId voter, VoteReply vote) {
    votersOf(candidate, vote.term())
        .merge(voter, clocks.nanosAt(candidate) + vote.promisedNanos(), Math::min);
  }

  private Map<NodeId, Long> votersOf(NodeId candidate, long term) {
    return freeNanos.computeIfAbsent(new Candidate(candidate, term), any -> new HashMap<>());
  }

  /** A leader commits for the first time in its term. */
  void firstCommit(NodeId leader, long term) {
    long now = clocks.nanosAt(leader);
    List<NodeId> free =
        votersOf(leader, term).entrySet().stream()
            .filter(it -> it.getValue() <= now)
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    findings.require(
        members.isQuorum(free),
        "G3",
        "%s commits in term %d of %s, when of its voters only %s are free of earlier leaders",
        leader,
        term,
        group,
        free);
    freeNanos.keySet().removeIf(it -> it.term() <= term);
  }
}
