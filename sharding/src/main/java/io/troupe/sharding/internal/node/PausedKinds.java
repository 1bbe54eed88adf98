package io.troupe.sharding.internal.node;

import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.rows.PausedCalls;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.ring.Finding;
import java.util.List;

/** Says in health which kinds of call are paused, so that nobody forgets to resume them. */
final class PausedKinds {
  private PausedKinds() {}

  /** Shards differ only while an operator's change is under way, or after it was interrupted. */
  static List<Finding> problems(List<StoredCalls> shards) {
    return shards.stream()
        .map(StoredCalls::getPaused)
        .filter(paused -> paused.getAll() || paused.getExceptionsCount() > 0)
        .map(PausedKinds::describe)
        .distinct()
        .limit(3)
        .toList();
  }

  private static Finding describe(PausedCalls paused) {
    String named = String.join(", ", paused.getExceptionsList());
    return paused.getAll()
        ? FindingCode.CALLS_PAUSED.of(
            "all calls are paused" + (named.isEmpty() ? "" : ", except for " + named),
            "`troupe calls resume --all` lets them go on")
        : FindingCode.CALLS_PAUSED.of(
            "calls of %s are paused".formatted(named),
            "`troupe calls resume KIND` lets them go on");
  }
}
