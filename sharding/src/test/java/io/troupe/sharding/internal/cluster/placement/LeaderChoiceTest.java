package io.troupe.sharding.internal.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.Candidate;
import io.troupe.sharding.internal.common.UsedTypes.Use;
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

class LeaderChoiceTest {
  private static final List<NodeId> NODES = Stream.of("a", "b", "c").map(NodeId::new).toList();
  private static final List<String> TYPES = List.of("Cart", "Order", "workers", "Unused");
  private static final Set<Use> USES =
      Set.of(
          new Use("Cart", true, Set.of()),
          new Use("Order", true, Set.of()),
          new Use("workers", false, Set.of(0)));

  /** L13, for all ways in which three nodes can have four types. The table prefers the first. */
  @Test
  void a_shard_never_returns_to_a_node_and_ends_where_all_asked_types_run_if_it_can() {
    for (int bits = 0; bits < 1 << 12; bits++) {
      Map<NodeId, Candidate> nodes = candidates(bits);
      List<NodeId> leaders = new ArrayList<>();
      Optional<NodeId> next = Optional.of(NODES.get(1));
      while (next.isPresent()) {
        NodeId self = next.get();
        assertThat(leaders).as("%s", nodes).doesNotContain(self);
        leaders.add(self);
        LeaderChoice choice = new LeaderChoice(self, nodes, USES, nodes.keySet());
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
