package io.troupe.sharding.internal.cluster.leave;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.cluster.leave.Leaving.Action;
import io.troupe.sharding.internal.cluster.leave.Leaving.Step;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what a shutdown waits for. Only {@link #progress} is thread-safe. */
final class LeaveLog {
  private static final Logger LOG = LoggerFactory.getLogger(LeaveLog.class);
  private static final Duration FIRST_LINE = Duration.ofSeconds(1);
  private static final Duration BETWEEN_LINES = Duration.ofSeconds(5);

  private final NodeId self;
  private final Duration timeout;
  private Duration nextLine = FIRST_LINE;
  private int mostGroups;
  private @Nullable String warning;
  private volatile List<Finding> progress = List.of();

  LeaveLog(NodeId self, Duration timeout) {
    this.self = self;
    this.timeout = timeout;
  }

  /** Returns a finding about what the shutdown waits for, while it waits. */
  List<Finding> progress() {
    return progress;
  }

  void waits(Step step, Duration elapsed) {
    mostGroups = Math.max(mostGroups, step.groups().size());
    if (elapsed.compareTo(FIRST_LINE) < 0) {
      return;
    }
    String line =
        "node %s waits for %s before it stops; %d of %d groups are done: %s"
            .formatted(
                self,
                step.action() == Action.WAIT_FOR_MOVES ? "shards to move" : "other nodes",
                mostGroups - step.groups().size(),
                mostGroups,
                step.harm());
    progress = List.of(FindingCode.STOP_WAITS.of(line, "wait, and stop no other node"));
    if (elapsed.compareTo(nextLine) >= 0) {
      nextLine = elapsed.plus(BETWEEN_LINES);
      LOG.info("{}. At most {} s are left", line, timeout.minus(elapsed).toSeconds());
    }
  }

  /** Keeps a warning, which is logged if the node stops before {@link #foundSafe}. */
  void foundUnsafe(Step step, String advice) {
    warning =
        step.harm() + ". Unless all nodes are to stop, start it again, and next time " + advice;
  }

  void foundSafe() {
    warning = null;
  }

  /** Harmless to repeat. */
  void stops(Duration elapsed) {
    if (warning != null) {
      LOG.warn("node {} stops although that is not safe: {}", self, warning);
    } else if (!progress.isEmpty()) {
      LOG.info("node {} has waited for {} s, and stops now", self, elapsed.toSeconds());
    }
    warning = null;
    progress = List.of();
  }
}
