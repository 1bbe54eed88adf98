package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RaftReplica;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Sends the protocol's messages to the other replicas. Belongs to the replica actor. */
final class PeerSender {
  private final GroupId group;
  private final RaftReplica raft;
  private final Gateway gateway;
  private final Map<NodeId, Integer> percentages = new HashMap<>();

  PeerSender(GroupId group, RaftReplica raft, Gateway gateway) {
    this.group = group;
    this.raft = raft;
    this.gateway = gateway;
  }

  void send(NodeId to, RaftMessage message) {
    gateway.tell(new GatewayCommand.Send(to, new RaftItem(group, raft.header(), message)));
  }

  /**
   * Asks the other voters' nodes for their support, together with the other leaders of this node.
   *
   * @param onAnswers is called on another thread, when half of them have answered
   * @return false if this leader has no lease, or no other voter. Then nobody is asked
   */
  boolean askSupport(NodeId self, long nowNanos, Consumer<Map<NodeId, Long>> onAnswers) {
    List<NodeId> others = new ArrayList<>(raft.members().voters());
    boolean isAsked =
        others.remove(self) && !others.isEmpty() && nowNanos < raft.leaseUntilNanos(nowNanos);
    if (isAsked) {
      gateway.tell(new GatewayCommand.AskSupport(others, (others.size() + 1) / 2, onAnswers));
    }
    return isAsked;
  }

  /** Returns the item that carries a chunk, which counts as sent. */
  RaftItem itemOf(NodeId to, RaftMessage.InstallSnapshot chunk) {
    long end = chunk.offset() + chunk.chunk().size();
    percentages.put(to, (int) (100 * end / Math.max(1, chunk.file().lengthBytes())));
    return new RaftItem(group, raft.header(), chunk);
  }

  /** Returns how much of a snapshot was sent to each learner that gets one, in percent. */
  Map<NodeId, Integer> snapshotPercentages() {
    percentages.keySet().retainAll(raft.members().learners());
    return Map.copyOf(percentages);
  }
}
