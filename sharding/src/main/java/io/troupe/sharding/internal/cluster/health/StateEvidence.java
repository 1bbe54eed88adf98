package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.NodeId;
import java.util.Optional;

/**
 * Decides whether another node has confirmed a state that can replace a damaged one. Silence, an
 * empty replica and a learner confirm nothing. Pure.
 *
 * @param survey made after the damage was found
 */
record StateEvidence(NodeId self, Survey survey) {
  /**
   * Returns whether another node has a whole state of a shard that this node's log continues.
   *
   * @param logStart the index after which this node's log begins. If it is not known, the largest
   *     number: then only a leader will do
   */
  boolean isConfirmed(int shard, long logStart) {
    return survey.reports().stream()
        .filter(report -> !report.node().equals(self) && report.isWhole(shard))
        .anyMatch(report -> reaches(report, shard, logStart));
  }

  private static boolean reaches(NodeReport report, int shard, long logStart) {
    ReplicaReport replica = report.replicas().get(Survey.shard(shard));
    return replica != null
        && replica.condition() == ReplicaReport.Condition.COUNTS
        && (replica.storedIndex() >= logStart
            || (logStart == Long.MAX_VALUE && replica.leader().equals(Optional.of(report.node()))));
  }
}
