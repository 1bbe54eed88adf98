package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** A sharded store of real actors that a test leads step by step, once its shards are at rest. */
final class StoreWorld extends ActorWorld<ActorRef<ShardingEnvelope<String>>> {
  static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Test");
  private static final Duration FOUNDING = Duration.ofSeconds(10);

  private final Function<EntityContext<String>, Behavior<String>> entities;
  private final Consumer<StoreWorld> test;
  private final Map<NodeId, Duration> clockErrors = new HashMap<>();
  private final Set<NodeId> isolated = new HashSet<>();
  private Predicate<Parcel> isLost = parcel -> false;
  private final Map<NodeId, NarrowLink> narrowLinks = new HashMap<>();
  private boolean startsCold;

  /**
   * @param nodes how many there are; the first three are the founders
   * @param target the group that {@link #leader} is about
   */
  StoreWorld(
      int nodes,
      String target,
      String settings,
      Function<EntityContext<String>, Behavior<String>> entities,
      Consumer<StoreWorld> test) {
    this(nodes, target, settings, entities, Optional.empty(), test);
  }

  StoreWorld(
      int nodes,
      String target,
      String settings,
      Function<EntityContext<String>, Behavior<String>> entities,
      Optional<Appendable> trace,
      Consumer<StoreWorld> test) {
    super(
        new Setup(
            Recipe.of(1),
            settings,
            nodes,
            new GroupId(target),
            FOUNDING.toNanos(),
            FaultPlan.calm(),
            ConfigFactory.parseString(
                    "troupe.sharding { founding-nodes = [n1, n2, n3], shards = 2 }\n" + settings)
                .withFallback(ConfigFactory.parseResources(ActorWorld.class, "entities.conf"))),
        trace);
    this.entities = entities;
    this.test = test;
  }

  @Override
  ActorRef<ShardingEnvelope<String>> start(NodeId node, ActorSystem<?> system) {
    return ReplicatedSharding.get(system).init(Entity.of(TYPE, entities::apply));
  }

  @Override
  void recover() {
    test.accept(this);
  }

  void setTimeOfDayError(int node, Duration error) {
    clockErrors.put(nodes().get(node), error);
  }

  @Override
  Duration timeOfDayAhead(NodeId node) {
    return clockErrors.getOrDefault(node, Duration.ZERO);
  }

  /** Starts a node that has ended, as in a new JVM. */
  void restartCold(int node) {
    startsCold = true;
    all().get(node).restart();
    startsCold = false;
  }

  @Override
  boolean startsCold() {
    return startsCold;
  }

  /** Shows each parcel to {@code which} from now on, and loses those that it accepts. */
  void lose(Predicate<Parcel> which) {
    isLost = which;
  }

  /** Loses all parcels from and to a node from now on. Nobody is told. */
  void isolate(int node) {
    isolated.add(nodes().get(node));
  }

  /** Has all parcels to a node share one link from now on. */
  NarrowLink narrow(int node, long bytesPerSecond) {
    NarrowLink link = new NarrowLink(time(), bytesPerSecond);
    narrowLinks.put(nodes().get(node), link);
    return link;
  }

  @Override
  void post(NodeId from, NodeId to, Parcel parcel) {
    if (!isLost.test(parcel) && !isolated.contains(from) && !isolated.contains(to)) {
      if (narrowLinks.containsKey(to)) {
        narrowLinks.get(to).carry(parcel, () -> super.post(from, to, parcel));
      } else {
        super.post(from, to, parcel);
      }
    }
  }

  ActorNode.Life<ActorRef<ShardingEnvelope<String>>> life(int node) {
    return Objects.requireNonNull(all().get(node).life());
  }

  /** Returns the shards as a node sees them. */
  List<Shard> shardsAt(int node) {
    return StoreNode.get(life(node).system()).shards().placedNow().orElseThrow().all();
  }

  /** Returns the node that leads an entity's shard, as the first node sees it. */
  int leaderOf(String entityId) {
    Shards shards = StoreNode.get(life(0).system()).shards().placedNow().orElseThrow();
    return nodes().indexOf(shards.of(TYPE.name() + "|" + entityId).leader().orElseThrow());
  }

  /** Returns whether a node sees each shard led by the node that the table prefers. */
  boolean areLeadersSpread(int node) {
    return shardsAt(node).stream()
        .allMatch(shard -> shard.leader().equals(Optional.of(shard.preferredLeader())));
  }

  List<String> problemsAt(int node) {
    return StoreNode.get(life(node).system()).health().now().orElseThrow().problems();
  }

  /** Begins a node's shutdown, at whose end the process is gone. */
  void shutDown(int node) {
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(life(node).system());
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "end",
        () -> {
          all().get(node).crash(Loss.NOTHING);
          return new CompletableFuture<Done>();
        });
    shutdown.runAll(CoordinatedShutdown.jvmExitReason());
    runAll();
  }

  /** Sends a message to an entity from the first node. */
  void tell(String entityId, String message) {
    life(0).part().tell(new ShardingEnvelope<>(entityId, message));
    runAll();
  }
}
