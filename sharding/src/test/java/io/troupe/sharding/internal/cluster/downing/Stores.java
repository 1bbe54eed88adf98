package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.ring.Placement;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Stores whose nodes are called by one letter, and run at that letter's address. */
final class Stores {
  static final Placement THREE = placement("abc", "abc", "abc");

  private Stores() {}

  /** Takes a prime number of shards. */
  static Placement placement(String voters, String... shards) {
    ShardTable table =
        new ShardTable(
            1, KeySpace.of(shards.length), List.of(shards).stream().map(Stores::nodes).toList());
    int replicas = table.replicas().stream().mapToInt(List::size).max().orElseThrow();
    return new Placement(
        table, Map.of(), List.of(), nodes(voters), List.of(), Set.of(), true, List.of(), replicas);
  }

  static List<NodeId> nodes(String letters) {
    return letters.chars().mapToObj(letter -> new NodeId(Character.toString(letter))).toList();
  }

  static String address(NodeId node) {
    return "pekko://bank@" + node + ":1";
  }

  static StoreView view(NodeId self, Placement placement, Collection<NodeId> heard) {
    return new StoreView(
        self, placement, heard.stream().collect(Collectors.toMap(it -> it, Stores::address)));
  }
}
