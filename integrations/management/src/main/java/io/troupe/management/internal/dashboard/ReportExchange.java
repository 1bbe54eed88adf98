package io.troupe.management.internal.dashboard;

import io.troupe.management.internal.metrics.Sample;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.NodeNotes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's reports to the other nodes, and takes theirs. It does so also while no page is
 * open, so that a page that is opened after a failure shows it. One thread at a time may send.
 */
final class ReportExchange {
  /** Each so many nodes add a second between two reports. */
  private static final int NODES_IN_SECOND = 16;

  private final NodeNotes notes;
  private final ClusterFigures figures;
  private @Nullable DashboardReport sent;
  private long sentNanos;

  ReportExchange(NodeNotes notes, ClusterFigures figures) {
    this.notes = notes;
    this.figures = figures;
    DashboardReport.TOPIC.listen(
        notes, (node, it) -> figures.add(node.value(), it, System.nanoTime()));
  }

  /** Returns the least time between two reports. Samples come a little over a second apart. */
  static Duration pause(int nodes, boolean hasChanged) {
    if (!hasChanged) {
      return ClusterFigures.REPEAT;
    }
    return nodes <= NODES_IN_SECOND
        ? Duration.ZERO
        : Duration.ofSeconds(
            Math.min((nodes - 1) / NODES_IN_SECOND + 1, ClusterFigures.REPEAT.toSeconds()));
  }

  /** A node that holds no shards is not in the ring, and is known by its own reports. */
  void send(Sample sample, DashboardReport report, long nanos) {
    figures.add(sample.self().value(), report, nanos);
    List<NodeId> nodes = sample.nodes();
    if (sent != null && nanos - sentNanos < pause(nodes.size(), !report.equals(sent)).toNanos()) {
      return;
    }
    sent = report;
    sentNanos = nanos;
    String text = DashboardReport.TOPIC.encode(report);
    Stream.concat(nodes.stream(), figures.fresh(nanos).keySet().stream().map(NodeId::new))
        .distinct()
        .filter(node -> !node.equals(sample.self()))
        .forEach(node -> notes.send(node, DashboardReport.TOPIC.name(), text));
  }
}
