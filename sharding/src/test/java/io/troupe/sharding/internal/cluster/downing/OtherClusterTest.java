package io.troupe.sharding.internal.cluster.downing;

import static io.troupe.sharding.internal.cluster.downing.Stores.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node a, whose cluster has the member 1, gets reports from b and c. */
class OtherClusterTest {
  private static final int DOWN_AFTER = 8;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                        | b | c | reports | not counting | joined | ends
          both are in another cluster   | 2 | 2 | 20 | '' | true  | true
          both are in this cluster      | 1 | 1 | 20 | '' | true  | false
          one is in another cluster     | 1 | 2 | 20 | '' | true  | false
          each has a cluster of its own | 2 | 3 | 20 | '' | true  | false
          both are in no cluster        | 0 | 0 | 20 | '' | true  | false
          the reports end               | 2 | 2 | 4  | '' | true  | false
          one is being filled           | 2 | 2 | 20 | c  | true  | false
          this node can still join them | 2 | 2 | 20 | '' | false | false
          """)
  void a_member_ends_only_if_a_quorum_stays_in_one_other_cluster(
      String name,
      long b,
      long c,
      int reports,
      String notCounting,
      boolean hasJoined,
      boolean ends) {
    OtherCluster other = new OtherCluster(DOWN_AFTER, () -> Set.copyOf(nodes(notCounting)));
    StoreView store = Stores.view(new NodeId("a"), Stores.THREE, nodes("bc"));

    for (int round = 1; round <= 2 * DOWN_AFTER; round++) {
      if (round <= reports) {
        other.onReport(new NodeId("b"), b);
        other.onReport(new NodeId("c"), c);
      }
      assertThat(other.hasQuorum(store, hasJoined ? Set.of(1L) : Set.of()))
          .as("%s, round %d", name, round)
          .isEqualTo(ends && round > DOWN_AFTER);
    }
  }
}
