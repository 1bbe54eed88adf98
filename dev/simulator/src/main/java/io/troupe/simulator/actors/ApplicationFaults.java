package io.troupe.simulator.actors;

import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.ReplicatedSharding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * The faults of an application: each life of a node starts a daemon process and an entity type
 * late, and their actors are slow to stop. In half of the runs the nodes have different releases,
 * and some start a type only when health asks for that.
 */
final class ApplicationFaults implements Workload {
  private static final Duration LATEST_START = Duration.ofSeconds(15);
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "slow");
  private static final Duration BETWEEN_LOOKS_AT_HEALTH = Duration.ofSeconds(10);
  private static final int ACTORS = 4;
  private static final long BETWEEN_MESSAGES_NANOS = Duration.ofMillis(500).toNanos();

  /** Below and above each time limit of a hand-over. */
  private static final List<Integer> STOP_MILLIS = List.of(1, 500, 1_500, 3_500, 6_000, 30_000);

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final boolean mixesReleases;

  /** The starts that a life's release lacks. By identity, as systems with one name are equal. */
  private final IdentityHashMap<ActorSystem<?>, List<Runnable>> withheld = new IdentityHashMap<>();

  private int startsToCome;

  ApplicationFaults(StoreSimulation world) {
    this.world = world;
    this.random = world.stream("application");
    this.mixesReleases = random.nextBoolean();
  }

  @Override
  public void begin(Duration length) {
    world.after(length.toNanos(), this::followHealth);
  }

  @Override
  public void exercise() {
    world.await("a type is not started", () -> startsToCome == 0);
    LeadersAtRest.check(world, !mixesReleases);
  }

  @Override
  public void start(Boot boot) {
    ActorSystem<?> system = boot.system();
    BooleanSupplier isOver = boot::isOver;
    startLate(
        system,
        isOver,
        () ->
            ReplicatedDaemonProcess.get(system)
                .init(String.class, "slow", ACTORS, number -> slowToStop(), "stop"));
    startLate(
        system,
        isOver,
        () ->
            keepSending(
                ReplicatedSharding.get(system)
                    .init(Entity.of(TYPE, entity -> slowToStop()).withStopMessage("stop")),
                isOver));
  }

  /**
   * Starts the withheld types on the nodes that health names. A move waits without a limit for a
   * type that gets messages. A leader gets its types only for the audit.
   */
  private void followHealth() {
    List<NodeProcess> running = world.processes();
    List<String> problems = running.stream().flatMap(at -> at.problems().stream()).toList();
    List<String> named = new ArrayList<>(Advice.START_TYPES.in(problems));
    if (world.isResting()) {
      named.addAll(Advice.START_TYPES_ON_LEADER.in(problems));
    }
    running.stream()
        .filter(at -> named.contains(at.node().value()))
        .flatMap(at -> Stream.ofNullable(withheld.remove(at.system())))
        .forEach(starts -> starts.forEach(Runnable::run));
    world.after(BETWEEN_LOOKS_AT_HEALTH.toNanos(), this::followHealth);
  }

  private void startLate(ActorSystem<?> system, BooleanSupplier isOver, Runnable start) {
    if (mixesReleases && random.nextInt(3) == 0) {
      withheld.computeIfAbsent(system, first -> new ArrayList<>()).add(start);
      return;
    }
    startsToCome++;
    long delayNanos = random.nextLong(LATEST_START.toNanos() >> random.nextInt(4));
    world.after(
        delayNanos,
        () -> {
          startsToCome--;
          if (!isOver.getAsBoolean()) {
            start.run();
          }
        });
  }

  private void keepSending(ActorRef<ShardingEnvelope<String>> region, BooleanSupplier isOver) {
    if (!isOver.getAsBoolean()) {
      region.tell(new ShardingEnvelope<>(String.valueOf(random.nextInt(ACTORS)), "work"));
      world.after(BETWEEN_MESSAGES_NANOS, () -> keepSending(region, isOver));
    }
  }

  private Behavior<String> slowToStop() {
    Duration time = Duration.ofMillis(STOP_MILLIS.get(random.nextInt(STOP_MILLIS.size())));
    return Behaviors.receive((context, message) -> {
      if (message.equals("stop")) {
        context.scheduleOnce(time, context.getSelf(), "finished");
      }
      return message.equals("finished") ? Behaviors.stopped() : Behaviors.same();
    });
  }
}
