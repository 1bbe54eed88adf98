package io.troupe.simulator.downing;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.ring.Placement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Nodes that are called by one letter, so that a string is a list of nodes. */
final class Letters {
  private Letters() {}

  static List<NodeId> nodes(String letters) {
    return letters.chars().mapToObj(letter -> new NodeId(Character.toString(letter))).toList();
  }

  /** Takes a prime number of shards. */
  static Placement placement(String voters, List<String> shards, Map<Integer, List<NodeId>> moves) {
    ShardTable table =
        new ShardTable(1, KeySpace.of(shards.size()), shards.stream().map(Letters::nodes).toList());
    int replicas =
        Stream.concat(table.replicas().stream(), moves.values().stream())
            .mapToInt(List::size)
            .max()
            .orElseThrow();
    return new Placement(
        table, moves, List.of(), nodes(voters), List.of(), Set.of(), true, List.of(), replicas);
  }
}
