package io.troupe.actors.internal.group.machine;

import io.troupe.protocols.GroupId;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns if a state machine is slow again and again. Not thread-safe. */
final class SlowMachineWarning {
  private static final Logger LOG = LoggerFactory.getLogger(SlowMachineWarning.class);
  private static final Duration SLOW = Duration.ofMillis(250);

  /** The number of quick batches after which a slow machine counts as quick again. */
  private static final int QUICK_AGAIN = 1_000;

  private final GroupId group;
  private int batchesUntilQuick;
  private boolean hasWarned;

  SlowMachineWarning(GroupId group) {
    this.group = group;
  }

  void batchTook(Duration time) {
    if (time.compareTo(SLOW) <= 0) {
      batchesUntilQuick = Math.max(0, batchesUntilQuick - 1);
      hasWarned &= batchesUntilQuick > 0;
      return;
    }
    if (batchesUntilQuick > 0 && !hasWarned) {
      hasWarned = true; // once may have been a pause of this JVM
      LOG.warn(
          "group {}: its state machine took {} ms for one batch, and was as slow shortly before."
              + " The group's requests wait for it. Check this node's disk, CPU and garbage"
              + " collection. If the application has written this state machine, check its apply"
              + " and query too",
          group,
          time.toMillis());
    }
    batchesUntilQuick = QUICK_AGAIN;
  }
}
