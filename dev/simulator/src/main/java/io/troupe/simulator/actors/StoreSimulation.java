package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.StoreScenario.Outage;
import io.troupe.simulator.actors.TypedWriter.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;

/**
 * One run of the store's plugins for Pekko Persistence, through long outages. Persistent actors and
 * a durable state are written, deleted and recovered on any node, and a projection reads along;
 * each {@link StoreClient} checks what it gets (I32 to I34). Within ten seconds of the end of an
 * outage every shard must take writes from every node (L8), all nodes must reach each other (L16),
 * and then all clients must go on (L2). No process is restarted for that.
 *
 * <p>{@link EntitySimulation} has the short faults in quick succession, and shards that move.
 */
public final class StoreSimulation extends OutageWorld {
  private static final Duration FOUNDING = Duration.ofSeconds(4);
  private static final Duration SERVES_AGAIN = Duration.ofSeconds(10);
  private static final long BETWEEN_STEPS_NANOS = Duration.ofMillis(300).toNanos();

  private final StoreScenario scenario;
  private final RandomGenerator random;
  private final ShardChecks checks = new ShardChecks(this::fail);
  private final List<StoreClient> clients = new ArrayList<>();
  private final TypedWriter entity;
  private final TagReader projection;
  private boolean isWriting = true;
  private long lastId;

  StoreSimulation(StoreScenario scenario, Optional<Appendable> traceSink) {
    super(
        new Setup(
            scenario.recipe(),
            scenario,
            scenario.nodes(),
            new GroupId("shard-0"),
            FOUNDING.toNanos(),
            FaultPlan.calm(),
            scenario
                .settings()
                .withFallback(ConfigFactory.parseResources(ActorWorld.class, "entities.conf"))),
        traceSink);
    this.scenario = scenario;
    Seed seed = new Seed(scenario.recipe().seed());
    this.random = random();
    Map<String, EventHistory> tagged = new HashMap<>();
    for (String id : List.of("a", "b", "c")) {
      Kind kind = id.equals("c") ? Kind.WITHOUT_SNAPSHOT_STORE : Kind.PLAIN;
      TypedWriter writer = new TypedWriter(this, id, kind, seed.stream("plain " + id));
      tagged.put(writer.name(), writer.history());
      clients.add(writer);
      clients.add(new ClassicWriter(this, "classic-" + id, seed.stream("classic " + id)));
    }
    this.entity = new TypedWriter(this, "entity", Kind.ENTITY, seed.stream("entity"));
    this.projection = new TagReader(this, tagged, seed.stream("projection"));
    clients.add(new TypedWriter(this, "retaining", Kind.WITH_RETENTION, seed.stream("retaining")));
    clients.add(new StateWriter(this, "state", seed.stream("state")));
    clients.add(entity);
    clients.add(projection);
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    int life = node(node).lives();
    ReplicatedSharding.get(system)
        .init(
            Entity.of(
                TypedWriter.TYPE,
                context ->
                    isOver(node, life)
                        ? Behaviors.stopped()
                        : entity.create(NodeProcess.of(node(node)))));
    return node;
  }

  @Override
  void begin() {
    clients.forEach(this::keepBusy);
  }

  private void keepBusy(StoreClient client) {
    if (isWriting || client == projection) {
      client.step();
    }
    time().after(random.nextLong(2 * BETWEEN_STEPS_NANOS), () -> keepBusy(client));
  }

  @Override
  void renew(ActorNode<NodeId> node) {}

  @Override
  void committed(GroupId group, NodeId node, List<Frame> frames) {
    frames.forEach(frame -> checks.committed(node, group, frame));
  }

