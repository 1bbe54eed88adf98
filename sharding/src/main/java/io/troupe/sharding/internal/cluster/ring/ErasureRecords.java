package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.Erased;
import io.troupe.sharding.internal.proto.ring.Erasures;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Scrubbed;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The ring group's list of what each node has yet to remove from its files. It reaches nodes that
 * are away, and those that held a shard earlier. It names shards, and no id. What a node has
 * removed, it has removed from one data directory: a volume that was not mounted meanwhile still
 * has it.
 */
public final class ErasureRecords {
  private static final long UNKNOWN = 0;

  private ErasureRecords() {}

  /** A node that is forgotten here scrubs once more if it comes back. */
  static RingState erased(RingState state, Erased erased) {
    long number = state.getErasures().getLast() + 1;
    Erasures.Builder next =
        state.getErasures().toBuilder().setLast(number).clearByNode().clearDirectories();
    erased.getShardsList().forEach(shard -> next.putByShard(shard, number));
    for (NodeId node : nodes(state)) {
      next.putByNode(node.value(), scrubbedBy(state, node));
      if (directoryOf(state, node) != UNKNOWN) {
        next.putDirectories(node.value(), directoryOf(state, node));
      }
    }
    return state.toBuilder().setErasures(next).build();
  }

  static RingState scrubbed(RingState state, Scrubbed report) {
    NodeId node = new NodeId(report.getNode());
    long upTo = Math.max(report.getUpTo(), scrubbedFrom(state, node, report.getDirectory()));
    RingState.Builder next = state.toBuilder();
    if (report.getDirectory() != UNKNOWN) {
      next.getErasuresBuilder().putDirectories(report.getNode(), report.getDirectory());
    }
    next.getErasuresBuilder()
        .putByNode(report.getNode(), Math.min(upTo, state.getErasures().getLast()));
    return next.build();
  }

  /** Returns the nodes that hold shards, may get some, or were drained. */
  public static List<NodeId> nodes(RingState state) {
    if (!state.hasTable()) {
      return List.of();
    }
    Placement placement = RingRecords.placement(state, true);
    Set<NodeId> nodes = new TreeSet<>(placement.nodes());
    nodes.addAll(placement.drained());
    placement.moves().values().forEach(nodes::addAll);
    return List.copyOf(nodes);
  }

  /** Returns the number of the last erasure that has left no trace in the files of a node. */
  public static long scrubbedBy(RingState state, NodeId node) {
    return state.getErasures().getByNodeOrDefault(node.value(), 0);
  }

  private static long scrubbedFrom(RingState state, NodeId node, long directory) {
    long known = directoryOf(state, node);
    boolean isOther = known != UNKNOWN && directory != UNKNOWN && known != directory;
    return isOther ? 0 : scrubbedBy(state, node);
  }

  private static long directoryOf(RingState state, NodeId node) {
    return state.getErasures().getDirectoriesOrDefault(node.value(), UNKNOWN);
  }

  /** Returns the number by which the records know a data directory. */
  static long numberOf(UUID directory) {
    return directory.getLeastSignificantBits(); // has the bits of the variant, and so is never 0
  }

  /** Returns the shards whose erased data a node may still have in a directory, in order. */
  public static List<Integer> dueAt(RingState state, NodeId node, UUID directory) {
    long done = scrubbedFrom(state, node, numberOf(directory));
    return state.getErasures().getByShardMap().entrySet().stream()
        .filter(shard -> shard.getValue() > done)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
