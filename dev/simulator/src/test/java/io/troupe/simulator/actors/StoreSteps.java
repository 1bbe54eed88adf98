package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;

/** Tests in a {@link StoreWorld}, and the checks that they share. */
abstract class StoreSteps extends Steps {
  static final String JAVA_SERIALIZATION =
      "pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }";

  StoreWorld world;

  /** Returns an entity of {@link StoreWorld#TYPE}, which each node has from its start. */
  Behavior<String> entity(EntityContext<String> place) {
    return Behaviors.ignore();
  }

  /** Returns the group that {@link StoreWorld#leader} is about. */
  String watchedGroup() {
    return "ring";
  }

  /** Takes the first steps of each test. */
  void prepare() {}

  @Override
  void run(int nodes, String settings, Runnable test) {
    newWorld(nodes, settings, Optional.empty(), test).run();
  }

  final StoreWorld newWorld(int nodes, String settings, Optional<Appendable> trace, Runnable test) {
    Runnable steps =
        () -> {
          prepare();
          test.run();
        };
    world =
        new StoreWorld(
            nodes, watchedGroup(), settingsOfClass() + settings, this::entity, trace, steps);
    return world;
  }

  final <T> T requireDone(CompletionStage<AdminResult<T>> job) {
    AdminResult<T> result = world.get(job);
    assertThat(result).isInstanceOf(AdminResult.Done.class);
    return ((AdminResult.Done<T>) result).value();
  }

  final <T> void requireRefused(CompletionStage<AdminResult<T>> job, String... reasons) {
    assertThat(world.get(job)).isInstanceOf(AdminResult.Refused.class).asString().contains(reasons);
  }

  final void awaitEnd(int node) {
    world.await(
        () -> world.all().get(node).life() == null,
        () ->
            "a node does not stop: "
                + world.admin(node).health().orElseThrow().problems()
                + placement());
  }

  /** Waits until so many nodes are members and hold all replicas, and nothing is wrong. */
  final void awaitHolders(int count) {
    for (int second = 0, calm = 0; calm < 2; second++) {
      world.pass(Duration.ofSeconds(1));
      Placement now = placement();
      assertThat(second).as("seconds until %d nodes hold %s", count, now).isLessThan(90);
      boolean isCalm =
          now.moves().isEmpty()
              && now.members().size() == count
              && now.nodes().size() == count
              && running().stream()
                  .map(world::admin)
                  .allMatch(it ->
                      it.readiness().isYes() && it.health().orElseThrow().problems().isEmpty());
      calm = isCalm ? calm + 1 : 0;
    }
  }

  /** L12: the ring group and each shard take a write. */
  final void requireWrites() {
    NodeProcess client = NodeProcess.of(world.all().get(running().get(0)));
    StoreNode store = StoreNode.get(client.system());
    Set<String> waiting = new TreeSet<>(Set.of("ring"));
    store.ring().client().admit(new NodeId("nobody")).thenRun(() -> waiting.remove("ring"));
    for (long id = world.time().nowNanos();
        waiting.size() <= placement().table().keys().shards();
        id++) {
      String shard = "shard-" + store.shards().placedNow().orElseThrow().numberOf("id-" + id);
      if (waiting.add(shard)) {
        StateWriter.storeAt(client)
            .upsertObject("id-" + id, 1, "", "")
            .thenRun(() -> waiting.remove(shard));
      }
    }
    world.runAll();
    world.await(waiting::isEmpty, () -> "L12: " + waiting + " take no write in " + placement());
  }

  final List<Integer> running() {
    return IntStream.range(0, world.all().size())
        .filter(node -> world.all().get(node).life() != null)
        .boxed()
        .toList();
  }

  final Placement placement() {
    return world.store(running().get(0)).ring().placement().orElseThrow();
  }
}
