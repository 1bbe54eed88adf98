package io.troupe.sharding.internal.cluster.placement;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Backoff;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * This node's recent attempts to hand one shard over. Each attempt stops entities, so the pauses
 * between attempts grow, whether the shard has stayed or has come back. Not thread-safe.
 */
final class HandOverAttempts {
  private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(5));

  /** A hand-over has succeeded once the shard has stayed away so long. */
  private static final Duration LASTING = Duration.ofSeconds(10);

  private @Nullable NodeId target;
  private boolean isUnderWay;
  private boolean isAway;
  private int attempts;
  private long endedNanos;
  private @Nullable String cause;

  /** A failure with one node does not delay an attempt with another. */
  boolean isDue(NodeId node, long nowNanos) {
    return !isUnderWay
        && (!node.equals(target) || nowNanos - endedNanos >= PAUSES.pause(attempts - 1L).toNanos());
  }

  void begin(NodeId node) {
    attempts = node.equals(target) ? attempts + 1 : 1;
    target = node;
    isUnderWay = true;
  }

  /** The attempt has ended before the target was asked to lead. */
  void calledOff(long nowNanos) {
    if (isUnderWay) {
      end("node " + target + " could not lead any more when the workers had stopped", nowNanos);
    }
  }

  /** The group has named its leader, as it also does when a transfer has failed. */
  void leaderIs(boolean isThisNode, long nowNanos) {
    if (isUnderWay) {
      end(isThisNode ? "node " + target + " has not taken over in time" : null, nowNanos);
    } else if (isThisNode && isAway && nowNanos - endedNanos >= LASTING.toNanos()) {
      target = null;
      cause = null;
    } else if (isThisNode && isAway && attempts > 1) {
      cause = "node " + target + " has not kept the lead";
    }
    isAway = !isThisNode;
  }

  private void end(@Nullable String why, long nowNanos) {
    isUnderWay = false;
    endedNanos = nowNanos;
    cause = why;
  }

  /** Returns why the last attempt has failed, if it was one with this node. */
  Optional<String> failureWith(NodeId node) {
    return Optional.ofNullable(cause).filter(why -> node.equals(target));
  }
}
