package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.Loss;
import io.troupe.simulator.actors.WideWorld.Traffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores of many nodes and shards, and what their nodes send. The seed is 1. */
class WideClusterTest {
  @TempDir private Path directory;

  private WideWorld world;
  private long changes;

  @Test
  @Tag("full")
  void a_store_grows_loses_a_rack_and_is_backed_up() {
    live(8, 10, 61);
  }

  @Test
  @Tag("soak")
  void a_store_of_a_hundred_nodes_grows_loses_a_rack_and_is_backed_up() {
    live(90, 100, 1021);
  }

  @Test
  @Tag("soak")
  void an_idle_node_among_a_hundred_sends_at_most_ten_times_the_messages_of_one_among_ten() {
    assertThat(idle(100).messages()).isLessThanOrEqualTo(10 * idle(10).messages());
  }

  /** All founders talk to each other at first, and so send each other all beats for a time. */
  private Traffic idle(int nodes) {
    List<Traffic> found = new ArrayList<>();
    run(
        nodes,
        nodes,
        "shards = 1021",
        () -> {
          world.pass(Duration.ofSeconds(70));
          found.add(world.count("idle", () -> world.pass(Duration.ofSeconds(20))));
          assertThat(isWell()).isTrue();
        });
    return found.get(0);
  }

  private void run(int founders, int nodes, String settings, Runnable test) {
    world =
        new WideWorld(
            founders,
            nodes,
            settings,
            same -> {
              world.count("founding", () -> world.passUntil("all are ready", this::isWell));
              test.run();
            });
    world.run();
  }

  private void live(int founders, int nodes, int shards) {
    run(
        founders,
        nodes,
        "shards = %d, moves-at-once = 64, replace-after = 15s, state.compare-interval = 1d"
            .formatted(shards),
        () -> {
          writeToEachShard();
          world.count(
              "growth",
              () -> {
                world.all().forEach(ActorNode::restart);
                world.passUntil("the new nodes have their shards", this::isBalanced);
              });
          assertThat(world.get(admin().canStop(world.nodes().get(0))).isYes()).isTrue();
          loseRack();
          world.count(
              "replacing the rack",
              () -> world.passUntil("the rack is replaced", this::isBalanced));
          writeToEachShard();
          world.count(
              "backup",
              () ->
                  assertThat(world.get(admin().backup(directory.toUri(), false, progress -> {})))
                      .isInstanceOfSatisfying(
                          AdminResult.Done.class,
                          done ->
                              assertThat(((Backup) done.value()).records())
                                  .isEqualTo(3L * shards)));
        });
  }

  /** The rack has the leader of the ring group, and falls silent without a reset of connections. */
  private void loseRack() {
    for (int node = world.leader().orElseThrow() % WideWorld.RACKS;
        node < world.all().size();
        node += WideWorld.RACKS) {
      world.all().get(node).crash(Loss.EVERYTHING);
    }
    long lostNanos = world.time().nowNanos();
    world.count("failover", this::writeToEachShard);
    assertThat(Duration.ofNanos(world.time().nowNanos() - lostNanos))
        .isLessThan(Duration.ofSeconds(3));

    world.pass(Duration.ofSeconds(4));
    Traffic away = world.count("idle, a rack away", () -> world.pass(Duration.ofSeconds(5)));
    Health health = admin().health().orElseThrow();
    assertThat(health.away()).hasSize(world.all().size() / WideWorld.RACKS);
    assertThat(health.unavailable()).isEmpty();
    // Ten beats, a question and an answer for each peer. An answer names those away, and no shard.
    assertThat(away.messages()).isLessThan(12.5 * world.all().size());
    assertThat(away.bytesByKind().get("Answer"))
        .isLessThan(world.lives().size() * (80L + 6L * health.away().size()));
  }

  private void writeToEachShard() {
    Shards shards = store().shards().placedNow().orElseThrow();
    Map<Integer, CompletionStage<Reply>> writes = new TreeMap<>();
    while (writes.size() < shards.all().size()) {
      String id = "id" + ++changes;
      ChangeState.Builder change =
          ChangeState.newBuilder()
              .setPersistenceId(id)
              .setChange(changes)
              .setState(Serialized.getDefaultInstance());
      writes.computeIfAbsent(
          shards.numberOf(id),
          shard -> shards.of(id).write(Command.newBuilder().setChangeState(change).build()));
    }
    assertThat(world.get(Stages.all(writes.values().stream()))).allMatch(Reply::hasDone);
  }

  private boolean isWell() {
    return world.lives().stream()
        .map(ActorNode.Life::part)
        .allMatch(node ->
            node.readiness().isYes()
                && node.health()
                    .filter(it ->
                        it.away().isEmpty()
                            && it.degraded().isEmpty()
                            && it.unavailable().isEmpty())
                    .isPresent());
  }

  /** Returns whether the nodes that run have all replicas, in equal shares. */
  private boolean isBalanced() {
    Placement now = store().ring().placement().orElseThrow();
    int nodes = world.lives().size();
    double share = 3.0 * now.table().keys().shards() / nodes;
    return now.moves().isEmpty()
        && now.nodes().size() == nodes
        && now.nodes().stream().allMatch(node -> Math.abs(now.heldBy(node) - share) < 1)
        && isWell();
  }

  private ShardingAdmin admin() {
    return world.lives().get(0).part();
  }

  private StoreNode store() {
    return StoreNode.get(world.lives().get(0).system());
  }
}
