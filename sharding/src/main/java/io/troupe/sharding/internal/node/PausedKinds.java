package io.troupe.sharding.internal.node;

import io.troupe.sharding.internal.proto.rows.PausedCalls;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import java.util.List;

/** Says in health which kinds of call are paused, so that nobody forgets to resume them. */
final class PausedKinds {
  private PausedKinds() {}

  /** Shards differ only while an operator's change is under way, or after it was interrupted. */
  static List<String> problems(List<StoredCalls> shards) {
    return shards.stream()
        .map(StoredCalls::getPaused)
        .filter(paused -> paused.getAll() || paused.getExceptionsCount() > 0)
        .map(PausedKinds::describe)
        .distinct()
        .limit(3)
        .toList();
  }

  private static String describe(PausedCalls paused) {
    String named = String.join(", ", paused.getExceptionsList());
    return paused.getAll()
        ? "all calls are paused%s: `troupe calls resume --all` lets them go on"
            .formatted(named.isEmpty() ? "" : ", except for " + named)
        : "calls of %s are paused: `troupe calls resume KIND` lets them go on".formatted(named);
  }
}
