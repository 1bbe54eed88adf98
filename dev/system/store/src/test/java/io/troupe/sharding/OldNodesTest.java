package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Founders lose their disks, and their store is restored. Its other nodes still have theirs. */
@Tag("ci")
class OldNodesTest {
  private static final String AWAIT = "troupe.sharding.bootstrap = command\n";

  private final Path directory;
  private final URI target;
  private Rig cluster;

  OldNodesTest(@TempDir Path directory) {
    this.directory = directory;
    this.target = directory.resolve("backups").toUri();
  }

  @AfterEach
  void close() {
    cluster.running().forEach(cluster::kill);
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_restored_store_turns_away_old_nodes_that_boot_later(boolean isRestarted) {
    List<String> founders = found(3);
    growTo(5);
    done(admin("node-1").backup(target, true, progress -> {}));
    cluster.running().forEach(cluster::kill);
    founders.forEach(node -> start(node, disk(node, "new") + AWAIT));
    done(admin("node-1").restore(target, progress -> {}));
    assertThat(deposit("node-1")).isEqualTo(101);
    if (isRestarted) {
      founders.forEach(cluster::kill);
      founders.forEach(node -> start(node, disk(node, "new")));
    }

    start("node-4", "");
    start("node-5", "");

    awaitProblem("node-1", "node-4 at", "is turned away");
    awaitProblem("node-2", "node-5 at", "is turned away");
    awaitProblem("node-4", "cannot join", "empty troupe.data-dir");
    assertThat(deposit("node-3")).isEqualTo(102);
    if (!isRestarted) {
      // The store serves before its nodes have joined the Pekko Cluster.
      until("the founders have joined", () -> members("node-1"), count -> count >= 3);
      assertThat(List.of(members("node-1"), members("node-4"))).containsExactly(3, 0);
    }

    cluster.kill("node-4");
    start("node-4", disk("node-4", "new"));
    assertThat(deposit("node-4")).isEqualTo(103);
  }

  @Test
  void a_restore_is_refused_beside_seed_nodes_that_serve_the_old_store() {
    found(1);
    growTo(3);
    done(admin("node-1").backup(target, true, progress -> {}));
    String seeds =
        "pekko.cluster.seed-nodes = "
            + cluster.nodes().stream().map(node -> "\"" + cluster.address(node) + "\"").toList()
            + "\n";

    cluster.kill("node-1");
    start("node-1", disk("node-1", "new") + AWAIT + seeds);

    until(
        "the node has met the old store",
        () -> admin("node-1").readiness().reasons().toString(),
        reasons -> !reasons.contains("has found no store"));
    assertThat(get(admin("node-1").restore(target, _ -> {})))
        .isInstanceOf(AdminResult.Refused.class);
    assertThat(Accounts.balance(cluster.system("node-2"), "anna")).isEqualTo(100);
  }

  @Test
  void an_imported_store_is_a_restored_one_and_still_ends_a_second_store() {
    found(1);
    growTo(3);
    Path export = directory.resolve("export.jsonl");
    done(admin("node-1").export(export, progress -> {}));
    cluster.running().forEach(cluster::kill);
    start("node-1", disk("node-1", "new"));
    Accounts.balance(cluster.system("node-1"), "ben");
    done(admin("node-1").importFrom(export, progress -> {}));

    start("node-2", "");
    start("node-3", "");
    awaitProblem("node-1", "node-2 at", "is turned away");
    assertThat(deposit("node-1")).isEqualTo(101);

    List<String> others = List.of("node-2", "node-3");
    others.forEach(cluster::kill);
    others.forEach(node -> start(node, disk(node, "new")));
    awaitGrowth();
    cluster.running().forEach(cluster::kill);
    ActorSystem<?> mistaken = start("node-1", disk("node-1", "empty"));
    assertThat(deposit("node-1")).as("like a first start").isEqualTo(1);
    others.forEach(node -> start(node, disk(node, "new")));

    get(mistaken.getWhenTerminated());
    assertThat(directory.resolve("node-1-empty/second-store")).exists();
    assertThat(deposit("node-2")).isEqualTo(102);
  }

  @Test
  void a_second_store_ends_although_its_application_copies_from_other_plugins_at_each_start() {
    found(1);
    growTo(3);
    cluster.running().forEach(cluster::kill);
    String plugin = "troupe.persistence.leveldb.journal";
    String source = "%s.dir = \"%s\"".formatted(plugin, directory.resolve("source"));
    ActorSystem<?> mistaken = start("node-1", disk("node-1", "empty") + source);
    CopySource all = CopySource.empty().withJournal(plugin).withTags(Set.of("all"));
    done(admin("node-1").copyFrom(all, progress -> {}));

    start("node-2", "");
    start("node-3", "");

    get(mistaken.getWhenTerminated());
    assertThat(directory.resolve("node-1-empty/second-store")).exists();
    assertThat(deposit("node-2")).isEqualTo(101);
  }

  private List<String> found(int founders) {
    cluster = Rig.of(founders, directory).settings("troupe.sharding.shards = 2").build();
    List<String> nodes = List.copyOf(cluster.nodes());
    nodes.forEach(node -> start(node, ""));
    Accounts.deposit(cluster.system("node-1"), "anna", 100);
    return nodes;
  }

  private void growTo(int size) {
    IntStream.rangeClosed(cluster.nodes().size() + 1, size).forEach(it -> start("node-" + it, ""));
    awaitGrowth();
  }

  private void awaitGrowth() {
    for (ActorSystem<?> node : cluster.systems()) {
      until(
          "the store has grown",
          () -> StoreNode.get(node).ring().placement().filter(this::hasGrown).isPresent());
    }
    until("node-1 may stop", () -> get(admin("node-1").canStop(new NodeId("node-1"))).isYes());
  }

  private boolean hasGrown(Placement now) {
    return now.ringVoters().size() == cluster.nodes().size()
        && now.moves().isEmpty()
        && Stream.of(now.nodesOf(0), now.nodesOf(1)).allMatch(nodes -> nodes.size() == 3);
  }

  private ActorSystem<?> start(String node, String settings) {
    ActorSystem<?> system = cluster.startUnready(node, settings);
    Accounts.init(system);
    return system;
  }

  private String disk(String node, String name) {
    return "troupe.data-dir = \"" + directory.resolve(node + "-" + name) + "\"\n";
  }

  private ShardingAdmin admin(String node) {
    return ShardingAdmin.get(cluster.system(node));
  }

  private long deposit(String node) {
    return Accounts.deposit(cluster.system(node), "anna", 1);
  }

  private int members(String node) {
    return Cluster.get(cluster.system(node).classicSystem()).state().members().size();
  }

  private void awaitProblem(String node, String... words) {
    until(
        "the health of " + node + " says " + List.of(words),
        () -> admin(node).health().map(Health::problems).orElse(List.of()),
        problems ->
            hasEnded(node)
                || problems.stream().anyMatch(line -> Stream.of(words).allMatch(line::contains)));
    assertThat(hasEnded(node)).as(node + " has ended").isFalse();
  }

  private boolean hasEnded(String node) {
    return cluster.system(node).getWhenTerminated().toCompletableFuture().isDone();
  }
}
