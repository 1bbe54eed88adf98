package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster is founded once, and as most of its founders want it. A founder logs its objection only
 * after ten seconds; {@code FounderTest} has the short forms of the tests that wait for that.
 */
@Tag("ci")
class FoundingTest {
  @TempDir Path directory;

  @Test
  void a_node_that_names_itself_as_founder_beside_a_cluster_founds_nothing_and_ends() {
    try (Rig cluster = Rig.of(1, directory).start()) {
      Accounts.init(cluster.system("node-1"));
      Accounts.deposit(cluster.system("node-1"), "anna", 5);

      // It joins after its store has started, as the refusal ends its ActorSystem.
      cluster.startUnready(
          "node-2",
          """
          troupe { sharding.founding-nodes = [node-2], gateway.contact-points = [] }
          pekko.cluster.seed-nodes = []
          """);
      StoreNode second = StoreNode.get(cluster.system("node-2"));

      LoggingTestKit.error("founding-nodes is [node-1] on one node and [node-2] on the other")
          .withCheckExcess(false)
          .expect(
              cluster.system("node-1"),
              () -> {
                Cluster.get(cluster.system("node-2"))
                    .manager()
                    .tell(new JoinSeedNodes(List.of(cluster.address("node-1"))));
                return null;
              });

      get(cluster.system("node-2").getWhenTerminated());
      assertThat(second.ring().placement()).isEmpty();
      assertThat(Accounts.balance(cluster.system("node-1"), "anna")).isEqualTo(5);
    }
  }

  /** The first node names no founding nodes, so Pekko lets the second one join. */
  @Test
  void a_founder_that_has_joined_a_cluster_with_a_store_founds_no_other() {
    try (Rig cluster = Rig.of(1, directory).build()) {
      get(StoreNode.get(cluster.startUnready("node-1", NodeSettings.UNNAMED)).shards().open());
      cluster.startUnready("node-2", "troupe.sharding.founding-nodes = [node-2]");

      StoreNode second =
          LoggingTestKit.warn(cluster.address("node-1") + " has a store already")
              .withCheckExcess(false)
              .expect(cluster.system("node-1"), () -> StoreNode.get(cluster.system("node-2")));

      assertThat(second.ring().placement()).isEmpty();
    }
  }

  @Test
  @Tag("soak")
  void a_founder_learns_of_another_store_in_untrusted_mode() {
    String untrusted =
        """
        pekko.remote.artery.untrusted-mode = on
        pekko.remote.artery.trusted-selection-paths = [
          "/system/cluster/core/daemon", "/system/cluster/heartbeatReceiver"]
        """;
    try (Rig cluster = Rig.of(1, directory).settings(untrusted).build()) {
      get(StoreNode.get(cluster.startUnready("node-1", NodeSettings.UNNAMED)).shards().open());
      cluster.startUnready("node-2", "troupe.sharding.founding-nodes = [node-2]");

      StoreNode second =
          LoggingTestKit.warn(cluster.address("node-1") + " has a store already")
              .withCheckExcess(false)
              .expect(cluster.system("node-1"), () -> StoreNode.get(cluster.system("node-2")));

      assertThat(second.ring().placement()).isEmpty();
    }
  }
}
