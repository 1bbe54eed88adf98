package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shard begins once, also if all its nodes start without their volumes (I87). */
@Steps.Given(
    nodes = 6,
    settings = "troupe.sharding { founding-nodes = [n1, n2, n3, n4, n5, n6], shards = 3 }")
class MissingVolumesTest extends StoreSteps {
  private static final Duration A_WHILE = Duration.ofSeconds(12);

  /** A shard without whose nodes the ring group has a majority, and an id in that shard. */
  private int shard;

  private String id;
  private List<Integer> holders;
  private List<Integer> others;

  @Override
  void prepare() {
    shard =
        IntStream.range(0, 3)
            .filter(it -> !placement().ringVoters().containsAll(placement().nodesOf(it)))
            .findFirst()
            .orElseThrow();
    id =
        IntStream.range(0, 100)
            .mapToObj(number -> "id-" + number)
            .filter(it -> world.shards(0).numberOf(it) == shard)
            .findFirst()
            .orElseThrow();
    holders = placement().nodesOf(shard).stream().map(world.nodes()::indexOf).toList();
    others = running().stream().filter(node -> !holders.contains(node)).toList();
  }

  @Test
  void a_shard_waits_for_its_volumes_and_is_whole_when_they_return() {
    world.get(statesAt(others.get(0)).upsertObject(id, 1, "first", ""));

    startWithoutVolumes();
    requireShardWaits();
    holders.forEach(world::restart); // these directories know the store by now
    requireShardWaits();

    mountVolumes();
    requireWhole();
  }

  /** An upgraded store has such shards. */
  @Test
  @Tag("ci")
  void an_idle_shard_with_data_and_without_a_record_is_recorded() {
    writeWithoutRecord();
    holders.forEach(world::kill); // so that the write cannot make the record

    world.all().forEach(ActorNode::restart);
    world.pass(A_WHILE);

    startWithoutVolumes();
    requireShardWaits();

    mountVolumes();
    requireWhole();
  }

  @Test
  @Tag("ci")
  void no_write_is_acknowledged_before_the_ring_group_has_the_record() {
    CompletableFuture<?> write = writeWithoutRecord();
    assertThat(write).isNotDone();

    others.forEach(node -> world.node(node).restart());
    world.get(write);
    assertThat(isRecordedAt(holders.getFirst())).isTrue();
    world.pass(A_WHILE); // the ring group of a new store has all six founders as voters

    startWithoutVolumes();
    requireShardWaits();

    mountVolumes();
    requireWhole();
  }

  @Test
  @Tag("ci")
  void a_shard_that_has_not_begun_still_begins_after_one_of_its_nodes_has_lost_its_disk() {
    startEmptyCluster();
    world.await("no store is founded", () -> !world.placements().isEmpty());

    world.kill(holders.get(0));
    world.node(holders.get(0)).wipe();
    world.pass(Duration.ofSeconds(3));
    world.node(holders.get(0)).restart();

    world.get(statesAt(others.get(0)).upsertObject(id, 1, "first", ""));
  }

  private void startEmptyCluster() {
    IntStream.range(0, 6).forEach(world::kill);
    world.all().forEach(ActorNode::wipe);
    world.forgetTerms();
    world.all().forEach(ActorNode::restart);
  }

  /** Has the shard of a new store begin and take a write while the ring group has no majority. */
  private CompletableFuture<?> writeWithoutRecord() {
    startEmptyCluster();
    world.await(
        "the shard's nodes know no store",
        () -> holders.stream().allMatch(it -> world.store(it).ring().placement().isPresent()));
    others.forEach(world::kill);

    CompletableFuture<?> write =
        result(statesAt(holders.getFirst()).upsertObject(id, 1, "first", ""));
    world.pass(A_WHILE);
    assertThat(world.shardsAt(holders.getFirst()).get(shard).leader()).isPresent();
    assertThat(holders).noneMatch(this::isRecordedAt);
    return write;
  }

  private boolean isRecordedAt(int node) {
    return world.store(node).ring().client().begunShards().test(shard);
  }

  private void startWithoutVolumes() {
    holders.forEach(world::kill);
    for (int node : holders) {
      world.node(node).copyDisk();
      world.node(node).wipe();
      world.node(node).restart();
    }
  }

  private void mountVolumes() {
    holders.forEach(world::kill);
    for (int node : holders) {
      world.node(node).restoreCopy();
      world.node(node).restart();
    }
  }

  private void requireShardWaits() {
    CompletableFuture<?> read = result(statesAt(others.get(0)).getObject(id));
    world.pass(A_WHILE);

    assertThat(read).as("the answer of a shard without its data").isNotDone();
    List<NodeId> nodes = placement().nodesOf(shard);
    List<Finding> findings = world.admin(others.get(0)).health().orElseThrow().findings();
    assertThat(findings)
        .anySatisfy(finding -> {
          assertThat(finding.severity()).isEqualTo(Finding.Severity.CRITICAL);
          assertThat(finding.line()).contains("[" + shard + "]", "mount their volumes");
          assertThat(finding.nodes()).containsExactlyInAnyOrderElementsOf(nodes);
        })
        .noneMatch(finding -> finding.code().equals("replicas-filling"));
  }

  private void requireWhole() {
    assertThat(world.get(statesAt(others.get(0)).getObject(id)).value()).contains("first");
    awaitHolders(6);
    requireWrites();
  }

  private ReplicatedStateStore statesAt(int node) {
    return StateWriter.storeAt(NodeProcess.of(world.all().get(node)));
  }

  private static CompletableFuture<?> result(CompletionStage<?> stage) {
    return stage.thenApplyAsync(it -> it, Runnable::run).toCompletableFuture();
  }
}
