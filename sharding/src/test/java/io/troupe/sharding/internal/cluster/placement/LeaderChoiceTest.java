package io.troupe.sharding.internal.cluster.placement;

import static io.troupe.sharding.internal.cluster.fitness.FitnessVerdict.FIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.UsedTypes.Use;
import io.troupe.sharding.internal.cluster.fitness.Fitness;
import io.troupe.sharding.internal.cluster.fitness.FitnessVerdict;
import io.troupe.sharding.internal.cluster.fitness.Handicap;
import io.troupe.sharding.internal.cluster.health.Candidate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LeaderChoiceTest {
  private static final List<NodeId> NODES = Stream.of("a", "b", "c").map(NodeId::new).toList();
  private static final List<String> TYPES = List.of("Cart", "Order", "workers", "Unused");
  private static final Set<Use> USES =
      Set.of(
          new Use("Cart", true, Set.of()),
          new Use("Order", true, Set.of()),
          new Use("workers", false, Set.of(0)));

  private static final int SAME_TYPES = (1 << 12) - 1;
  private static final FitnessVerdict CUT = new FitnessVerdict(new Handicap(1, false), true);
  private static final FitnessVerdict STARVED = new FitnessVerdict(new Handicap(0, true), true);
  private static final FitnessVerdict ON_PROBATION = new FitnessVerdict(Handicap.NONE, true);

  static Stream<List<FitnessVerdict>> standings() {
    return Stream.of(
        List.of(FIT, FIT, FIT), List.of(CUT, STARVED, FIT), List.of(FIT, CUT, STARVED));
  }

  /** L13, for all ways in which three nodes can have four types. The table prefers the first. */
  @ParameterizedTest
  @MethodSource("standings")
  void a_shard_never_returns_to_a_node_and_ends_where_all_asked_types_run_if_it_can(
      List<FitnessVerdict> standings) {
    for (int bits = 0; bits < 1 << 12; bits++) {
      Map<NodeId, Candidate> nodes = candidates(bits);
      List<NodeId> leaders = new ArrayList<>();
      Optional<NodeId> next = Optional.of(NODES.get(1));
      while (next.isPresent()) {
        NodeId self = next.get();
        assertThat(leaders).as("%s", nodes).doesNotContain(self);
        leaders.add(self);
        LeaderChoice choice = choice(self, nodes, standings);
        Optional<NodeId> preferred =
            Optional.of(NODES.get(0)).filter(it -> !it.equals(self) && choice.mayTake(it, 0));
        next = choice.betterLeader(0, NODES, true).or(() -> preferred);
      }
      Candidate last = Objects.requireNonNull(nodes.get(leaders.get(leaders.size() - 1)));
      assertThat(hasAskedTypes(last))
          .as("%s", nodes)
          .isEqualTo(nodes.values().stream().anyMatch(LeaderChoiceTest::hasAskedTypes));
    }
  }

  @Test
  void a_leader_with_a_handicap_passes_the_shard_to_the_fittest_holder() {
    assertThat(atFirst(CUT, STARVED, FIT).betterLeader(0, NODES, false)).contains(NODES.get(2));
    assertThat(atFirst(CUT, ON_PROBATION, FIT).betterLeader(0, NODES, false))
        .contains(NODES.get(2));
    assertThat(atFirst(CUT, STARVED, CUT).betterLeader(0, NODES, false)).contains(NODES.get(1));
    assertThat(atFirst(CUT, CUT, CUT).betterLeader(0, NODES, false)).isEmpty();
    assertThat(atFirst(ON_PROBATION, FIT, FIT).betterLeader(0, NODES, false)).isEmpty();
  }

  @Test
  void a_node_that_is_not_fit_gets_a_shard_only_if_no_other_can_lead() {
    for (FitnessVerdict unfit : List.of(CUT, STARVED, ON_PROBATION)) {
      assertThat(atFirst(FIT, unfit, FIT).mayTake(NODES.get(1), 0)).isFalse();
      assertThat(atFirst(FIT, unfit, FIT).successors(0)).containsExactly(NODES.get(2));
      assertThat(atFirst(FIT, unfit, unfit).successors(0)).isEmpty();
    }
  }

  private static LeaderChoice atFirst(FitnessVerdict... standings) {
    return choice(NODES.get(0), candidates(SAME_TYPES), List.of(standings));
  }

  private static LeaderChoice choice(
      NodeId self, Map<NodeId, Candidate> nodes, List<FitnessVerdict> standings) {
    Map<NodeId, FitnessVerdict> others = new TreeMap<>();
    NODES.forEach(node -> others.put(node, standings.get(NODES.indexOf(node))));
    Handicap own = others.remove(self).handicap();
    return new LeaderChoice(self, nodes, USES, nodes.keySet(), new Fitness(own, others, FIT));
  }

  private static boolean hasAskedTypes(Candidate node) {
    return node.types().containsAll(List.of("Cart", "Order"));
  }

  private static Map<NodeId, Candidate> candidates(int bits) {
    Map<NodeId, Candidate> nodes = new TreeMap<>();
    for (NodeId node : NODES) {
      int own = bits >> (TYPES.size() * nodes.size());
      Set<String> types =
          TYPES.stream()
              .filter(it -> (own & (1 << TYPES.indexOf(it))) != 0)
              .collect(Collectors.toSet());
      nodes.put(node, new Candidate(types, shard -> true));
    }
    return nodes;
  }
}
