package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.protocols.NodeId;
import io.troupe.rig.Jobs;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that node-1 has founded alone grows to three nodes. Then node-1 loses its disk. */
@Tag("ci")
class GrownStoreTest {
  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

  @TempDir Path directory;
  private Rig cluster;

  @BeforeEach
  void grow() {
    cluster = Rig.of(1, directory).settings("troupe.sharding.shards = 2").build();
    Accounts.deposit(start("node-1", ""), "anna", 100);
    start("node-2", "");
    start("node-3", "");
    untilAsserted(() -> {
      for (ActorSystem<?> node : cluster.systems()) {
        assertThat(StoreNode.get(node).ring().placement().filter(GrownStoreTest::hasGrown))
            .isPresent();
      }
      assertThat(
              get(ShardingAdmin.get(cluster.system("node-1")).canStop(new NodeId("node-1")))
                  .isYes())
          .isTrue();
    });
  }

  private static boolean hasGrown(Placement now) {
    return Stream.of(now.ringVoters(), now.nodesOf(0), now.nodesOf(1))
        .allMatch(nodes -> nodes.size() == 3);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void the_founder_waits_for_its_seed_nodes_and_can_be_replaced() {
    NODES.forEach(cluster::kill);
    ActorSystem<?> founder = cluster.startUnready("node-1", allSeeds() + disk("empty"));
    expectWarning(
        "is the only bootstrap node, and has not heard from", () -> Accounts.init(founder));

    // Their applications have not started the store yet.
    expectWarning(
        "has a store already",
        () -> NODES.subList(1, 3).forEach(node -> cluster.startUnready(node, allSeeds())));
    assertThat(StoreNode.get(founder).ring().placement()).isEmpty();

    cluster.kill("node-1");
    cluster.systems().forEach(Accounts::init);
    start("node-1", allSeeds() + disk("new") + "troupe.sharding.bootstrap = command");
    untilAsserted(() ->
        assertThat(problems("node-2"))
            .anyMatch(it -> it.contains("`troupe nodes replace node-1`")));
    Jobs.done(ShardingAdmin.get(cluster.system("node-2")).replace(new NodeId("node-1")));
    assertThat(Accounts.deposit(cluster.system("node-1"), "anna", 1)).isEqualTo(101);
  }

  @Test
  void a_founder_that_knows_no_other_node_ends_its_second_store_when_they_find_it()
      throws IOException {
    NODES.forEach(cluster::kill);
    ActorSystem<?> founder = start("node-1", disk("empty"));
    assertThat(Accounts.deposit(founder, "anna", 1)).as("like a first start").isEqualTo(1);

    start("node-2", "");
    start("node-3", "");
    get(founder.getWhenTerminated());
    assertThat(Accounts.balance(cluster.system("node-3"), "anna")).isEqualTo(100);

    cluster.running().forEach(cluster::kill);
    assertThatThrownBy(() -> start("node-1", disk("empty")))
        .hasMessageContainingAll("a second store at 2", "was bootstrapped at 2", "second-store");
    cluster.running().forEach(cluster::kill);
    Files.delete(directory.resolve("empty/second-store"));
    assertThat(Accounts.balance(start("node-1", disk("empty")), "anna")).isEqualTo(1);
  }

  private ActorSystem<?> start(String node, String settings) {
    ActorSystem<?> system = cluster.startUnready(node, settings);
    Accounts.init(system);
    return system;
  }

  private List<String> problems(String node) {
    return ShardingAdmin.get(cluster.system(node))
        .health()
        .map(it -> it.problems())
        .orElse(List.of());
  }

  private String disk(String name) {
    return "troupe.data-dir = \"" + directory.resolve(name) + "\"\n";
  }

  private String allSeeds() {
    return "pekko.cluster.seed-nodes = "
        + NODES.stream().map(node -> "\"" + cluster.address(node) + "\"").toList()
        + "\n";
  }

  private void expectWarning(String words, Runnable action) {
    LoggingTestKit.warn(words)
        .withCheckExcess(false)
        .expect(
            cluster.system("node-1"),
            () -> {
              action.run();
              return null;
            });
  }
}
