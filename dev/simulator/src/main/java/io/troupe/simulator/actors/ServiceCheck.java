package io.troupe.simulator.actors;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.actors.Outages.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Within ten seconds of the end of an outage, every shard must take writes from every node (L8),
 * and all nodes must reach each other (L16). No process is restarted for that (L6).
 */
record ServiceCheck(StoreSimulation world) {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration TIME_TO_HEAR = Duration.ofSeconds(3);

  void run() {
    long dueNanos = world.time().nowNanos() + LIMIT.toNanos();
    Set<String> waiting = new TreeSet<>();
    for (NodeProcess process : world.processes()) {
      String unknown = "any shard at " + process.node();
      waiting.add(unknown);
      StoreNode.get(process.system())
          .shards()
          .open()
          .thenAccept(shards -> {
            shards.all().forEach(shard -> probe(process, shards, shard.number(), waiting));
            waiting.remove(unknown);
          });
    }
    requireNone("L8", "no write is taken by ", () -> waiting, dueNanos);
    requireNone("L16", "", this::strangers, dueNanos);
    requireNoneStopped();
  }

  /**
   * L8: no write is taken once the disks of all nodes have been short of space for a while. A node
   * that has just started must first hear that from the others, which say it once a second.
   */
  void requireRefusalIfFull(Outage outage) {
    if (outage.faults().get(0) instanceof StoreFault.DisksFill full
        && full.nodes().size() == world.nodes().size()
        && outage.length().toSeconds() >= 5) {
      NodeProcess writer = world.processes().get(0);
      Duration age = Duration.ofNanos(world.time().nowNanos() - writer.life().startNanos());
      if (age.compareTo(TIME_TO_HEAR) < 0) {
        world.pass(TIME_TO_HEAR.minus(age));
      }
      var write = StateWriter.storeAt(writer).upsertObject("full", 1, "", "").toCompletableFuture();
      world.pass(Duration.ofSeconds(1));
      if (write.isDone() && !write.isCompletedExceptionally()) {
        world.fail("L8", "a write is taken although all disks are short of space");
      }
    }
  }

  void requireNoneStopped() {
    for (NodeProcess at : world.processes()) {
      at.life()
          .failure()
          .ifPresent(why -> world.fail("L6", at.node() + " has stopped for good: " + why));
    }
  }

  private void requireNone(
      String invariant, String what, Supplier<Collection<String>> left, long dueNanos) {
    world.await(
        "time stands still", () -> left.get().isEmpty() || world.time().nowNanos() > dueNanos);
    if (!left.get().isEmpty()) {
      throw new InvariantViolation(
          invariant, LIMIT.toSeconds() + " s after an outage, " + what + left.get());
    }
  }

  private List<String> strangers() {
    List<String> strangers = new ArrayList<>();
    for (ActorNode<NodeId> node : world.all()) {
      ReplicaHost host = ReplicaHost.get(NodeProcess.of(node).system());
      for (NodeId peer : world.nodes()) {
        if (!host.isReachable(peer) || world.connections().isStuck(node.id(), peer)) {
          strangers.add(node.id() + " does not reach " + peer);
        }
      }
    }
    return strangers;
  }

  private void probe(NodeProcess process, Shards shards, int shard, Set<String> waiting) {

    String what = "shard " + shard + " at " + process.node();
    waiting.add(what);
    StateWriter.writeTo(process, shards, shard, () -> "probe-" + world.nextId())
        .whenComplete((done, failure) -> {
          if (failure == null) {
            waiting.remove(what);
          } else if (failure.toString().contains("short of disk space")) { // refused, and not held
            world.after(LIMIT.toNanos() / 20, () -> probe(process, shards, shard, waiting));
          }
        });
  }
}
