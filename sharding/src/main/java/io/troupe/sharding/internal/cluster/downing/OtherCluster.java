package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Notices that a quorum of the store is in another Pekko Cluster than this member: it has formed
 * one while this member was paused or cut off. Clusters never merge, so this member must end. Two
 * quorums share a node, so the members of the other cluster stay. Counts rounds. Not thread-safe.
 */
final class OtherCluster {
  private record Reported(long member, long round) {}

  private final int downAfterRounds;
  private final Supplier<Set<NodeId>> notCounting;
  private final Map<NodeId, Reported> reports = new HashMap<>();
  private long round;
  private long lastWithoutEvidence;

  /**
   * @param notCounting gives the nodes with replicas on which their groups cannot rely
   */
  OtherCluster(int downAfterRounds, Supplier<Set<NodeId>> notCounting) {
    this.downAfterRounds = downAfterRounds;
    this.notCounting = notCounting;
  }

  /**
   * @param member the lowest uid in the sender's cluster; 0 if the sender tells none
   */
  void onReport(NodeId from, long member) {
    reports.put(from, new Reported(member, round));
  }

  /**
   * Runs one round, and returns whether this member must end. The evidence must last, as the gossip
   * about a new member of this cluster may be on its way.
   *
   * @param members the uids of all members of this cluster; none if this node has not joined
   */
  boolean hasQuorum(StoreView store, Set<Long> members) {
    round++;
    reports.values().removeIf(report -> round - report.round() > Downing.REPORT_ROUNDS);
    boolean hasEvidence =
        !members.isEmpty()
            && reports.values().stream()
                .map(Reported::member)
                .distinct()
                .filter(member -> member != 0 && !members.contains(member))
                .anyMatch(member -> isQuorumWith(member, store));
    if (!hasEvidence) {
      lastWithoutEvidence = round;
    }
    return round - lastWithoutEvidence > downAfterRounds;
  }

  private boolean isQuorumWith(long member, StoreView store) {
    Set<NodeId> unreliable = notCounting.get();
    return store.isQuorum(
        node -> {
          Reported report = reports.get(node);
          return report != null && report.member() == member && !unreliable.contains(node);
        });
  }
}
