package io.troupe.simulator.actors;

import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.ShardTable;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Compares what the nodes of a sharded store commit, and the shard tables that they go by. */
final class ShardChecks {
  private record Position(GroupId group, long index) {}

  private final BiConsumer<String, String> fail;

  /**
   * The end of the frame that begins at each index. A term has one leader (I1), so that identifies
   * it.
   */
  private final Map<Position, LogPosition> frames = new HashMap<>();

  private final Map<Long, ShardTable> tables = new HashMap<>();

  /**
   * @param fail takes the invariant that is violated, and the finding
   */
  ShardChecks(BiConsumer<String, String> fail) {
    this.fail = fail;
  }

  /** I28: a shard has one history. Its old and its new nodes never both commit on their own. */
  void committed(NodeId node, GroupId group, Frame frame) {
    LogPosition first = frames.putIfAbsent(new Position(group, frame.firstIndex()), frame.last());
    if (first != null && !first.equals(frame.last())) {
      fail.accept("I28", node + " commits " + frame + " in " + group + ", after " + first);
    }
  }

  /** I29: all nodes have the same table in an epoch, and so the same place for each key. */
  void uses(NodeId node, ShardTable table) {
    ShardTable first = tables.putIfAbsent(table.epoch(), table);
    if (first != null && !first.equals(table)) {
      fail.accept("I29", node + " uses " + table + ", but that epoch has " + first);
    }
  }
}
