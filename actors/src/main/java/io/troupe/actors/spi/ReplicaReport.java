package io.troupe.actors.spi;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The facts by which other nodes judge whether a group can rely on one replica.
 *
 * @param leader the leader of {@code term}, if the replica knows it
 * @param storedIndex the highest index that it knows to be committed, and has on its disk
 * @param keepsUp whether its state machine has its state, and little left to apply
 * @param majorities the sets of voters of which each decision needs a majority: one, or more while
 *     the members change
 * @param next the voters after the change that is under way, or the present ones
 */
public record ReplicaReport(
    Condition condition,
    long term,
    Optional<NodeId> leader,
    long storedIndex,
    boolean keepsUp,
    List<List<NodeId>> majorities,
    List<NodeId> next) {
  /** Whether a replica counts in majorities, as far as its own log says. */
  public enum Condition {
    COUNTS,
    /** It has no entries: it is new, or its disk was lost. */
    EMPTY,
    /** The group knows this voter by another log, which was lost. */
    LOST_LOG,
    /** Its state is damaged or incomplete, and it takes no entries until it has the leader's. */
    LACKS_STATE,
    /** It is a learner, or no member. */
    NO_VOTER,
    /** Its node was started on a stale disk, so the log counts as lost. */
    OLD_COPY
  }

  public ReplicaReport {
    majorities = majorities.stream().map(List::copyOf).toList();
    next = List.copyOf(next);
  }
}
