package io.troupe.actors.internal.node;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.List;

/**
 * The checked settings with which this node starts or calls one group.
 *
 * @param voters the first members of the group, or the members to ask for it; sorted
 */
record GroupSettings(List<NodeId> voters, ReplicaSettings replica) {
  /** Checks that this node may call the group without a replica. */
  void requireNoVoter(GroupId group, NodeId self) {
    if (voters.contains(self)) {
      throw new TroupeConfigurationException(
          ("troupe.groups.%s.voters = %s names this node (troupe.node-id = %s): start the group"
                  + " here instead of calling it")
              .formatted(group, voters, self));
    }
  }
}
