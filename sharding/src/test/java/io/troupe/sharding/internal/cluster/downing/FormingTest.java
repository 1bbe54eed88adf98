package io.troupe.sharding.internal.cluster.downing;

import static io.troupe.sharding.internal.cluster.downing.Stores.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first seed node is a. */
class FormingTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                                  | store | seeds | heard | outside | waited | forms
          all nodes have started again            | abc   | bc | bc | bc | false | true
          one has not answered yet                | abc   | bc | b  | b  | false | false
          one stays away                          | abc   | bc | b  | b  | true  | true
          one runs, and is slow to answer         | abc   | bc | bc | b  | true  | false
          nobody answers                          | abc   | bc | '' | '' | true  | false
          the seed nodes are a minority           | abcde | b  | b  | b  | true  | false
          a seed node without replicas is silent  | abc   | bx | bc | bc | false | false
          """)
  void a_cluster_is_formed_only_if_no_peer_may_be_in_one(
      String name,
      String store,
      String seeds,
      String heard,
      String outside,
      boolean hasWaited,
      boolean forms) {
    StoreView view =
        Stores.view(new NodeId("a"), Stores.placement(store, store, store), nodes(heard));

    assertThat(
            Forming.isSafe(view, addresses(seeds), Set.copyOf(addresses(outside)), true, hasWaited))
        .as(name)
        .isEqualTo(forms);
  }

  @Test
  void a_node_whose_store_waits_for_the_cluster_goes_by_the_seed_nodes() {
    StoreView view = Stores.view(new NodeId("a"), Stores.THREE, List.of());

    assertThat(Forming.isSafe(view, addresses("b"), Set.copyOf(addresses("b")), false, true))
        .isTrue();
    assertThat(Forming.isSafe(view, addresses("b"), Set.of(), false, true)).isFalse();
  }

  private static List<String> addresses(String letters) {
    return nodes(letters).stream().map(Stores::address).toList();
  }
}
