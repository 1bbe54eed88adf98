package io.troupe.sharding.internal.cluster.health;

import java.util.Set;
import java.util.function.IntPredicate;

/**
 * A node of the store as a possible leader of shards.
 *
 * @param types the entity types that it has started
 * @param isFit whether its replica of a shard could lead
 * @param quota how many of the shards that the table gives it may be spread to it
 */
public record Candidate(Set<String> types, IntPredicate isFit, int quota) {
  /** A node that is reachable, but has not reported yet. */
  static final Candidate SILENT = new Candidate(Set.of(), shard -> false);

  /** Makes a candidate that takes all its shards. */
  public Candidate(Set<String> types, IntPredicate isFit) {
    this(types, isFit, Integer.MAX_VALUE);
  }

  static Candidate of(NodeReport report) {
    return new Candidate(
        Set.copyOf(report.entityTypes()),
        shard -> !report.isUnfitToLead(shard),
        report.leaderQuota().orElse(Integer.MAX_VALUE));
  }
}
