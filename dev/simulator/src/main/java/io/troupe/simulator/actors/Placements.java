package io.troupe.simulator.actors;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Sometimes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** L2: after the faults, every shard comes to be where the table says, and nowhere else. */
record Placements(StoreSimulation world, ShardOperator operator) {
  /** Has all nodes run and hold shards again, after the short faults. */
  void bringAllBack() {
    if (!world.scenario().first().moves()
        && world.placements().stream().anyMatch(Placements::hasReplacedFounder)) {
      world.coverage().count(Sometimes.ABSENT_NODE_REPLACED);
    }
    world.all().forEach(ActorNode::replaceLostDisk);
    world.await("a node is not taken in again", () -> !operator.isBusy());
    world.pass(Duration.ofSeconds(1));
    world.all().forEach(ActorNode::restart); // those whose replicas have stopped for good
    admitAll();
  }

  void awaitRest() {
    world.insist(this::admitAll, () -> unsettled().isEmpty(), this::unsettled);
  }

  private void admitAll() {
    if (world.placements().stream().anyMatch(it -> !it.drained().isEmpty())) {
      operator.admitAll();
    }
  }

  private static boolean hasReplacedFounder(Placement placement) {
    return Stream.of("n1", "n2", "n3")
        .map(NodeId::new)
        .anyMatch(node -> placement.members().stream().noneMatch(it -> it.node().equals(node)));
  }

  /** Returns what is not as it shall be; empty if each node has the shards that the table says. */
  private String unsettled() {
    List<Placement> placements = world.placements();
    if (placements.stream().distinct().count() > 1 || placements.size() < world.all().size()) {
      return "the nodes do not know the same table: " + placements;
    }
    Placement placement = placements.get(0);
    if (!placement.moves().isEmpty()
        || placement.members().size() < world.all().size()
        || hasMovesAhead(placement)) {
      return "the shards do not come to rest: " + placement;
    }
    long keepers = world.all().stream().filter(it -> hasReplica(it, "ring")).count();
    if (keepers != (world.all().size() == 4 ? 3 : world.all().size())) {
      return keepers + " nodes have the ring's state";
    }
    int shards = placement.table().keys().shards();
    return world.all().stream()
        .filter(node -> !shardsOn(node, shards).equals(shardsOf(node.id(), placement)))
        .map(node ->
            "node %s has the shards %s, not %s"
                .formatted(node.id(), shardsOn(node, shards), shardsOf(node.id(), placement)))
        .collect(Collectors.joining("; "));
  }

  /** A placement has no move for a moment between two moves. */
  private static boolean hasMovesAhead(Placement now) {
    ShardPlanner planner = new ShardPlanner(now.table().keys(), now.replicas());
    return !planner.next(now.members(), now.table()).moves().isEmpty();
  }

  private static Set<Integer> shardsOf(NodeId node, Placement placement) {
    return IntStream.range(0, placement.table().keys().shards())
        .filter(shard -> placement.nodesOf(shard).contains(node))
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean hasReplica(ActorNode<?> node, String group) {
    return Optional.ofNullable(node.life())
        .filter(life -> ReplicaHost.get(life.system()).hasReplica(new GroupId(group)))
        .isPresent();
  }

  /** Returns the shards of which a node has a replica, or a state on its disk. */
  private static Set<Integer> shardsOn(ActorNode<?> node, int shards) {
    Set<Integer> found = new TreeSet<>();
    node.states().keySet().forEach(key -> found.add(SimulatedDamage.shardOf(key)));
    IntStream.range(0, shards)
        .filter(shard -> hasReplica(node, "shard-" + shard))
        .forEach(found::add);
    return found;
  }
}
