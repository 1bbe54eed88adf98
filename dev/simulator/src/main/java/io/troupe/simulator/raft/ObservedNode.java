package io.troupe.simulator.raft;

import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RoleKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds what an observer knows of one node. Fields named durable are what its disk holds; the
 * others are what it decided in its present life. Written by {@link Invariants} only.
 */
final class ObservedNode {
  final NodeId id;

  /** The log as the node decided it should be, including what is not synced yet. */
  ObservedLog log = new ObservedLog();

  ObservedLog durableLog = new ObservedLog();
  long durableTerm;

  /** The incarnation in which it began its log. */
  long logName;

  final Map<Long, NodeId> durableVotes = new HashMap<>();
  final Set<LogPosition> durableSnapshots = new HashSet<>();

  /** The votes that left the node in any of its lives. */
  final Map<Long, NodeId> votesSent = new HashMap<>();

  /** The largest term in any message that left the node in any of its lives. */
  long largestTermSent;

  /** The largest index it acknowledged in any of its lives, and no later leader replaced. */
  LogPosition largestAccepted = LogPosition.ORIGIN;

  long acceptedInTerm;

  /**
   * The members that it goes by when the next step begins; in a step, commits come before changes.
   */
  @Nullable Members members;

  RoleKind role = RoleKind.FOLLOWER;
  long term;
  long commit;
  LogPosition applied = LogPosition.ORIGIN;
  long appliedChain;

  /** True if the step under way removed entries. */
  boolean truncating;

  /** True if the step under way answers a replica that has lost its state. */
  boolean isAskedForState;

  /** The index of the last snapshot that a fault took away from under its log; 0 if none. */
  long stateLostAt;

  ObservedNode(NodeId id) {
    this.id = id;
  }

  @Override
  public String toString() {
    return id
        + " ("
        + role
        + ", term "
        + term
        + ", log "
        + log.start()
        + ".."
        + log.last()
        + ", durable "
        + durableLog.last()
        + " in term "
        + durableTerm
        + ", commit "
        + commit
        + ", applied "
        + applied
        + ", members "
        + (members == null ? "unknown" : members)
        + ")";
  }
}
