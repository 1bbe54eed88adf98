package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.rig.NodeSettings;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pekko's own Cluster Sharding, without anything else of Troupe. */
@Timeout(120)
@Tag("ci")
class TableAllocationStrategyTest {
  private static final int SHARDS = 20;
  private static final int ENTITIES = 400;
  private static final EntityTypeKey<String> KEY = EntityTypeKey.create(String.class, "entity");

  /** Returns a cluster whose nodes have no troupe.node-id, and so run nothing of Troupe. */
  private static TestCluster build(Path directory) {
    return TestCluster.in(directory)
        .size(1)
        .settings(NodeSettings.UNNAMED)
        .settings(
            "pekko.cluster.sharding { number-of-shards = %d, rebalance-interval = 200ms }"
                .formatted(SHARDS))
        .onStart(system ->
            ClusterSharding.get(system)
                .init(
                    Entity.of(KEY, context -> Behaviors.<String>empty())
                        .withAllocationStrategy(TableAllocationStrategy.of(system))))
        .build();
  }

  private static int shardsAt(ActorSystem<?> system) {
    TestProbe<CurrentShardRegionState> probe = TestProbe.create(system);
    ClusterSharding.get(system).shardState().tell(new GetShardRegionState(KEY, probe.ref()));
    return probe.receiveMessage().getShards().size();
  }

  @Test
  void a_role_that_is_no_weight_is_named_on_its_node(@TempDir Path directory) {
    try (TestCluster cluster = build(directory)) {
      assertThatThrownBy(() -> cluster.start("node-1", "pekko.cluster.roles = [weight-heavy]"))
          .hasMessageContaining("pekko.cluster.roles: \"weight-heavy\" is not a valid weight");
    }
  }

  @Test
  void long_host_names_that_differ_at_their_beginning_are_different_nodes() {
    String domain = ".bank-headless.production-payments-europe.svc.cluster.local";

    assertThat(TableAllocationStrategy.nodeAt(new Address("pekko", "s", "bank-0" + domain, 25520)))
        .isNotEqualTo(
            TableAllocationStrategy.nodeAt(new Address("pekko", "s", "bank-1" + domain, 25520)));
  }

  @Test
  void a_heavier_node_that_joins_gets_its_share_of_the_shards(@TempDir Path directory) {
    try (TestCluster cluster = build(directory)) {
      ActorSystem<?> light = cluster.start("node-1", "pekko.cluster.roles = [weight-1]");
      IntStream.range(0, ENTITIES)
          .forEach(i -> ClusterSharding.get(light).entityRefFor(KEY, "e" + i).tell("start"));
      untilAsserted(() -> assertThat(shardsAt(light)).isEqualTo(SHARDS));

      ActorSystem<?> heavy = cluster.start("node-2", "pekko.cluster.roles = [weight-3]");

      untilAsserted(
          () -> assertThat(shardsAt(heavy)).isBetween(SHARDS * 3 / 4 - 1, SHARDS * 3 / 4 + 1));
    }
  }
}
