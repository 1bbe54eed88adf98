package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A developer tries a second node beside the one that has founded the store. */
@Tag("full")
class TriedNodeTest {
  @Test
  void the_founder_goes_on_with_all_events_when_the_second_node_has_left() {
    try (Rig cluster = Rig.of(1).onStart(Accounts::init).start()) {
      Accounts.deposit(cluster.system(), "anna", 1);
      cluster.start("node-2");
      until(
          "all shards have two replicas",
          () -> StoreNode.get(cluster.system()).ring().placement().orElseThrow(),
          now -> now.table().replicas().stream().allMatch(row -> row.size() == 2));
      Accounts.deposit(cluster.system("node-2"), "anna", 10);

      cluster.stop("node-2");

      assertThat(Accounts.deposit(cluster.system(), "anna", 100)).isEqualTo(111);
    }
  }
}
