package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.Rack;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.ShardPlanner;
import io.troupe.protocols.ring.ShardTable;
import io.troupe.sharding.internal.cluster.health.Reports;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.Proposal;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingQuery;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.SetReplicas;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ring group's machine and what its leader plans, without a group. */
@Tag("ci")
class PlanningTest {
  private static final int SHARDS = 31;
  private static final int MOVES = 4;
  private static final long FOUNDED_MILLIS = 1_000;

  private final RingMachine machine = new RingMachine(state -> {});
  private final Set<String> away = new HashSet<>();
  private long index;

  private static List<RingMember> members(String... names) {
    return Stream.of(names).map(name -> RingMember.of(new NodeId(name))).toList();
  }

  private RingState write(RingCommand.Builder command) {
    return machine.apply(command.setMillis(FOUNDED_MILLIS).build(), ++index);
  }

  private RingState state() {
    return machine.query(RingQuery.getDefaultInstance());
  }

  /** Returns nodes whose rack is the first letter of their name. */
  private static List<RingMember> inRacks(String... names) {
    return members(names).stream()
        .map(member -> member.in(new Rack(member.node().value().substring(0, 1))))
        .toList();
  }

  private void found(String... names) {
    found(members(names));
  }

  private void found(List<RingMember> founders) {
    Founding founding = RingRecords.founding(founders, KeySpace.of(SHARDS), 3);
    for (RingMember founder : founders) {
      String name = founder.node().value();
      write(
          RingCommand.newBuilder()
              .setPropose(Proposal.newBuilder().setNode(name).setFounding(founding)));
    }
    plan();
  }

  private void join(String name) {
    write(RingCommand.newBuilder().setJoin(RingRecords.record(members(name).get(0))));
  }

  private void drain(String name) {
    write(RingCommand.newBuilder().setDrain(name));
  }

  /** Plans all that can be planned before a move is finished. */
  private void plan() {
    Optional<RingCommand> next = Planning.next(state(), MOVES, this::isReachable);
    while (next.isPresent()) {
      RingState before = state();
      assertThat(write(next.get().toBuilder())).isNotEqualTo(before);
      next = Planning.next(state(), MOVES, this::isReachable);
    }
    assertThat(possibleMoves()).hasSizeLessThanOrEqualTo(MOVES);
  }

  private boolean isReachable(NodeId node) {
    return !away.contains(node.value());
  }

  private long replicasLeft(int shard) {
    return RingRecords.placement(state(), true).nodesOf(shard).stream()
        .filter(this::isReachable)
        .count();
  }

  /** Returns the moves of the shards that have a majority, and whose new nodes are there. */
  private List<Move> possibleMoves() {
    return state().getMovesList().stream()
        .filter(move -> replicasLeft(move.getShard()) >= 2)
        .filter(move -> coming(move).stream().allMatch(this::isReachable))
        .toList();
  }

  private Set<NodeId> coming(Move move) {
    Set<NodeId> coming = new HashSet<>(RingRecords.nodes(move.getRow()));
    coming.removeAll(RingRecords.placement(state(), true).nodesOf(move.getShard()));
    return coming;
  }

  private int heldBy(String node) {
    return RingRecords.placement(state(), true).heldBy(new NodeId(node));
  }

  private void lose(String node) {
    away.add(node);
    write(RingCommand.newBuilder().setReplace(node));
    plan();
  }

  /** Lets groups move, in any order, until there is nothing to do; returns the copies made. */
  private int settle(Random random) {
    int copies = 0;
    plan();
    while (!possibleMoves().isEmpty()) {
      Move move = possibleMoves().get(random.nextInt(possibleMoves().size()));
      copies += coming(move).size();
      write(RingCommand.newBuilder().setFinish(move));
      plan();
    }
    return copies;
  }

  private Set<String> holders() {
    return RingRecords.placement(state(), true).table().replicas().stream()
        .flatMap(List::stream)
        .map(NodeId::value)
        .collect(Collectors.toSet());
  }

  private static RingCommand.Builder setReplicas(int from, int to) {
    return RingCommand.newBuilder()
        .setSetReplicas(SetReplicas.newBuilder().setFrom(from).setTo(to));
  }

