package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pekko's own Cluster Sharding, without anything else of Troupe. */
@Timeout(120)
class TableAllocationStrategyTest {
  private static final int SHARDS = 20;
  private static final int ENTITIES = 400;
  private static final EntityTypeKey<String> KEY = EntityTypeKey.create(String.class, "entity");

  private static Config config(String role) {
    return ConfigFactory.parseString(
            """
            pekko.actor.provider = cluster
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            pekko.cluster.roles = ["%s"]
            pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
            pekko.cluster.sharding { number-of-shards = %d, rebalance-interval = 200ms }
            pekko.coordinated-shutdown { exit-jvm = off, run-by-jvm-shutdown-hook = off }
            """
                .formatted(role, SHARDS))
        .withFallback(ConfigFactory.load());
  }

  private static ActorTestKit start(String role) {
    ActorTestKit kit = ActorTestKit.create("stock", config(role));
    ClusterSharding.get(kit.system())
        .init(
            Entity.of(KEY, context -> Behaviors.<String>empty())
                .withAllocationStrategy(TableAllocationStrategy.of(kit.system())));
    return kit;
  }

  private static int shardsAt(ActorTestKit kit) {
    TestProbe<CurrentShardRegionState> probe = kit.createTestProbe();
    ClusterSharding.get(kit.system()).shardState().tell(new GetShardRegionState(KEY, probe.ref()));
    return probe.receiveMessage().getShards().size();
  }

  @Test
  void a_role_that_is_no_weight_is_named_on_its_node() {
    ActorTestKit kit = ActorTestKit.create("stock", config("weight-heavy"));
    try {
      assertThatThrownBy(() -> TableAllocationStrategy.of(kit.system()))
          .hasMessageContaining("pekko.cluster.roles: \"weight-heavy\" is not a valid weight");
    } finally {
      kit.shutdownTestKit();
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
  void a_heavier_node_that_joins_gets_its_share_of_the_shards() {
    ActorTestKit light = start("weight-1");
    ActorTestKit heavy = start("weight-3");
    try {
      ActorSystem<?> first = light.system();
      Cluster.get(first).manager().tell(new Join(Cluster.get(first).selfMember().address()));
      IntStream.range(0, ENTITIES)
          .forEach(i -> ClusterSharding.get(first).entityRefFor(KEY, "e" + i).tell("start"));
      TestProbe<?> patient = light.createTestProbe();
      patient.awaitAssert(
          Duration.ofSeconds(30),
          () -> {
            assertThat(shardsAt(light)).isEqualTo(SHARDS);
            return true;
          });

      Cluster.get(heavy.system())
          .manager()
          .tell(new Join(Cluster.get(first).selfMember().address()));

      patient.awaitAssert(
          Duration.ofSeconds(60),
          () -> {
            assertThat(shardsAt(heavy)).isBetween(SHARDS * 3 / 4 - 1, SHARDS * 3 / 4 + 1);
            return true;
          });
    } finally {
      heavy.shutdownTestKit();
      light.shutdownTestKit();
    }
  }
}
