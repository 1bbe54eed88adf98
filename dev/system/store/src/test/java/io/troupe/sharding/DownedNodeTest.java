package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes are cut off until Pekko Cluster has removed them, and then their links return. */
@Tag("full")
class DownedNodeTest {
  private static final String SETTINGS =
      """
      pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
      pekko.remote.artery.advanced.test-mode = on
      troupe.sharding { shards = 2, down-after = 3s, replicas = %d }
      """;

  @TempDir Path directory;

  @ParameterizedTest(name = "{1} of {0} nodes, Artery returns: {2}")
  @CsvSource({"3, 1, true", "5, 2, false"})
  void downed_nodes_end_when_their_links_return(int size, int downed, boolean doesArteryReturn) {
    assumeTrue(ProxiedNetwork.whyUnavailable(size).isEmpty());
    try (Rig cluster =
        Rig.of(size, directory)
            .settings(SETTINGS.formatted(size))
            .withProxies()
            .onStart(Accounts::init)
            .start()) {
      List<String> staying = cluster.nodes().subList(0, size - downed);
      List<String> ending = cluster.nodes().subList(size - downed, size);
      cluster.awaitPekkoMembers();
      assertThat(Accounts.deposit(cluster.system("node-1"), "anna", 1)).isEqualTo(1);

      for (String node : ending) {
        if (!doesArteryReturn) {
          staying.forEach(other -> cutArtery(cluster, node, other));
        }
        cluster.cutOff(node);
      }
      staying.forEach(node -> awaitMembers(cluster, node, staying.size()));
      cluster.heal();

      for (String node : ending) {
        until(node + " has ended", () -> hasEnded(cluster, node));
      }
      assertThat(staying).noneMatch(node -> hasEnded(cluster, node));
      assertThat(Accounts.deposit(cluster.system("node-1"), "anna", 1)).isEqualTo(2);
    }
  }

  private static boolean hasEnded(Rig cluster, String node) {
    return cluster.system(node).getWhenTerminated().toCompletableFuture().isDone();
  }

  private static void awaitMembers(Rig cluster, String node, int count) {
    Cluster pekko = Cluster.get(cluster.system(node).classicSystem());
    untilAsserted(() -> assertThat(pekko.state().getMembers()).hasSize(count));
  }

  @SuppressWarnings("deprecation") // Artery takes the command of classic remoting
  static void cutArtery(Rig cluster, String node, String other) {
    ExtendedActorSystem system = (ExtendedActorSystem) cluster.system(node).classicSystem();
    var unused =
        ((RemoteActorRefProvider) system.provider())
            .transport()
            .managementCommand(
                new org.apache.pekko.remote.transport.ThrottlerTransportAdapter.SetThrottle(
                    cluster.address(other),
                    org.apache.pekko.remote.transport.ThrottlerTransportAdapter.bothDirection(),
                    org.apache.pekko.remote.transport.ThrottlerTransportAdapter
                        .blackholeThrottleMode()));
  }

  @Test
  @Tag("soak")
  void health_does_not_blame_a_port_when_a_downed_node_returns() {
    assumeTrue(ProxiedNetwork.whyUnavailable(3).isEmpty());
    String settings = SETTINGS.formatted(3) + "troupe.sharding.down-after = 12s";
    try (Rig cluster =
        Rig.of(3, directory).settings(settings).withProxies().onStart(Accounts::init).start()) {
      cluster.awaitPekkoMembers();
      List<ShardingAdmin> admins = cluster.systems().stream().map(ShardingAdmin::get).toList();
      List.of("node-1", "node-2").forEach(other -> cutArtery(cluster, "node-3", other));
      cluster.cutOff("node-3");
      awaitMembers(cluster, "node-1", 2);
      cluster.heal();

      Set<String> codes = new TreeSet<>();
      until(
          "node-3 has ended",
          () -> {
            admins.forEach(admin ->
                admin.health().orElseThrow().findings().forEach(it -> codes.add(it.code())));
            return hasEnded(cluster, "node-3");
          });

      assertThat(codes).contains("node-unreachable").doesNotContain("artery-blocked");
    }
  }
}