  /** The store was founded without faults. Now the outages come. */
  @Override
  void recover() {
    for (Outage outage : scenario.outages()) {
      pass(Duration.ofMillis(1_000 + random.nextInt(3_000)));
      if (outage.relocates()) {
        clients.forEach(StoreClient::relocate);
      }
      pass(outage.delay());
      Runnable end = strike(outage);
      for (int i = 0; i < outage.relocations(); i++) {
        time()
            .after(
                random.nextLong(outage.length().toNanos()),
                () -> clients.forEach(StoreClient::relocate));
      }
      pass(outage.length());
      end.run();
      long dueNanos = time().nowNanos() + SERVES_AGAIN.toNanos();
      Set<String> unwritten = writeToAllShards();
      requireAllShardsServe(unwritten, dueNanos);
      requireAllNodesMeet(dueNanos);
      requireAllClientsGoOn();
    }
    awaitLateRequests();
    clients.forEach(StoreClient::relocate);
    requireAllClientsGoOn();
    isWriting = false;
    await("the projection does not get all events", projection::hasAll);
  }

  /** L16. */
  private void requireAllNodesMeet(long dueNanos) {
    await("time stands still", () -> strangers().isEmpty() || time().nowNanos() > dueNanos);
    if (!strangers().isEmpty()) {
      throw new InvariantViolation(
          "L16", SERVES_AGAIN.toSeconds() + " s after an outage, " + strangers());
    }
  }

  private List<String> strangers() {
    List<String> strangers = new ArrayList<>();
    for (ActorNode<NodeId> node : all()) {
      ReplicaHost host = ReplicaHost.get(NodeProcess.of(node).system());
      for (NodeId peer : nodes()) {
        if (!host.isReachable(peer) || connections().isStuck(node.id(), peer)) {
          strangers.add(node.id() + " does not reach " + peer);
        }
      }
    }
    return strangers;
  }

  /** Returns the writes that are not yet done, as they go on. */
  private Set<String> writeToAllShards() {
    Set<String> waiting = new TreeSet<>();
    for (ActorNode<NodeId> node : all()) {
      NodeProcess process = NodeProcess.of(node);
      String unknown = "any shard at " + node.id();
      waiting.add(unknown);
      StoreNode.get(process.system())
          .shards()
          .open()
          .thenAccept(
              shards -> {
                shards.all().forEach(shard -> probe(process, shards, shard.number(), waiting));
                waiting.remove(unknown);
              });
    }
    return waiting;
  }

  /** L8. */
  private void requireAllShardsServe(Set<String> waiting, long dueNanos) {
    await("time stands still", () -> waiting.isEmpty() || time().nowNanos() > dueNanos);
    if (!waiting.isEmpty()) {
      throw new InvariantViolation(
          "L8", SERVES_AGAIN.toSeconds() + " s after an outage, no write is taken by " + waiting);
    }
  }

  private void probe(NodeProcess process, Shards shards, int shard, Set<String> waiting) {
    String id = "probe-" + nextId();
    while (shards.numberOf(id) != shard) {
      id = "probe-" + nextId();
    }
    String what = "shard " + shard + " at " + process.node();
    waiting.add(what);
    StateWriter.storeAt(process).upsertObject(id, 1, "", "").thenRun(() -> waiting.remove(what));
  }

  /** L2. The first success may be that of an operation from before. */
  private void requireAllClientsGoOn() {
    List<Long> before = clients.stream().map(StoreClient::successes).toList();
    for (int i = 0; i < clients.size(); i++) {
      StoreClient client = clients.get(i);
      long enough = before.get(i) + 2;
      await(client.name() + " does not go on", () -> client.successes() >= enough);
    }
    for (ActorNode<NodeId> node : all()) {
      Optional<String> failure = NodeProcess.of(node).life().failure();
      if (failure.isPresent()) {
        throw new InvariantViolation("L6", node.id() + " has stopped for good: " + failure.get());
      }
    }
  }

  /** Returns a number that was not used before in this run. */
  long nextId() {
    return ++lastId;
  }

  /** A write of a client was acknowledged. */
  void written(NodeProcess process, String persistenceId) {
    successes().add();
    if (process.lacksReplicaOf(persistenceId)) {
      count(StoreCase.WRITTEN_WITHOUT_REPLICA);
    }
    if (hasWrongTimeOfDay(process.node())) {
      count(StoreCase.WRITTEN_WITH_WRONG_CLOCK);
    }
  }
}
