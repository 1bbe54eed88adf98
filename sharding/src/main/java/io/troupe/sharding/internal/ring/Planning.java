package io.troupe.sharding.internal.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Keepers;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.Moves;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Decides what the leader of the ring group does next. A pure function of the state and of who is
 * reachable, so that the next leader goes on where the last one ended, and there is nothing to do
 * when all is as it shall be.
 */
final class Planning {
  /** So many nodes keep the ring group's state, if there are as many. */
  private static final int KEEPERS = 5;

  /** So many keep it otherwise, and where one rack would have most of five. */
  private static final int FEW_KEEPERS = 3;

  private final RingState state;
  private final Founding founding;
  private final List<RingMember> members;
  private final Predicate<NodeId> isReachable;

  private Planning(RingState state, Predicate<NodeId> isReachable) {
    this.isReachable = isReachable;
    this.state = state;
    this.founding = state.getFounding();
    this.members = state.getMembersList().stream().map(Ring::member).toList();
  }

  /**
   * Returns the next command, if there is something to do.
   *
   * @param state of a cluster that is founded
   * @param movesAtOnce how many shards may be moving, beside those that are {@linkplain #isLost
   *     lost} or {@linkplain #waitsForNode wait for a node}
   */
  static Optional<RingCommand> next(
      RingState state, int movesAtOnce, Predicate<NodeId> isReachable) {
    Planning planning = new Planning(state, isReachable);
    if (!state.hasTable()) {
      return Optional.of(planning.firstTable());
    }
    return planning.keepers().or(() -> planning.moves(movesAtOnce));
  }

  private ShardPlanner planner() {
    return new ShardPlanner(Ring.keys(founding), founding.getReplicas());
  }

  private RingCommand firstTable() {
    List<RingMember> founders = founding.getMembersList().stream().map(Ring::member).toList();
    ShardTable first = planner().first(founders).table();
    return RingCommand.newBuilder().setPublish(Ring.record(first)).build();
  }

  /** New keepers are nodes that are there, and so are most of all keepers after a change. */
  private Optional<RingCommand> keepers() {
    List<RingMember> candidates =
        members.stream()
            .filter(member -> isKeeper(member) || isReachable.test(member.node()))
            .toList();
    if (members.stream().noneMatch(this::isKeeper)) {
      return Optional.empty(); // nobody could tell the new ones
    } else if (candidates.size() < Math.min(FEW_KEEPERS, members.size())) {
      return Optional.empty();
    }
    List<RingMember> chosen = choose(FEW_KEEPERS, candidates);
    List<RingMember> more = choose(KEEPERS, candidates);
    if (more.size() == KEEPERS && (survivesAnyRack(more) || !survivesAnyRack(chosen))) {
      chosen = more;
    }
    List<NodeId> next = chosen.stream().map(RingMember::node).sorted().toList();
    List<String> names = next.stream().map(NodeId::value).toList();
    return names.equals(state.getKeepersList()) || !Ring.hasMajority(next, isReachable)
        ? Optional.empty()
        : Optional.of(
            RingCommand.newBuilder().setKeepers(Keepers.newBuilder().addAllNodes(names)).build());
  }

  /** Racks take turns. Apart from that, keepers stay, and first those that are there. */
  private List<RingMember> choose(int most, List<RingMember> candidates) {
    List<RingMember> chosen = new ArrayList<>();
    Comparator<RingMember> bestFirst =
        Comparator.comparingLong((RingMember member) -> inRackOf(member, chosen))
            .thenComparing(member -> !isKeeper(member))
            .thenComparing(member -> !isReachable.test(member.node()))
            .thenComparing(RingMember::node);
    while (chosen.size() < Math.min(most, candidates.size())) {
      chosen.add(
          candidates.stream()
              .filter(member -> !chosen.contains(member))
              .min(bestFirst)
              .orElseThrow());
    }
    return chosen;
  }

  private boolean isKeeper(RingMember member) {
    return state.getKeepersList().contains(member.node().value());
  }

  private static long inRackOf(RingMember member, List<RingMember> among) {
    return among.stream().filter(other -> other.rack().equals(member.rack())).count();
  }

  private static boolean survivesAnyRack(List<RingMember> keepers) {
    return keepers.stream().allMatch(keeper -> inRackOf(keeper, keepers) <= keepers.size() / 2);
  }

  /** Shards with a replica on a node that is no member any more go first. */
  private Optional<RingCommand> moves(int movesAtOnce) {
    List<List<NodeId>> rows = new ArrayList<>(Ring.placement(state, true).table().replicas());
    Set<Integer> moving = new HashSet<>();
    for (Move move : state.getMovesList()) {
      rows.set(move.getShard(), Ring.nodes(move.getRow()));
      moving.add(move.getShard());
    }
    Set<NodeId> names = new HashSet<>(members.stream().map(RingMember::node).toList());
    ShardTable expected = new ShardTable(state.getTable().getEpoch(), Ring.keys(founding), rows);
    List<List<NodeId>> planned = planner().next(members, expected).table().replicas();
    long room =
        movesAtOnce
            - moving.stream()
                .filter(shard -> !isLost(shard, names) && !waitsForNode(shard, planned.get(shard)))
                .count();
    List<Integer> changed =
        IntStream.range(0, rows.size())
            .filter(shard -> !planned.get(shard).equals(rows.get(shard)))
            .filter(shard -> moving.contains(shard) || !waitsForNode(shard, planned.get(shard)))
            .boxed()
            .sorted(Comparator.comparing(shard -> names.containsAll(rows.get(shard))))
            .toList();
    Moves.Builder next = Moves.newBuilder().setEpoch(state.getTable().getEpoch());
    for (int shard : changed) {
      boolean needsNoRoom = moving.contains(shard) || isLost(shard, names);
      if (needsNoRoom || room > 0) {
        next.addMoves(Move.newBuilder().setShard(shard).setRow(Ring.row(planned.get(shard))));
        room -= needsNoRoom ? 0 : 1;
      }
    }
    return next.getMovesCount() == 0
        ? Optional.empty()
        : Optional.of(RingCommand.newBuilder().setBegin(next).build());
  }

  /** Returns whether a shard cannot get these nodes, because a new one among them is away. */
  private boolean waitsForNode(int shard, List<NodeId> wanted) {
    List<NodeId> nodes = Ring.nodes(state.getTable().getRows(shard));
    return !wanted.stream().allMatch(isReachable.or(nodes::contains));
  }

  /**
   * Returns whether a shard has no majority without nodes that are away and were given up. It
   * cannot move before one of them is back or people recover it, and must not hold up the others.
   */
  private boolean isLost(int shard, Set<NodeId> memberNames) {
    List<NodeId> nodes = Ring.nodes(state.getTable().getRows(shard));
    return !Ring.hasMajority(nodes, isReachable.or(memberNames::contains));
  }
}
