package io.troupe.sharding;

import static io.troupe.sharding.Nodes.PATIENCE;
import static io.troupe.sharding.Nodes.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Account.Deposit;
import io.troupe.sharding.Account.GetBalance;
import io.troupe.sharding.internal.node.StoreNode;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is founded once, and as most of its founders want it. */
class FoundingTest {
  @TempDir Path directory;

  @Test
  void one_node_with_a_mistake_does_not_decide_how_the_cluster_is_founded() {
    try (Nodes nodes = new Nodes(directory, 3, "")) {
      nodes.stop(0);
      nodes.restart(0, "troupe.sharding.shards = 11");
      for (int node = 0; node < 3; node++) {
        init(nodes, node);
      }

      for (int node = 0; node < 3; node++) {
        assertThat(get(StoreNode.get(nodes.system(node)).shards().open()).all()).hasSize(7);
      }
    }
  }

  @Test
  void a_node_that_names_itself_as_founder_beside_a_cluster_founds_nothing_and_ends() {
    String first = "troupe { node-id = node-1, sharding.founding-nodes = [node-1] }";
    try (Nodes nodes =
        new Nodes(
            directory, 1, first + "\ntroupe.data-dir = \"" + directory.resolve("node-1") + "\"")) {
      init(nodes, 0);
      get(nodes.account(0, "anna").<Long>ask(replyTo -> new Deposit(5, replyTo), PATIENCE));

      // It joins after its store has started, as the refusal ends its ActorSystem.
      nodes.startHolder(
          "node-2", "troupe.sharding.founding-nodes = [node-2], pekko.cluster.seed-nodes = []");
      StoreNode second = StoreNode.get(nodes.system(1));

      LoggingTestKit.error("founding-nodes is [node-1] on one node and [node-2] on the other")
          .withCheckExcess(false)
          .expect(
              nodes.system(0),
              () -> {
                nodes.join(1, 0);
                return null;
              });

      get(nodes.system(1).getWhenTerminated());
      assertThat(second.ring().placement()).isEmpty();
      assertThat(get(nodes.account(0, "anna").<Long>ask(GetBalance::new, PATIENCE))).isEqualTo(5);
    }
  }

  /** The first node names no founding nodes, so Pekko lets the second one join. */
  @Test
  void a_founder_that_has_joined_a_cluster_with_a_store_founds_no_other() {
    try (Nodes nodes = new Nodes(directory, 1, "")) {
      get(StoreNode.get(nodes.system(0)).shards().open());
      int newcomer = nodes.startHolder("node-2", "troupe.sharding.founding-nodes = [node-2]");

      StoreNode second =
          LoggingTestKit.warn("has a store already")
              .withCheckExcess(false)
              .expect(nodes.system(0), () -> StoreNode.get(nodes.system(newcomer)));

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
    try (Nodes nodes = new Nodes(directory, 1, untrusted)) {
      get(StoreNode.get(nodes.system(0)).shards().open());
      int newcomer = nodes.startHolder("node-2", "troupe.sharding.founding-nodes = [node-2]");

      StoreNode second =
          LoggingTestKit.warn("has a store already")
              .withCheckExcess(false)
              .expect(nodes.system(0), () -> StoreNode.get(nodes.system(newcomer)));

      assertThat(second.ring().placement()).isEmpty();
    }
  }

  @Test
  void founders_that_may_not_found_serve_their_store_and_no_empty_one() {
    String off = "troupe.sharding.may-found = off\n";
    try (Nodes nodes = new Nodes(directory, 1, "")) {
      init(nodes, 0);
      Nodes.ask(nodes.account(0, "anna"), to -> new Deposit(5, to));
      nodes.stop(0);

      nodes.restart(0, off + "troupe.data-dir = \"" + directory.resolve("not-mounted") + "\"");
      StoreNode empty =
          LoggingTestKit.warn("may-found is off")
              .withCheckExcess(false)
              .expect(nodes.system(0), () -> StoreNode.get(nodes.system(0)));
      assertThat(empty.ring().placement()).isEmpty();
      nodes.stop(0);

      nodes.restart(0, off);
      init(nodes, 0);
      assertThat(Nodes.ask(nodes.account(0, "anna"), GetBalance::new)).isEqualTo(5);
    }
  }

  private static void init(Nodes nodes, int node) {
    ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
  }
}
