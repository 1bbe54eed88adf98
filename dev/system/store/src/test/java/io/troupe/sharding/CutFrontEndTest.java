package io.troupe.sharding;

import static io.troupe.rig.NodeSettings.GUEST;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulator has the other cut links, but no front ends. */
@Tag("full")
class CutFrontEndTest {
  private static final NodeId FIRST = new NodeId("node-1");

  @Test
  void a_front_end_that_is_cut_from_one_node_reaches_all_entities() {
    ProxiedNetwork.whyUnavailable(4).ifPresent(Assumptions::abort);
    try (Rig cluster =
        Rig.of(4)
            .withProxies()
            .settings("troupe.sharding.founding-nodes = [node-1, node-2, node-3]")
            .onStart(Accounts::init)
            .build()) {
      List.of("node-1", "node-2", "node-3").forEach(cluster::startUnready);
      ActorSystem<?> frontEnd = cluster.start("node-4", GUEST);
      List<Shard> shards = get(StoreNode.get(cluster.system("node-2")).shards().open()).all();
      untilAsserted(() -> assertThat(leaders(shards)).contains(FIRST));

      cluster.network().link("node-1", "node-4").cut();
      cluster.network().link("node-4", "node-1").cut();

      untilAsserted(() -> assertThat(leaders(shards)).hasSameSizeAs(shards).doesNotContain(FIRST));
      for (int account = 0; account < 20; account++) {
        assertThat(Accounts.deposit(frontEnd, "a" + account, 5)).isEqualTo(5);
      }
      cluster.heal();
    }
  }

  private static List<NodeId> leaders(List<Shard> shards) {
    return shards.stream().flatMap(shard -> shard.leader().stream()).toList();
  }
}
