package io.troupe.protocols.ring;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lists what a plan could not do as asked. It should be shown with the plan, as each finding is a
 * loss of safety or of speed that only the operator can remedy.
 *
 * @param findings empty if all was possible
 */
public record PlacementReport(List<Finding> findings) {
  public PlacementReport {
    findings = List.copyOf(findings);
  }

  @Override
  public String toString() {
    return findings.stream().map(Finding::toString).collect(Collectors.joining("\n"));
  }

  /** One thing that could not be done as asked. */
  public sealed interface Finding {}

  /** There are fewer members than replicas wanted: each shard has one on every member. */
  public record TooFewMembers(int replicasWanted, int members) implements Finding {
    @Override
    public String toString() {
      return "too few nodes: %d replicas wanted, %d placed, as a node holds a shard once; add %d"
          .formatted(replicasWanted, members, replicasWanted - members);
    }
  }

  /**
   * There are too few racks to put each replica of a shard into a different one.
   *
   * @param replicasPerRack how many replicas of one shard the loss of a rack may take
   */
  public record TooFewRacks(int replicas, int racks, int replicasPerRack) implements Finding {
    @Override
    public String toString() {
      return "too few racks: the loss of one of %d may take %d of %d replicas of a shard%s"
          .formatted(
              racks,
              replicasPerRack,
              replicas,
              replicas - replicasPerRack > replicas / 2 ? "" : ", and its quorum");
    }
  }

  /**
   * A member holds more or less than its weight asks for, because it or another is too heavy: a
   * node holds a shard once, and a rack only as many replicas of it as there must be.
   *
   * @param replicasByWeight its share by weight alone, rounded down
   * @param replicasPlanned the share that it gets, rounded down
   */
  public record UnevenShare(NodeId node, int replicasByWeight, int replicasPlanned)
      implements Finding {
    @Override
    public String toString() {
      return "uneven share: node %s gets about %d replicas, its weight asks for %d"
          .formatted(node, replicasPlanned, replicasByWeight);
    }
  }
}
