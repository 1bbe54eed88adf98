package io.troupe.actors.internal.transport;

import io.troupe.persistence.internal.settings.Heap;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The {@link CopyWindow} of each node to which this node copies. Thread-safe. */
final class CopyWindows {
  /** After such a pause, the way to a node is measured anew. */
  private static final long UNUSED_NANOS = Duration.ofSeconds(10).toNanos();

  /** Half of what a connection holds before it drops messages. */
  private static final int MAX_BYTES = 16 << 20;

  private final Map<NodeId, CopyWindow> windows = new HashMap<>();
  private final long maxBytes;

  CopyWindows(Heap heap) {
    this.maxBytes = heap.budget(MAX_BYTES);
  }

  synchronized CopyWindow to(NodeId node, long nowNanos) {
    windows.values().removeIf(window -> nowNanos - window.usedNanos() > UNUSED_NANOS);
    return windows.computeIfAbsent(node, unknown -> new CopyWindow(maxBytes, nowNanos));
  }
}
