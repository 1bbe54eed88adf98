package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Account.Deposited;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.ring.Health;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shards follow the nodes of the cluster. The simulator's {@code PlacesTest} has a short form. */
class MovingShardsTest {
  private static final int ACCOUNTS = 20;

  @TempDir Path directory;

  private static void deposit(TestCluster cluster, String node) {
    for (int i = 0; i < ACCOUNTS; i++) {
      Accounts.deposit(cluster.system(node), "account-" + i, 5);
    }
  }

  private static List<Shard> shards(TestCluster cluster, String node) {
    return get(StoreNode.get(cluster.system(node)).shards().open()).all();
  }

  /** Waits until a node knows that the shards lie where they shall. */
  private static void awaitShards(TestCluster cluster, String node, Predicate<List<Shard>> there) {
    Waiting.until(
        "shards lie where they shall",
        PATIENCE.multipliedBy(4),
        () -> Optional.of(shards(cluster, node)).filter(there));
  }

  private static List<EventEnvelope<Deposited>> events(
      TestCluster cluster, String node, Offset after) {
    return get(
        PersistenceQuery.get(cluster.system(node))
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
            .<Deposited>currentEventsBySlices(Account.TYPE.name(), 0, 1023, after)
            .runWith(Sink.seq(), cluster.system(node)));
  }

  private static long heldBy(NodeId node, List<Shard> shards) {
    return shards.stream().filter(shard -> shard.nodes().contains(node)).count();
  }

  @Test
  @Tag("ci")
  void a_node_that_comes_gets_its_share_and_one_that_leaves_gives_up_all() {
    try (TestCluster cluster = Clusters.withAccounts(directory, 3, "troupe.sharding.shards = 7")) {
      deposit(cluster, "node-1");
      Offset beforeMoves = events(cluster, "node-1", Offset.noOffset()).get(ACCOUNTS - 1).offset();

      cluster.start("node-4");
      awaitShards(
          cluster, "node-4", all -> heldBy(new NodeId("node-4"), all) >= all.size() * 3 / 4);
      deposit(cluster, "node-4");

      NodeId leaving = new NodeId("node-1");
      Clusters.done(ShardingAdmin.get(cluster.system("node-2")).drain(leaving));
      awaitShards(cluster, "node-4", all -> heldBy(leaving, all) == 0);
      deposit(cluster, "node-1");
      cluster.stop("node-1");

      for (int i = 0; i < ACCOUNTS; i++) {
        assertThat(Accounts.balance(cluster.systems().get(i % 3), "account-" + i)).isEqualTo(15);
      }
      Set<NodeId> holders = new HashSet<>();
      shards(cluster, "node-4").forEach(shard -> holders.addAll(shard.nodes()));
      assertThat(holders).hasSize(3).doesNotContain(leaving);
      assertThat(events(cluster, "node-4", beforeMoves))
          .as("W9: the events behind an offset that another node gave out before the moves")
          .extracting(EventEnvelope::sequenceNr)
          .hasSize(2 * ACCOUNTS)
          .containsOnly(2L, 3L);
    }
  }

  @Test
  @Tag("soak")
  void
      when_two_of_five_nodes_are_lost_the_other_shards_are_repaired_and_the_rest_can_be_recovered() {
    try (TestCluster cluster =
        Clusters.withAccounts(
            directory,
            5,
            "troupe.sharding { shards = 13, moves-at-once = 1, replace-after = 10s }")) {

      deposit(cluster, "node-1");
      List<NodeId> lost = shards(cluster, "node-1").get(0).nodes().subList(0, 2);
      List<String> left =
          cluster.nodes().stream().filter(node -> !lost.contains(new NodeId(node))).toList();
      StoreNode store = StoreNode.get(cluster.system(left.get(0)));

      LoggingTestKit.error("node " + store.run().self() + ": the store is degraded")
          .withCheckExcess(false)
          .expect(
              cluster.system(left.get(0)),
              () -> {
                cluster.nodes().stream()
                    .filter(node -> !left.contains(node))
                    .forEach(cluster::kill);
                return true;
              });
      Health repaired = awaitHealth(store, health -> health.degraded().isEmpty());

      assertThat(repaired.away()).hasSameElementsAs(lost);
      assertThat(repaired.unavailable()).contains(0);
      for (String node : left) {
        repaired.unavailable().stream()
            .map(shards(cluster, node)::get)
            .filter(Shard::isHere)
            .forEach(shard -> get(shard.group().goOnAlone()));
      }
      awaitHealth(store, health -> health.problems().isEmpty());
      left.forEach(node -> assertBalances(cluster, node, 5));
    }
  }

  private static Health awaitHealth(StoreNode store, Predicate<Health> wanted) {
    return Waiting.until(
        "the health that is wanted",
        PATIENCE.multipliedBy(3),
        () -> store.health().now().filter(wanted));
  }

  private static void assertBalances(TestCluster cluster, String node, long cents) {
    for (int i = 0; i < ACCOUNTS; i++) {
      assertThat(Accounts.balance(cluster.system(node), "account-" + i)).isEqualTo(cents);
    }
  }

  /** The founding nodes are a setting that nobody changes, also when they are gone. */
  @Test
  @Tag("soak")
  void a_node_finds_the_shards_when_all_founding_nodes_have_left() {
    try (TestCluster cluster = Clusters.withAccounts(directory, 3, "troupe.sharding.shards = 7")) {
      deposit(cluster, "node-1");
      List<String> founders = cluster.nodes();
      for (String node : List.of("node-4", "node-5", "node-6")) {
        cluster.start(node);
        NodeId coming = new NodeId(node);
        awaitShards(cluster, node, all -> heldBy(coming, all) > 0);
      }
      for (String node : founders) {
        NodeId leaving = new NodeId(node);
        Clusters.done(ShardingAdmin.get(cluster.system("node-4")).drain(leaving));
        awaitShards(cluster, "node-4", all -> heldBy(leaving, all) == 0);
      }
      founders.forEach(cluster::stop);

      cluster.start(
          "late", "pekko.cluster.seed-nodes = [\"%s\"]".formatted(cluster.address("node-4")));

      awaitShards(cluster, "late", all -> heldBy(new NodeId("late"), all) > 0);
      assertBalances(cluster, "late", 5);
    }
  }
}
