package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Says whether an acceptor is a member, and with which log. A member is a node <em>with its
 * log</em>: on another disk it has forgotten what it promised (P5).
 *
 * @param log the number of its log; a node that begins anew takes a larger one
 * @param members the log of each member, as far as the acceptor knows; none if it is not one itself
 */
public record AcceptorMembership(long log, SortedMap<NodeId, Long> members) {
  public AcceptorMembership {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** Returns the standing of an acceptor that is no member, or not yet. */
  public static AcceptorMembership outside(long log) {
    return new AcceptorMembership(log, Collections.emptySortedMap());
  }

  public boolean isMember() {
    return !members.isEmpty();
  }

  /** Returns whether the acceptor had lost its memory, and took over that of others. */
  public boolean hasTakenOver() {
    return isMember() && log % 2 == 1;
  }

  /** Returns the number of the log that {@code node} is a member with; 0 if it is unknown. */
  long logOf(NodeId node) {
    return members.getOrDefault(node, 0L);
  }

  /** Returns this standing with the newer of both logs for each member. */
  AcceptorMembership knowing(Map<NodeId, Long> others) {
    SortedMap<NodeId, Long> all = new TreeMap<>(members);
    others.forEach((node, theirs) -> all.merge(node, theirs, Math::max));
    return new AcceptorMembership(log, all);
  }

  @Override
  public String toString() {
    return "log " + log + (isMember() ? " of members " + members : ", no member");
  }
}
