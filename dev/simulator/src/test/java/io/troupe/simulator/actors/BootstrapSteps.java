package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.plugin.ReplicatedStateStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Tests of nodes that find or found their store, and form a {@link SimulatedPekko} cluster. */
@Steps.Given(settings = SimulatedPekko.ON)
abstract class BootstrapSteps extends StoreSteps {
  static final String BY_COMMAND = "troupe.sharding.bootstrap = command\n";
  static final String N1 = "\"pekko://simulated@n1:1\"";
  static final String N2 = "\"pekko://simulated@n2:1\"";
  static final String N3 = "\"pekko://simulated@n3:1\"";
  static final String SEEDS = "pekko.cluster.seed-nodes = [" + N1 + ", " + N2 + ", " + N3 + "]\n";
  static final String DISCOVERY = SimulatedPekko.DISCOVERY + " = on\n";
  static final String SOLE_FOUNDER = "troupe.sharding.founding-nodes = [n1]\n";
  static final Duration A_WHILE = Duration.ofSeconds(20);

  final IntStream all() {
    return IntStream.range(0, world.nodes().size());
  }

  /** Starts a node anew, without its data and with these further settings. */
  final void startEmpty(int node, String settings) {
    world.kill(node);
    world.node(node).wipe();
    world.all().get(node).configure(ConfigFactory.parseString(settings));
    world.node(node).restart();
  }

  /** Ends all nodes, and deletes their data. */
  final void loseAll() {
    all().forEach(world::kill);
    world.pass(Duration.ofSeconds(1));
    world.all().forEach(ActorNode::wipe);
    world.forgetTerms();
  }

  final void unmount(int node) {
    world.kill(node);
    world.node(node).copyDisk();
    world.node(node).wipe();
    startOnOtherDisk(node);
  }

  final void mount(int node) {
    world.kill(node);
    world.node(node).restoreCopy();
    startOnOtherDisk(node);
  }

  /** Only the time of day orders the starts on two disks, so a start must take time. */
  private void startOnOtherDisk(int node) {
    world.pass(Duration.ofMillis(100));
    world.node(node).restart();
  }

  /** Requires that a node has no store, is alive, and says in its readiness what it waits for. */
  final void requireWaits(int node, String... reasons) {
    assertThat(world.store(node).ring().placement()).isEmpty();
    assertThat(world.admin(node).liveness().reasons()).isEmpty();
    assertThat(world.admin(node).readiness().reasons().toString()).contains(reasons);
  }

  final void awaitOneCluster() {
    world.await(world.pekko()::isOneCluster, () -> "the clusters are " + world.pekko().clusters());
  }

  final CompletionStage<?> write(int node, String id) {
    return statesAt(node).upsertObject(id, 1, "written", "");
  }

  /** Completes with whether the id was written. */
  final CompletableFuture<Boolean> read(int node, String id) {
    return statesAt(node)
        .getObject(id)
        .thenApplyAsync(found -> found.value().isPresent(), Runnable::run)
        .toCompletableFuture();
  }

  private ReplicatedStateStore statesAt(int node) {
    return StateWriter.storeAt(NodeProcess.of(world.all().get(node)));
  }
}
