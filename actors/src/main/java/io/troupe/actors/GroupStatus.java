package io.troupe.actors;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RoleKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of a group, as one replica knows it.
 *
 * @param leader the leader of {@code term}, if known here
 * @param commitIndex the highest index that this replica knows to be committed
 * @param lastIndex the index of the last entry of this replica's log
 * @param snapshotIndex the last index in this replica's latest snapshot; 0 if there is none
 * @param members the members as this replica knows them, and the stage of any change
 * @param fed on the leader, how much of the state each new member has received, in per cent
 * @param lacksState whether this replica has lost its state on disk, and waits for the leader's
 */
public record GroupStatus(
    GroupId group,
    NodeId node,
    RoleKind role,
    long term,
    Optional<NodeId> leader,
    long commitIndex,
    long lastIndex,
    long snapshotIndex,
    Members members,
    Map<NodeId, Integer> fed,
    boolean lacksState) {
  /** Returns the current voters. */
  public List<NodeId> voters() {
    return members.voters();
  }
}
