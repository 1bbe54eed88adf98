package io.troupe.bench.group;

import io.troupe.bench.driver.ClusterSpec;
import java.time.Duration;
import java.util.List;

/** Many running groups on the same three nodes. Writes go to one group after the other. */
public interface ReplicatedGroups extends ReplicatedSystem {

  /**
   * Returns how many writes were acknowledged and not applied. Call it without load.
   *
   * @param patience the time that the groups have to catch up
   */
  long missing(Duration patience);

  /** Throws if an acknowledged write is not applied within a minute. */
  default void requireNoneMissing() {
    long missing = missing(Duration.ofMinutes(1));
    if (missing > 0) {
      throw new IllegalStateException(missing + " acknowledged writes are missing");
    }
  }

  /** Returns nothing: each group has values of its own. */
  @Override
  default List<AppliedValues> applied() {
    return List.of();
  }

  /** Starts groups, and returns when each has a leader. */
  @FunctionalInterface
  interface GroupsStarter {
    ReplicatedGroups start(ClusterSpec spec, int count);
  }
}
