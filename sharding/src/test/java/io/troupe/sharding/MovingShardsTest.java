package io.troupe.sharding;

import static io.troupe.sharding.Nodes.PATIENCE;
import static io.troupe.sharding.Nodes.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.Account.Deposit;
import io.troupe.sharding.Account.Deposited;
import io.troupe.sharding.Account.GetBalance;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.ring.Health;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shards follow the nodes of the cluster. */
class MovingShardsTest {
  private static final int ACCOUNTS = 20;

  @TempDir Path directory;

  private static void deposit(Nodes nodes, int node) {
    for (int i = 0; i < ACCOUNTS; i++) {
      get(nodes.account(node, "account-" + i).<Long>ask(to -> new Deposit(5, to), PATIENCE));
    }
  }

  private static List<Shard> shards(Nodes nodes, int node) {
    return get(StoreNode.get(nodes.system(node)).shards().open()).all();
  }

  private static NodeId idOf(Nodes nodes, int node) {
    return StoreNode.get(nodes.system(node)).run().self();
  }

  /** Waits until a node knows that the shards lie where they shall. */
  private static void awaitShards(Nodes nodes, int node, Predicate<List<Shard>> there) {
    Waiting.until(
        "shards lie where they shall",
        PATIENCE.multipliedBy(4),
        () -> Optional.of(shards(nodes, node)).filter(there));
  }

  private static List<EventEnvelope<Deposited>> events(Nodes nodes, int node, Offset after) {
    return get(
        PersistenceQuery.get(nodes.system(node))
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
            .<Deposited>currentEventsBySlices(Account.TYPE.name(), 0, 1023, after)
            .runWith(Sink.seq(), nodes.system(node)));
  }

  private static long heldBy(NodeId node, List<Shard> shards) {
    return shards.stream().filter(shard -> shard.nodes().contains(node)).count();
  }

  @Test
  void a_node_that_comes_gets_its_share_and_one_that_leaves_gives_up_all() {
    try (Nodes nodes = new Nodes(directory, 3, "")) {
      for (int node = 0; node < 3; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
      }
      deposit(nodes, 0);
      Offset beforeMoves = events(nodes, 0, Offset.noOffset()).get(ACCOUNTS - 1).offset();

      int fourth = nodes.startHolder("node-4");
      ReplicatedSharding.get(nodes.system(fourth)).init(Account.entity());
      awaitShards(nodes, fourth, all -> heldBy(new NodeId("node-4"), all) >= all.size() * 3 / 4);
      deposit(nodes, fourth);

      NodeId leaving = idOf(nodes, 0);
      Nodes.done(ShardingAdmin.get(nodes.system(1)).drain(leaving));
      awaitShards(nodes, fourth, all -> heldBy(leaving, all) == 0);
      deposit(nodes, 0);
      nodes.stop(0);

      for (int i = 0; i < ACCOUNTS; i++) {
        assertThat(
                get(nodes.account(1 + i % 3, "account-" + i).<Long>ask(GetBalance::new, PATIENCE)))
            .isEqualTo(15);
      }
      Set<NodeId> holders = new HashSet<>();
      shards(nodes, fourth).forEach(shard -> holders.addAll(shard.nodes()));
      assertThat(holders).hasSize(3).doesNotContain(leaving);
      assertThat(events(nodes, fourth, beforeMoves))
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
    try (Nodes nodes =
        new Nodes(
            directory,
            5,
            "troupe.sharding { shards = 13, moves-at-once = 1, replace-after = 10s }")) {
      IntStream.range(0, 5)
          .forEach(node -> ReplicatedSharding.get(nodes.system(node)).init(Account.entity()));
      deposit(nodes, 0);
      List<NodeId> lost = shards(nodes, 0).get(0).nodes().subList(0, 2);
      List<Integer> left =
          IntStream.range(0, 5).filter(node -> !lost.contains(idOf(nodes, node))).boxed().toList();
      StoreNode store = StoreNode.get(nodes.system(left.get(0)));

      LoggingTestKit.error("node " + store.run().self() + ": the store is degraded")
          .withCheckExcess(false)
          .expect(
              nodes.system(left.get(0)),
              () -> {
                IntStream.range(0, 5).filter(node -> !left.contains(node)).forEach(nodes::stop);
                return true;
              });
      Health repaired = awaitHealth(store, health -> health.degraded().isEmpty());

      assertThat(repaired.away()).hasSameElementsAs(lost);
      assertThat(repaired.unavailable()).contains(0);
      for (int node : left) {
        repaired.unavailable().stream()
            .map(shards(nodes, node)::get)
            .filter(Shard::isHere)
            .forEach(shard -> get(shard.group().goOnAlone()));
      }
      awaitHealth(store, health -> health.problems().isEmpty());
      left.forEach(node -> assertBalances(nodes, node, 5));
    }
  }

  private static Health awaitHealth(StoreNode store, Predicate<Health> wanted) {
    return Waiting.until(
        "the health that is wanted",
        PATIENCE.multipliedBy(3),
        () -> store.health().now().filter(wanted));
  }

  private static void assertBalances(Nodes nodes, int node, long cents) {
    for (int i = 0; i < ACCOUNTS; i++) {
      assertThat(Nodes.ask(nodes.account(node, "account-" + i), GetBalance::new)).isEqualTo(cents);
    }
  }

  /** The founding nodes are a setting that nobody changes, also when they are gone. */
  @Test
  @Tag("soak")
  void a_node_finds_the_shards_when_all_founding_nodes_have_left() {
    try (Nodes nodes = new Nodes(directory, 3, "")) {
      for (int node = 0; node < 3; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
      }
      deposit(nodes, 0);
      String founding = nodes.addresses(0, 1, 2);
      for (int node = 3; node < 6; node++) {
        nodes.startHolder("node-" + node);
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
        NodeId coming = idOf(nodes, node);
        awaitShards(nodes, node, all -> heldBy(coming, all) > 0);
      }
      for (int node = 0; node < 3; node++) {
        NodeId leaving = idOf(nodes, node);
        Nodes.done(ShardingAdmin.get(nodes.system(3)).drain(leaving));
        awaitShards(nodes, 3, all -> heldBy(leaving, all) == 0);
      }
      for (int node = 0; node < 3; node++) {
        nodes.stop(node);
      }

      int late =
          nodes.startHolder(
              "late",
              "troupe.sharding.founding-nodes = [%s], pekko.cluster.seed-nodes = [%s]"
                  .formatted(founding, nodes.seed(3)));
      ReplicatedSharding.get(nodes.system(late)).init(Account.entity());

      awaitShards(nodes, late, all -> heldBy(new NodeId("late"), all) > 0);
      assertBalances(nodes, late, 5);
    }
  }
}
