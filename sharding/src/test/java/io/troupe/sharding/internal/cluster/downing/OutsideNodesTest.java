package io.troupe.sharding.internal.cluster.downing;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OutsideNodesTest {
  private final OutsideNodes outside = new OutsideNodes(Duration.ofNanos(10));
  private final StoreView store = Stores.view(new NodeId("a"), Stores.THREE, Stores.nodes("b"));
  private final Set<String> alone = Set.of(Stores.address(new NodeId("a")));

  @Test
  void a_node_that_runs_outside_for_longer_than_joining_takes_is_a_problem() {
    assertThat(outside.check(store, alone, 0)).isEmpty();
    assertThat(outside.check(store, alone, 10))
        .map(Finding::line)
        .singleElement()
        .asString()
        .contains("two Pekko Clusters", "[b] and a");
  }

  @Test
  void a_restart_is_advised_only_while_no_node_is_away() {
    StoreView whole = Stores.view(new NodeId("a"), Stores.THREE, Stores.nodes("bc"));
    outside.check(store, alone, 0);

    assertThat(outside.check(store, alone, 10).get(0).line())
        .contains("away first")
        .doesNotContain("restart the smaller side");
    assertThat(outside.check(whole, alone, 10).get(0).line()).contains("restart the smaller side");
  }

  @Test
  void the_time_begins_again_when_it_has_joined() {
    outside.check(store, alone, 0);

    assertThat(outside.check(store, Set.of(Stores.address(new NodeId("b"))), 10)).isEmpty();
    assertThat(outside.check(store, alone, 11)).isEmpty();
  }
}