  private List<List<NodeId>> rows() {
    return RingRecords.placement(state(), true).table().replicas();
  }

  @Test
  void a_rise_copies_only_the_new_replicas_and_a_lowering_copies_none() {
    found("a", "b", "c", "d", "e");

    write(setReplicas(3, 5));
    assertThat(settle(new Random(1))).isEqualTo(2 * SHARDS);
    assertThat(rows()).allMatch(row -> row.size() == 5);
    drain("e");
    assertThat(state().getDrainedList()).isEmpty();

    write(setReplicas(5, 3));
    assertThat(settle(new Random(1))).isZero();
    assertThat(rows()).allMatch(row -> row.size() == 3);
  }

  @Test
  void no_shard_begins_to_lose_replicas_until_an_absent_member_is_replaced() {
    found("a", "b", "c", "d", "e");
    write(setReplicas(3, 5));
    settle(new Random(1));

    write(setReplicas(5, 3));
    away.add("a");
    plan();
    assertThat(state().getMovesList()).isEmpty();
    assertThat(health().problems().toString()).contains("the lowering to 3 replicas waits");

    lose("a");
    settle(new Random(1));
    assertThat(rows()).allMatch(row -> row.size() == 3);
    assertThat(holders()).doesNotContain("a");
  }

  @Test
  void a_change_of_replicas_is_ignored_if_it_is_outdated_or_members_are_missing() {
    found("a", "b", "c", "d");
    RingState before = state();

    assertThat(write(setReplicas(3, 5))).isEqualTo(before);
    assertThat(write(setReplicas(5, 4))).isEqualTo(before);
    assertThat(write(setReplicas(3, 0))).isEqualTo(before);
  }

  @Test
  void health_says_if_racks_leave_the_ring_group_weaker_than_five_replicas() {
    found(inRacks("a1", "a2", "a3", "b1", "c1"));
    write(setReplicas(3, 5));
    settle(new Random(1));
    assertThat(health().problems().toString()).contains("ring has only the voters [a1, b1, c1]");

    write(RingCommand.newBuilder().setJoin(RingRecords.record(inRacks("b2").get(0))));
    settle(new Random(1));
    assertThat(health().problems()).isEmpty();
  }

  @Test
  void the_number_of_replicas_has_the_bytes_of_level_4() {
    HexFormat hex = HexFormat.of();

    assertThat(Path.of("src/test/resources/golden/ring-level-4.txt"))
        .hasContent(
            "command "
                + hex.formatHex(setReplicas(3, 5).build().toByteArray())
                + "\nstate "
                + hex.formatHex(RingState.newBuilder().setReplicas(5).build().toByteArray()));
  }

  @Test
  void a_node_that_comes_costs_no_more_copies_than_it_must() {
    found("a", "b", "c");
    ShardTable before = RingRecords.placement(state(), true).table();
    int least =
        new ShardPlanner(before.keys(), 3)
            .next(members("a", "b", "c", "d"), before).moves().stream().mapToInt(move -> 1).sum();

    join("d");

    assertThat(settle(new Random(1))).isLessThanOrEqualTo(Math.max(least, SHARDS * 3 / 4 + 1));
    assertThat(holders()).containsExactlyInAnyOrder("a", "b", "c", "d");
  }

  /** New nodes must get a fifth each, and all that a node held must be copied when it goes. */
  @Test
  void from_three_nodes_to_five_and_back_at_most_two_percent_more_is_copied_than_must_be() {
    fromThreeNodesToFiveAndBack(3);
  }

