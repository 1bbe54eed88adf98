package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.ShardRegion.ClusterShardingStats;
import org.apache.pekko.cluster.sharding.ShardRegion.CurrentShardRegionState;
import org.apache.pekko.cluster.sharding.typed.GetClusterShardingStats;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entities on the nodes of a cluster, and after the end of any. */
@Tag("ci")
class ReplicatedShardingTest {
  @TempDir Path directory;

  @Test
  void entities_are_one_on_all_nodes_and_survive_the_end_of_any_and_of_all() {
    try (Rig cluster = Rig.of(3, directory).onStart(Accounts::init).start()) {
      List<Long> balances = new ArrayList<>();
      for (int i = 0; i < 30; i++) {
        balances.add(Accounts.deposit(cluster.systems().get(i % 3), "account-" + i / 3, 5));
      }
      for (int i = 0; i < 30; i++) {
        assertThat(balances.get(i)).isEqualTo(5L * (i % 3 + 1));
      }

      untilAsserted(() -> requireAllCounted(cluster));

      cluster.stop("node-1");
      for (int i = 0; i < 10; i++) {
        assertThat(Accounts.balance(cluster.systems().get(i % 2), "account-" + i)).isEqualTo(15);
      }

      cluster.stopAll();
      cluster.nodes().forEach(cluster::startUnready); // the asks are held
      for (int i = 0; i < 10; i++) {
        assertThat(Accounts.balance(cluster.systems().get(i % 3), "account-" + i)).isEqualTo(15);
      }
    }
  }

  /** An entity whose shard has just got another leader is in memory when it is asked again. */
  private static void requireAllCounted(Rig cluster) {
    for (int i = 0; i < 10; i++) {
      Accounts.balance(cluster.system("node-1"), "account-" + i);
    }
    ClusterShardingStats stats =
        get(
            AskPattern.ask(
                ReplicatedSharding.get(cluster.system("node-1")).shardState(),
                to -> new GetClusterShardingStats(Account.TYPE, PATIENCE, to),
                PATIENCE,
                cluster.system("node-1").scheduler()));
    assertThat(stats.getRegions()).hasSize(3);
    assertThat(
            stats.getRegions().values().stream()
                .flatMap(region -> region.getStats().values().stream())
                .mapToInt(entities -> (Integer) entities)
                .sum())
        .isEqualTo(10);
    Set<String> here = new HashSet<>();
    for (String node : cluster.nodes()) {
      CurrentShardRegionState state =
          get(
              AskPattern.ask(
                  ReplicatedSharding.get(cluster.system(node)).shardState(),
                  to -> new GetShardRegionState(Account.TYPE, to),
                  PATIENCE,
                  cluster.system(node).scheduler()));
      state.getShards().forEach(shard -> here.addAll(shard.getEntityIds()));
    }
    assertThat(here).hasSize(10).contains("account-7");
  }
}
