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
 * @param commitIndex everything up to here is committed
 * @param lastIndex the last entry of this replica's log
 * @param snapshotIndex what this replica's latest snapshot covers; 0 if there is none
 * @param members as this replica knows them, and how far a change of them has come
 * @param fed how much of the state, in per cent, new members have got from this replica, if it
 *     leads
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
  /** Makes the status of a replica that has its state. */
  public GroupStatus(
      GroupId group,
      NodeId node,
      RoleKind role,
      long term,
      Optional<NodeId> leader,
      long commitIndex,
      long lastIndex,
      long snapshotIndex,
      Members members,
      Map<NodeId, Integer> fed) {
    this(
        group,
        node,
        role,
        term,
        leader,
        commitIndex,
        lastIndex,
        snapshotIndex,
        members,
        fed,
        false);
  }

  /** Creates the status of a group whose members are not being changed. */
  public GroupStatus(
      GroupId group,
      NodeId node,
      RoleKind role,
      long term,
      Optional<NodeId> leader,
      long commitIndex,
      long lastIndex,
      long snapshotIndex,
      List<NodeId> voters) {
    this(
        group,
        node,
        role,
        term,
        leader,
        commitIndex,
        lastIndex,
        snapshotIndex,
        Members.of(voters),
        Map.of());
  }

  /** Returns who counts now. */
  public List<NodeId> voters() {
    return members.voters();
  }
}