  private static void fromThreeNodesToFiveAndBack(int seeds) {
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(seed);
      PlanningTest cluster = new PlanningTest();
      cluster.found("a", "b", "c");
      cluster.join("d");
      cluster.plan();
      cluster.join("e");
      int copies = cluster.settle(random);
      int least = 2 * (3 * SHARDS / 5) + cluster.heldBy("b");
      cluster.lose("b");
      copies += cluster.settle(random);
      least += cluster.heldBy("a");
      cluster.drain("a");
      copies += cluster.settle(random);

      assertThat(copies).as("seed " + seed).isBetween(least, least * 102 / 100);
    }
  }

  @Test
  void shards_that_have_lost_their_majority_do_not_hold_up_the_repair_of_the_others() {
    found("a", "b", "c", "d", "e");

    lose("a");
    lose("b");
    settle(new Random(1));

    assertThat(IntStream.range(0, SHARDS).mapToLong(this::replicasLeft)).containsOnly(1L, 3L);
    assertThat(state().getMovesCount()).isGreaterThan(MOVES);
  }

  @Test
  void health_names_the_nodes_that_are_away_and_the_shards_that_need_them() {
    found("a", "b", "c");
    assertThat(health().problems()).isEmpty();

    away.add("a");
    assertThat(health().findings())
        .containsExactly(
            new Finding(
                "node-unreachable",
                Finding.Severity.WARNING,
                List.of(new NodeId("a")),
                "a is silent, and may still run. All 31 shards are served, with two of three"
                    + " replicas",
                "check its machine and the network"));

    away.add("b");
    assertThat(health().unavailable()).hasSize(SHARDS);
    assertThat(health().findings())
        .map(Finding::code)
        .containsExactly("shards-unavailable", "node-unreachable");
    assertThat(health().degraded()).isEmpty();
    assertThat(health().canMove()).isFalse();
  }

  @Test
  void h9_health_says_when_one_rack_holds_a_majority() {
    found("a", "b", "c");

    Map.of("a", "left", "b", "left", "c", "right")
        .forEach((node, rack) ->
            write(
                RingCommand.newBuilder()
                    .setJoin(
                        RingRecords.record(new RingMember(new NodeId(node), 1, new Rack(rack))))));

    assertThat(health().problems())
        .singleElement()
        .asString()
        .contains("too few racks", "its quorum");
  }

  private Health health() {
    return Reports.healthWithoutAny(RingRecords.placement(state(), true), this::isReachable);
  }

  @Test
  void a_drained_node_holds_nothing_in_the_end_and_gets_its_share_when_it_is_admitted() {
    found("a", "b", "c", "d");
    drain("a");
    settle(new Random(1));
    join("a");
    settle(new Random(1));

    assertThat(holders()).containsExactlyInAnyOrder("b", "c", "d");
    assertThat(state().getKeepersList()).doesNotContain("a");

    write(RingCommand.newBuilder().setAdmit("a"));
    join("a");
    settle(new Random(1));
    assertThat(holders()).contains("a");
  }

  @Test
  void no_node_is_drained_or_replaced_that_the_replicas_need() {
    found("a", "b", "c");
    RingState before = state();

    drain("a");
    write(RingCommand.newBuilder().setReplace("a"));

    assertThat(state()).isEqualTo(before);
  }

  @Test
  void a_node_that_was_replaced_gets_its_share_when_it_is_back() {
    found("a", "b", "c", "d");
    write(RingCommand.newBuilder().setReplace("a"));
    settle(new Random(1));
    assertThat(holders()).containsExactlyInAnyOrder("b", "c", "d");

    join("a");
    settle(new Random(1));

    assertThat(holders()).containsExactlyInAnyOrder("a", "b", "c", "d");
  }

  @Test
  void a_node_that_is_lost_while_shards_move_to_it_does_not_hold_them_up() {
    found("a", "b", "c");
    join("d");
    plan();
    write(RingCommand.newBuilder().setReplace("d"));

    settle(new Random(1));

    assertThat(holders()).containsExactlyInAnyOrder("a", "b", "c");
  }

  @Test
  void moves_to_a_node_that_is_away_hold_up_no_others_and_go_on_when_it_is_back() {
    found("a", "b", "c");
    join("d");
    plan();
    away.add("d");

    join("e");
    settle(new Random(1));

    assertThat(heldBy("e")).isGreaterThan(MOVES);
    assertThat(state().getMovesCount()).isLessThanOrEqualTo(MOVES);

    away.clear();
    settle(new Random(1));
    assertThat(Stream.of("a", "b", "c", "d", "e").map(this::heldBy)).containsOnly(18, 19);
  }

  @ParameterizedTest
  @CsvSource({"a1 a2 a3 b1 b2 b3 c1 c2 c3, 5", "a1 a2 b1 c1, 3", "a1 a2 a3 b1 c1, 3"})
  void the_ring_keeps_its_majority_when_any_one_of_three_racks_is_lost(String nodes, int keepers) {
    found(inRacks(nodes.split(" ")));

    assertThat(state().getKeepersList()).hasSize(keepers);
    for (String rack : List.of("a", "b", "c")) {
      away.clear();
      Stream.of(nodes.split(" ")).filter(node -> node.startsWith(rack)).forEach(away::add);
      assertThat(health().canMove()).as("without rack " + rack).isTrue();
    }
  }

  @Test
  void keepers_stay_while_they_are_members_and_a_new_one_is_a_node_that_is_there() {
    found("c", "d", "e", "f", "g");
    join("a");
    join("b");
    away.add("a");
    plan();
    assertThat(state().getKeepersList()).containsExactly("c", "d", "e", "f", "g");

    drain("c");
    plan();

    assertThat(state().getKeepersList()).containsExactly("b", "d", "e", "f", "g");
  }

  @Test
  void of_five_keepers_three_stay_that_are_there() {
    found("a", "b", "c", "d", "e");
    away.add("a");

    drain("e");
    plan();

    assertThat(state().getKeepersList()).containsExactly("b", "c", "d");
  }

  @Test
  void a_node_that_is_away_becomes_no_keeper_for_the_sake_of_its_rack() {
    found(inRacks("a1", "a2", "b1", "b2", "c1", "c2"));
    away.add("c2");

    drain("c1");
    plan();
    assertThat(state().getKeepersList()).doesNotContain("c1", "c2");

    away.clear();
    plan();
    assertThat(state().getKeepersList()).contains("c2");
  }

  @Test
  void keepers_do_not_change_to_such_of_which_most_are_away() {
    found(inRacks("a1", "a2", "a3", "b1", "b2", "c1"));
    List<String> before = state().getKeepersList();
    away.addAll(List.of("b1", "c1"));

    drain("b2");
    plan();

    assertThat(state().getKeepersList()).isEqualTo(before);
  }

  @Test
  void the_short_answer_to_a_node_that_is_up_to_date_names_the_store() {
    found("a", "b", "c");

    RingState answer = machine.query(RingQuery.newBuilder().setKnown(state().getVersion()).build());

    assertThat(answer.hasTable()).isFalse();
    assertThat(answer.getFoundedMillis()).isEqualTo(FOUNDED_MILLIS);
  }

  @Test
  void whoever_comes_and_leaves_each_shard_has_its_replicas_in_the_end() {
    nodesComeAndLeave(8);
  }

  @Test
  void the_rules_for_nodes_that_come_and_leave_hold_under_more_seeds() {
    fromThreeNodesToFiveAndBack(20);
    nodesComeAndLeave(50);
  }

  private static void nodesComeAndLeave(int seeds) {
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(seed);
      PlanningTest cluster = new PlanningTest();
      cluster.found("n1", "n2", "n3");
      for (int step = 0; step < 30; step++) {
        String name = "n" + (1 + random.nextInt(9));
        if (random.nextBoolean()) {
          cluster.write(RingCommand.newBuilder().setAdmit(name));
          cluster.join(name);
        } else {
          cluster.drain(name);
        }
        cluster.plan();
        if (cluster.state().getMovesCount() > 0 && random.nextBoolean()) {
          cluster.write(RingCommand.newBuilder().setFinish(cluster.state().getMoves(0)));
        }
      }
      cluster.settle(random);

      RingState end = cluster.state();
      Set<String> members =
          end.getMembersList().stream().map(it -> it.getNode()).collect(Collectors.toSet());
      Placement placement = RingRecords.placement(end, true);
      assertThat(IntStream.range(0, SHARDS).mapToObj(placement::nodesOf))
          .as("seed " + seed)
          .allMatch(row -> row.size() == Math.min(3, members.size()))
          .allMatch(row -> row.stream().allMatch(node -> members.contains(node.value())));
    }
  }
}
