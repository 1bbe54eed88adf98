package io.troupe.simulator.actors;

import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ReplicatedSingleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingQuery;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.GetShardRegionState;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.SingletonActor;

/**
 * A singleton, daemon workers and remembered entities, which live on their timers and sometimes
 * stop. Each must run again without a message (L2), and never twice at once (I30).
 */
final class Residents implements Workload {
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "resident");
  private static final List<String> REMEMBERED = List.of("r1", "r2", "r3", "r4", "r5");

  private final StoreSimulation world;
  private final RandomGenerator random;

  /** The incarnation of each resident that has begun last. */
  private final Map<String, Long> newest = new TreeMap<>();

  private final Set<String> silent = new TreeSet<>();

  Residents(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("residents");
  }

  @Override
  public void start(Boot boot) {
    ActorSystem<?> system = boot.system();
    ReplicatedSingleton.get(system).init(SingletonActor.of(resident(boot, "singleton"), "one"));
    ReplicatedDaemonProcess.get(system)
        .init(String.class, "workers", 2, it -> resident(boot, "worker " + it));
    ReplicatedSharding.get(system)
        .init(
            Entity.of(TYPE, it -> resident(boot, it.getEntityId()))
                .withSettings(ClusterShardingSettings.create(system).withRememberEntities(true)));
  }

  private Behavior<String> resident(Boot boot, String name) {
    return Behaviors.withTimers(timers -> {
      long incarnation = world.nextId();
      timers.startTimerWithFixedDelay("tick", Duration.ofMillis(300));
      return Behaviors.receive((context, message) -> {
        world.takesMessage(boot, context.getSelf());
        if (!boot.isOver()) {
          silent.remove(name);
          if (newest.merge(name, incarnation, Math::max) > incarnation
              && world.scenario().runsEntitiesOnce()) {
            world.fail("I30", name + " still runs on " + boot.node());
          }
        }
        return world.loadNanosLeft() > 0 && random.nextInt(300) == 0
            ? Behaviors.stopped()
            : Behaviors.same();
      });
    });
  }

  /** An entity gets messages only until it has run once. */
  private void startEntities(NodeProcess at) {
    REMEMBERED.stream()
        .filter(it -> !newest.containsKey(it))
        .forEach(it -> at.sharding().entityRefFor(TYPE, it).tell("start"));
  }

  @Override
  public void begin(Duration length) {
    world.spread(random, length, 5, this::startEntities);
  }

  @Override
  public void settle() {
    silent.addAll(REMEMBERED);
    silent.add("singleton");
    // A worker waits until a dead node is downed, and simulated nodes have no Pekko Cluster.
    if (world.processes().size() == world.nodes().size()) {
      silent.addAll(List.of("worker 0", "worker 1"));
    }
    world.insist(
        () -> startEntities(world.anyProcess(random)),
        silent::isEmpty,
        () -> silent + " do not run");
  }

  @Override
  public void audit() {
    world.insist(() -> {}, () -> listed().equals(REMEMBERED), () -> "the regions list " + listed());
    world.count(StoreCase.RESIDENTS_LISTED);
  }

  private List<String> listed() {
    return world.processes().stream()
        .map(at ->
            AskPattern.<ClusterShardingQuery, ShardRegion.CurrentShardRegionState>ask(
                at.sharding().shardState(),
                to -> new GetShardRegionState(TYPE, to),
                Duration.ofSeconds(10),
                at.system().scheduler()))
        .flatMap(it -> world.get(it).getShards().stream())
        .flatMap(it -> it.getEntityIds().stream())
        .sorted()
        .toList();
  }
}
