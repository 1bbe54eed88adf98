package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.Rack;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.protocols.ring.TokenHash;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Member;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Row;
import io.troupe.sharding.internal.proto.ring.Table;
import io.troupe.sharding.ring.Placement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts between the ring group's protobuf records and the values that the planner uses. */
public final class RingRecords {
  public static final int MAX_REPLICAS = 7;

  private RingRecords() {}

  /** Returns what a node with these settings proposes to found. */
  static Founding founding(List<RingMember> members, KeySpace keys, int replicas) {
    Founding.Builder founding =
        Founding.newBuilder()
            .setShards(keys.shards())
            .setHash(keys.hash().name())
            .setReplicas(replicas);
    members.stream()
        .sorted(Comparator.comparing(RingMember::node))
        .forEach(member -> founding.addMembers(record(member)));
    return founding.build();
  }

  static Member record(RingMember member) {
    return Member.newBuilder()
        .setNode(member.node().value())
        .setWeight(member.weight())
        .setRack(member.rack().value())
        .build();
  }

  static RingMember member(Member member) {
    return new RingMember(
        new NodeId(member.getNode()), member.getWeight(), new Rack(member.getRack()));
  }

  /** Returns the founding nodes. */
  public static List<NodeId> nodes(Founding founding) {
    return nodes(founding.getMembersList());
  }

  public static List<NodeId> nodes(List<Member> members) {
    return members.stream().map(member -> new NodeId(member.getNode())).toList();
  }

  /** Returns the voters of the ring group, which the stored records call keepers. */
  public static List<NodeId> voters(RingState state) {
    return state.getKeepersList().stream().map(NodeId::new).toList();
  }

  /** Returns the nodes that have replicas or are to get some, sorted. */
  public static Set<NodeId> holders(RingState state) {
    Set<NodeId> nodes = new TreeSet<>(voters(state));
    nodes.addAll(placement(state, false).nodes());
    moves(state).values().forEach(nodes::addAll);
    return nodes;
  }

  /** Returns whether two states belong to different stores, by the times of their founding. */
  static boolean areOfTwoStores(RingState one, RingState other) {
    return one.getFoundedMillis() != 0
        && other.getFoundedMillis() != 0
        && one.getFoundedMillis() != other.getFoundedMillis();
  }

  static List<NodeId> nodes(Row row) {
    return row.getNodesList().stream().map(NodeId::new).toList();
  }

  static Row row(List<NodeId> nodes) {
    return Row.newBuilder().addAllNodes(nodes.stream().map(NodeId::value).toList()).build();
  }

  /** Returns a founding without weights and racks, which each node may change. */
  static Founding lasting(Founding founding) {
    return founding(
        nodes(founding).stream().map(RingMember::of).toList(),
        keys(founding),
        founding.getReplicas());
  }

  /** Returns how many replicas a shard shall have. */
  public static int replicas(RingState state) {
    return state.getReplicas() == 0 ? state.getFounding().getReplicas() : state.getReplicas();
  }

  /** Returns whether there are more members than a shard has replicas. */
  static boolean canSpareOne(RingState state) {
    return state.getMembersCount() > replicas(state);
  }

  static KeySpace keys(Founding founding) {
    return new KeySpace(TokenHash.valueOf(founding.getHash()), founding.getShards());
  }

  /** Returns whether a shard is known to have had a log, so that no node may begin it again. */
  public static boolean hasBegun(RingState state, int shard) {
    Row row = state.getTable().getRows(shard);
    return row.getHasBegun() || row.getMoved();
  }

  /** Returns what a state that has a table says. */
  public static Placement placement(RingState state, boolean isCurrent) {
    return new Placement(
        table(state.getFounding(), state.getTable()),
        moves(state),
        state.getMembersList().stream().map(RingRecords::member).toList(),
        voters(state),
        state.getDrainedList().stream().map(NodeId::new).toList(),
        IntStream.range(0, state.getTable().getRowsCount())
            .filter(shard -> state.getTable().getRows(shard).getMoved())
            .boxed()
            .collect(Collectors.toSet()),
        isCurrent,
        state.getRefilledList().stream().map(NodeId::new).toList(),
        replicas(state));
  }

  private static Map<Integer, List<NodeId>> moves(RingState state) {
    Map<Integer, List<NodeId>> moves = new HashMap<>();
    for (Move move : state.getMovesList()) {
      if (moves.put(move.getShard(), nodes(move.getRow())) != null) {
        throw new IllegalArgumentException(
            "the state of the ring has two moves of shard " + move.getShard());
      }
    }
    return moves;
  }

  /** Returns a table as a record. */
  static Table record(ShardTable planned) {
    Table.Builder table = Table.newBuilder().setEpoch(planned.epoch());
    planned.replicas().forEach(nodes -> table.addRows(row(nodes)));
    return table.build();
  }

  /** Returns a table as nodes use it. */
  static ShardTable table(Founding founding, Table table) {
    Map<String, NodeId> ids = new HashMap<>();
    Function<String, NodeId> shared = name -> ids.computeIfAbsent(name, NodeId::new);
    return new ShardTable(
        table.getEpoch(),
        keys(founding),
        table.getRowsList().stream()
            .map(row -> row.getNodesList().stream().map(shared).toList())
            .toList());
  }
}
