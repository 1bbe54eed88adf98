package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * Knows how long each node, this one included, has lately taken to store the frames of this node's
 * leaders. The leaders share it, so that they all spare the same follower, and all stop relying on
 * a follower when one of them finds it late. Thread-safe.
 */
@InternalApi
public final class WriteLatencies {
  /** The number of answers over which a latency is averaged. */
  private static final int SMOOTHING = 8;

  /** Beyond so many nodes all are forgotten, and measured again. */
  private static final int MAX_NODES = 4_096;

  private final Map<NodeId, Long> latencies = new HashMap<>();
  private long lastFrameNanos = Long.MIN_VALUE;

  /** Returns the latency of a node; 0 if it is not known. */
  synchronized long nanosOf(NodeId node) {
    return latencies.getOrDefault(node, 0L);
  }

  /** Counts one answer into a node's average. */
  synchronized void record(NodeId node, long nanos) {
    long before = latencies.getOrDefault(node, nanos);
    set(node, before + (nanos - before) / SMOOTHING);
  }

  /** Replaces a node's average. */
  synchronized void set(NodeId node, long nanos) {
    if (latencies.size() >= MAX_NODES) {
      latencies.clear();
    }
    latencies.put(node, nanos);
  }

  /** Notes that a leader makes a frame, and returns when any leader did so before. */
  synchronized long noteFrame(long nowNanos) {
    long before = lastFrameNanos;
    lastFrameNanos = nowNanos;
    return before;
  }
}
