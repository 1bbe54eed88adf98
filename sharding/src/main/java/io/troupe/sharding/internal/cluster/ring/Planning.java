package io.troupe.sharding.internal.cluster.ring;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.internal.base.Majority;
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
  /** The number of voters of the ring group, if there are that many nodes. */
  private static final int MAX_VOTERS = 5;

  /** The number otherwise, or if one rack would have a majority of five. */
  private static final int FEW_VOTERS = 3;

  private final RingState state;
  private final Founding founding;
  private final List<RingMember> members;
  private final Predicate<NodeId> isReachable;

  private Planning(RingState state, Predicate<NodeId> isReachable) {
    this.isReachable = isReachable;
    this.state = state;
    this.founding = state.getFounding();
    this.members = state.getMembersList().stream().map(RingRecords::member).toList();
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
    return planning.voters().or(() -> planning.moves(movesAtOnce));
  }

  private ShardPlanner planner() {
    return new ShardPlanner(RingRecords.keys(founding), RingRecords.replicas(state));
  }

  private RingCommand firstTable() {
    List<RingMember> founders =
        founding.getMembersList().stream().map(RingRecords::member).toList();
    ShardTable first = planner().first(founders).table();
    return RingCommand.newBuilder().setPublish(RingRecords.record(first)).build();
  }

  /** New voters must be reachable, and so must a majority of all voters after the change. */
  private Optional<RingCommand> voters() {
    List<RingMember> candidates =
        members.stream()
            .filter(member -> isVoter(member) || isReachable.test(member.node()))
            .toList();
    if (members.stream().noneMatch(this::isVoter)) {
      return Optional.empty(); // nobody could tell the new ones
    } else if (candidates.size() < Math.min(FEW_VOTERS, members.size())) {
      return Optional.empty();
    }
    List<RingMember> chosen = choose(FEW_VOTERS, candidates);
    List<RingMember> more = choose(MAX_VOTERS, candidates);
    if (more.size() == MAX_VOTERS && (survivesAnyRack(more) || !survivesAnyRack(chosen))) {
      chosen = more;
    }
    List<NodeId> next = chosen.stream().map(RingMember::node).sorted().toList();
    List<String> names = next.stream().map(NodeId::value).toList();
    return names.equals(state.getKeepersList()) || !Majority.of(next, isReachable)
        ? Optional.empty()
        : Optional.of(
            RingCommand.newBuilder().setKeepers(Keepers.newBuilder().addAllNodes(names)).build());
  }

  /** Racks take turns. Apart from that, voters stay, the reachable ones first. */
  private List<RingMember> choose(int count, List<RingMember> candidates) {
    List<RingMember> chosen = new ArrayList<>();
    Comparator<RingMember> bestFirst =
        Comparator.comparingLong((RingMember member) -> inRackOf(member, chosen))
            .thenComparing(member -> !isVoter(member))
            .thenComparing(member -> !isReachable.test(member.node()))
            .thenComparing(RingMember::node);
    while (chosen.size() < Math.min(count, candidates.size())) {
      chosen.add(
          candidates.stream()
              .filter(member -> !chosen.contains(member))
              .min(bestFirst)
              .orElseThrow());
    }
    return chosen;
  }

  private boolean isVoter(RingMember member) {
    return state.getKeepersList().contains(member.node().value());
  }

  private static long inRackOf(RingMember member, List<RingMember> among) {
    return among.stream().filter(other -> other.rack().equals(member.rack())).count();
  }

  private static boolean survivesAnyRack(List<RingMember> voters) {
    return voters.stream().allMatch(voter -> inRackOf(voter, voters) <= voters.size() / 2);
  }

  /** The shards with the most replicas on nodes that are no members any more go first. */
  private Optional<RingCommand> moves(int movesAtOnce) {
    List<List<NodeId>> rows =
        new ArrayList<>(RingRecords.placement(state, true).table().replicas());
    Set<Integer> moving = new HashSet<>();
    for (Move move : state.getMovesList()) {
      rows.set(move.getShard(), RingRecords.nodes(move.getRow()));
      moving.add(move.getShard());
    }
    Set<NodeId> names = new HashSet<>(members.stream().map(RingMember::node).toList());
    ShardTable expected =
        new ShardTable(state.getTable().getEpoch(), RingRecords.keys(founding), rows);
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
            .sorted(
                Comparator.comparingLong(shard ->
                    -rows.get(shard).stream().filter(node -> !names.contains(node)).count()))
            .toList();
    Moves.Builder next = Moves.newBuilder().setEpoch(state.getTable().getEpoch());
    for (int shard : changed) {
      boolean needsNoRoom = moving.contains(shard) || isLost(shard, names);
      if (needsNoRoom || room > 0) {
        next.addMoves(
            Move.newBuilder().setShard(shard).setRow(RingRecords.row(planned.get(shard))));
        room -= needsNoRoom ? 0 : 1;
      }
    }
    return next.getMovesCount() == 0
        ? Optional.empty()
        : Optional.of(RingCommand.newBuilder().setBegin(next).build());
  }

  /**
   * Returns whether a shard cannot get these nodes, because a new one among them is away. A shard
   * that loses replicas waits for all members, as the plan may keep those that are away.
   */
  private boolean waitsForNode(int shard, List<NodeId> wanted) {
    List<NodeId> nodes = RingRecords.nodes(state.getTable().getRows(shard));
    if (wanted.size() < nodes.size()) {
      return !members.stream().map(RingMember::node).allMatch(isReachable);
    }
    return !wanted.stream().allMatch(isReachable.or(nodes::contains));
  }

  /**
   * Returns whether a shard has no majority without nodes that are away and were given up. It
   * cannot move before one of them is back or the operator recovers it, and must not hold up the
   * others.
   */
  private boolean isLost(int shard, Set<NodeId> memberNames) {
    List<NodeId> nodes = RingRecords.nodes(state.getTable().getRows(shard));
    return !Majority.of(nodes, isReachable.or(memberNames::contains));
  }
}
