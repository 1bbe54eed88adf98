package io.troupe.sharding.internal.base;

import io.troupe.protocols.ring.PlacementReport;
import io.troupe.sharding.ring.Finding;
import java.util.List;

/** Finds out whether the loss of one rack may cost a shard its majority. */
public final class RackRisk {
  private RackRisk() {}

  /** Five replicas in three racks share racks, and still survive the loss of any rack. */
  public static List<Finding> in(PlacementReport report) {
    return report.findings().stream()
        .filter(it ->
            it instanceof PlacementReport.TooFewRacks few
                && 2 * few.replicasPerRack() >= few.replicas())
        .map(it ->
            FindingCode.TOO_FEW_RACKS.of(
                it.toString(), "run nodes in three racks, and name each in troupe.sharding.rack"))
        .toList();
  }
}
