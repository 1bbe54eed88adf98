package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The steps and checks that tests of a store's members share. */
final class StoreSteps {
  private StoreSteps() {}

  /** Runs a test once all nodes hold their shards. */
  static void run(int nodes, String settings, Consumer<StoreWorld> test) {
    world(nodes, settings, Optional.empty(), test).run();
  }

  static StoreWorld world(
      int nodes, String settings, Optional<Appendable> trace, Consumer<StoreWorld> test) {
    return new StoreWorld(
        nodes,
        "ring",
        settings,
        entity -> Behaviors.empty(),
        trace,
        world -> {
          awaitHolders(world, nodes);
          test.accept(world);
        });
  }

  static void awaitEnd(StoreWorld world, int node) {
    world.await(
        () -> world.all().get(node).life() == null,
        () ->
            "a node does not stop: "
                + admin(world, node).health().orElseThrow().problems()
                + placement(world));
  }

  /** Waits until so many nodes are members and hold all replicas, and nothing is wrong. */
  static void awaitHolders(StoreWorld world, int count) {
    for (int second = 0, calm = 0; calm < 2; second++) {
      world.pass(Duration.ofSeconds(1));
      Placement now = placement(world);
      assertThat(second).as("seconds until %d nodes hold %s", count, now).isLessThan(90);
      boolean isCalm =
          now.moves().isEmpty()
              && now.members().size() == count
              && now.nodes().size() == count
              && running(world).stream()
                  .map(node -> admin(world, node))
                  .allMatch(
                      it ->
                          it.readiness().isYes() && it.health().orElseThrow().problems().isEmpty());
      calm = isCalm ? calm + 1 : 0;
    }
  }

  /** L12: the ring group and each shard take a write. */
  static void requireWrites(StoreWorld world) {
    NodeProcess client = NodeProcess.of(world.all().get(running(world).get(0)));
    StoreNode store = StoreNode.get(client.system());
    Set<String> waiting = new TreeSet<>(Set.of("ring"));
    store.ring().client().admit(new NodeId("nobody")).thenRun(() -> waiting.remove("ring"));
    for (long id = world.time().nowNanos();
        waiting.size() <= placement(world).table().keys().shards();
        id++) {
      String shard = "shard-" + store.shards().placedNow().orElseThrow().numberOf("id-" + id);
      if (waiting.add(shard)) {
        StateWriter.storeAt(client)
            .upsertObject("id-" + id, 1, "", "")
            .thenRun(() -> waiting.remove(shard));
      }
    }
    world.runAll();
    world.await(
        waiting::isEmpty, () -> "L12: " + waiting + " take no write in " + placement(world));
  }

  static List<Integer> running(StoreWorld world) {
    return IntStream.range(0, world.all().size())
        .filter(node -> world.all().get(node).life() != null)
        .boxed()
        .toList();
  }

  static Placement placement(StoreWorld world) {
    ActorSystem<?> system = world.life(running(world).get(0)).system();
    return StoreNode.get(system).ring().placement().orElseThrow();
  }

  static ShardingAdmin admin(StoreWorld world, int node) {
    return ShardingAdmin.get(world.life(node).system());
  }
}
