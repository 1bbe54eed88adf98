package io.troupe.protocols.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plans after plans: joins, leaves, crashes of several, re-weightings, changed racks, each from the
 * table of the one before. One seed is one sequence; a failure names its seed and step. CI and the
 * soak try more seeds.
 */
class ShardPlannerSequenceTest {
  private static final int SOAK_SEEDS = 200;

  /** Equal weights: even shares, and the least number of moves by counting. */
  @Test
  void ten_nodes_come_and_go_and_the_table_stays_within_a_percent_and_moves_two_percent_at_most() {
    tenNodesComeAndGo(1);
  }

  private static void tenNodesComeAndGo(int seeds) {
    ShardPlanner planner = new ShardPlanner(KeySpace.of(1_021), 3);
    for (int seed = 0; seed < seeds; seed++) {
      Cluster cluster = Cluster.ofEqual(new Random(seed), 10);
      ShardPlan plan = planner.first(cluster.members());
      for (int step = 0; step < 20; step++) {
        ShardTable before = plan.table();
        String context = "seed " + seed + " step " + step + ": " + cluster.change();
        plan = planner.next(cluster.members(), before);

        PlanChecks.check(context, planner, cluster.members(), plan);
        assertThat(Spread.ofReplicas(cluster.members(), plan.table()).maxToShare())
            .as(context)
            .isLessThanOrEqualTo(1.01);
        long least = leastCopies(before, planner.replicas(), cluster.members());
        if (plan.copies() > least * 102 / 100) { // counting does not see every need to move
          least = leastByFlow(before, planner.replicas(), cluster.members());
        }
        assertThat(plan.copies()).as(context).isBetween(least, least * 102 / 100);
      }
    }
  }

  @Test
  void weights_and_racks_change_and_every_plan_keeps_what_it_promises() {
    weightsAndRacksChange(2);
  }

  private static void weightsAndRacksChange(int seeds) {
    ShardPlanner planner = new ShardPlanner(KeySpace.of(257), 3);
    for (int seed = 0; seed < seeds; seed++) {
      Cluster cluster = Cluster.ofWeightsAndRacks(new Random(seed), 30);
      ShardPlan plan = planner.first(cluster.members());
      for (int step = 0; step < 15; step++) {
        String context = "seed " + seed + " step " + step + ": " + cluster.change();
        plan = planner.next(cluster.members(), plan.table());

        PlanChecks.check(context, planner, cluster.members(), plan);
      }
    }
  }

  /** Against {@link FlowOracle}: not two percent, but none at all. */
  @Test
  void no_plan_copies_more_than_the_minimum_cost_flow_by_the_book() {
    noPlanCopiesMoreThanTheFlow(8);
  }

  private static void noPlanCopiesMoreThanTheFlow(int seeds) {
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(seed);
      ShardPlanner planner = new ShardPlanner(KeySpace.of(31), 1 + random.nextInt(4));
      Cluster cluster = Cluster.ofWeightsAndRacks(random, 8);
      ShardPlan plan = planner.first(cluster.members());
      for (int step = 0; step < 10; step++) {
        ShardTable before = plan.table();
        String context = "seed " + seed + " step " + step + ": " + cluster.change();
        plan = planner.next(cluster.members(), before);

        assertThat(plan.copies())
            .as(context)
            .isEqualTo(leastByFlow(before, planner.replicas(), cluster.members()));
      }
    }
  }

  @Tag("ci")
  @Test
  void all_of_this_holds_for_more_sequences() {
    tenNodesComeAndGo(8);
    weightsAndRacksChange(16);
    noPlanCopiesMoreThanTheFlow(60);
  }

  @Tag("soak")
  @Test
  void all_of_this_holds_for_many_more_sequences() {
    tenNodesComeAndGo(SOAK_SEEDS);
    weightsAndRacksChange(SOAK_SEEDS);
    noPlanCopiesMoreThanTheFlow(SOAK_SEEDS);
  }

  /** A replica that no member holds is copied; so is what a node lacks to its share. */
  private static long leastCopies(ShardTable before, int replicas, List<RingMember> members) {
    Map<NodeId, Integer> held = new HashMap<>();
    Set<NodeId> nodes = new HashSet<>(members.stream().map(RingMember::node).toList());
    int placed = Math.min(replicas, members.size());
    long missing = 0;
    for (List<NodeId> row : before.replicas()) {
      List<NodeId> left = row.stream().filter(nodes::contains).toList();
      left.forEach(node -> held.merge(node, 1, Integer::sum));
      missing += Math.max(0, placed - left.size());
    }
    int share = before.replicas().size() * placed / members.size();
    long lacking =
        nodes.stream().mapToLong(node -> Math.max(0, share - held.getOrDefault(node, 0))).sum();
    return Math.max(missing, lacking);
  }

  private static long leastByFlow(ShardTable before, int replicas, List<RingMember> members) {
    List<NodeId> nodes = members.stream().map(RingMember::node).toList();
    List<Rack> racks =
        new ArrayList<>(new TreeSet<>(members.stream().map(RingMember::rack).toList()));
    int placed = Math.min(replicas, members.size());
    Racks numbered = Racks.of(members);
    int perRack = numbered.replicasPerRack(placed);
    ReplicaShares shares =
        ReplicaShares.of(before.replicas().size(), placed, members, numbered, perRack);
    int[][] membersOf =
        racks.stream()
            .map(rack ->
                IntStream.range(0, nodes.size())
                    .filter(i -> members.get(i).rack().equals(rack))
                    .toArray())
            .toArray(int[][]::new);
    return FlowOracle.leastCost(
        new FlowNetwork(
            before.replicas().stream()
                .map(row -> row.stream().mapToInt(nodes::indexOf).filter(i -> i >= 0).toArray())
                .toArray(int[][]::new),
            placed,
            IntStream.range(0, nodes.size()).map(shares::low).toArray(),
            IntStream.range(0, nodes.size()).map(shares::high).toArray(),
            members.stream().mapToInt(member -> racks.indexOf(member.rack())).toArray(),
            membersOf,
            perRack,
            (row, group) -> membersOf[group]));
  }
}
