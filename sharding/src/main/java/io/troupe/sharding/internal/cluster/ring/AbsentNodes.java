package io.troupe.sharding.internal.cluster.ring;

import io.troupe.actors.Leadership;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts how long members have been unreachable, and has the ring group give their shards to others
 * after {@code troupe.sharding.replace-after}. It counts ticks and not time, so that a pause of
 * this node is not taken for their absence. Every node counts, as it may lead next. Belongs to the
 * coordinator.
 */
final class AbsentNodes {
  private static final Logger LOG = LoggerFactory.getLogger(AbsentNodes.class);

  private final NodeId self;
  private final Duration replaceAfter;
  private final long maxTicks;
  private final Predicate<NodeId> isReachable;

  /** The number of consecutive ticks for which a member has been unreachable. */
  private final Map<NodeId, Integer> ticksAway = new HashMap<>();

  AbsentNodes(NodeId self, Duration replaceAfter, Duration tick, Predicate<NodeId> isReachable) {
    this.self = self;
    this.replaceAfter = replaceAfter;
    this.maxTicks = replaceAfter.dividedBy(tick);
    this.isReachable = isReachable;
  }

  /**
   * Counts one tick, and returns the commands to write. Without a leader of the ring group nothing
   * is counted, as this node may be the one that is cut off.
   */
  List<RingCommand> tick(RingState state, Leadership leadership) {
    List<NodeId> members = RingRecords.nodes(state.getMembersList());
    ticksAway.keySet().retainAll(members);
    List<RingCommand> commands = new ArrayList<>();
    for (NodeId node : members) {
      if (isReachable.test(node)) {
        ticksAway.remove(node);
      } else if (leadership.leader().isPresent()) {
        int ticks = ticksAway.merge(node, 1, Integer::sum);
        if (leadership.isOf(self) && ticks >= maxTicks) {
          replace(state, node, ticks == maxTicks).ifPresent(commands::add);
        }
      }
    }
    return commands;
  }

  /** If no other node can take the shards now, one may join later. */
  private Optional<RingCommand> replace(RingState state, NodeId node, boolean isFirstAttempt) {
    if (RingRecords.canSpareOne(state)) {
      LOG.warn(
          "Node {} has been away for {}: other nodes take over its shards", node, replaceAfter);
      return Optional.of(RingCommand.newBuilder().setReplace(node.value()).build());
    }
    if (isFirstAttempt) {
      LOG.error(
          "Node {} has been away for {}. Its shards have one replica less until it is back, as"
              + " there is no other node for them: bring it back, or add a new one",
          node,
          replaceAfter);
    }
    return Optional.empty();
  }
}
