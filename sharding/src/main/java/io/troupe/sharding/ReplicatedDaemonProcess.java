package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import io.troupe.sharding.internal.base.pekko.DaemonContexts;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.entity.daemon.DaemonProcess;
import io.troupe.sharding.internal.entity.daemon.DaemonsForScala;
import io.troupe.sharding.internal.entity.daemon.StartedDaemons;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;

/**
 * Keeps a fixed number of workers, such as projections, running in the cluster. It is used as
 * Pekko's {@link ShardedDaemonProcess}; only this line changes:
 *
 * <pre>{@code
 * ShardedDaemonProcess daemons = ReplicatedDaemonProcess.get(system);
 * }</pre>
 *
 * <p>Each worker is an entity of {@link ReplicatedSharding}, and never handles messages on two
 * nodes at once. It starts on the node that leads its shard, once the previous worker has stopped,
 * or that one's node has been restarted, or downed and removed. A worker that stops by itself
 * starts again within {@code keep-alive-interval}.
 *
 * <p>A stream that a worker has started runs outside the actor. Give such a worker a stop message,
 * as {@code ProjectionBehavior} has one. It gets that message also when it is stopped by force
 * because its node was paused or cut off. The workers of a process that {@code
 * troupe.sharding.entities.quick-takeover} names do not wait for their predecessors, whose streams
 * may then overlap with theirs.
 *
 * <p>Call {@code init} once for each name, on every node that holds shards. Thread-safe.
 */
public final class ReplicatedDaemonProcess extends ShardedDaemonProcess {
  private final ActorSystem<?> system;

  private ReplicatedDaemonProcess(ActorSystem<?> system) {
    this.system = system;
  }

  /** Returns the daemon processes of {@code system}. */
  public static ReplicatedDaemonProcess get(ActorSystem<?> system) {
    requireNonNull(system, "system");
    return new ReplicatedDaemonProcess(system);
  }

  @Override
  public <T> void init(
      Class<T> messageClass,
      String name,
      int numberOfInstances,
      IntFunction<Behavior<T>> behaviorFactory) {
    init(messageClass, name, numberOfInstances, behaviorFactory, defaults(), Optional.empty());
  }

  @Override
  public <T> void init(
      Class<T> messageClass,
      String name,
      int numberOfInstances,
      IntFunction<Behavior<T>> behaviorFactory,
      T stopMessage) {
    requireNonNull(stopMessage, "stopMessage");
    init(
        messageClass,
        name,
        numberOfInstances,
        behaviorFactory,
        defaults(),
        Optional.of(stopMessage));
  }

  @Override
  public <T> void init(
      Class<T> messageClass,
      String name,
      int numberOfInstances,
      IntFunction<Behavior<T>> behaviorFactory,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage) {
    init(
        messageClass,
        name,
        numberOfInstances,
        behaviorFactory,
        settings,
        stopMessage,
        Optional.empty());
  }

  /**
   * Starts the workers with the numbers from 0 to {@code numberOfInstances - 1}.
   *
   * @throws io.troupe.actors.TroupeConfigurationException if this node holds shards and lacks the
   *     role of {@code settings}
   */
  @Override
  public <T> void init(
      Class<T> messageClass,
      String name,
      int numberOfInstances,
      IntFunction<Behavior<T>> behaviorFactory,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage,
      Optional<ShardAllocationStrategy> shardAllocationStrategy) {
    requireNonNull(messageClass, "messageClass");
    requireNonNull(name, "name");
    requireNonNull(behaviorFactory, "behaviorFactory");
    requireNonNull(settings, "settings");
    requireNonNull(stopMessage, "stopMessage");
    requireNonNull(shardAllocationStrategy, "shardAllocationStrategy");
    StartedDaemons.get(system)
        .init(
            new DaemonProcess<>(
                messageClass,
                name,
                numberOfInstances,
                behaviorFactory,
                settings,
                stopMessage,
                shardAllocationStrategy));
  }

  /** Implements a method of Pekko 2, as the form with all parameters does. */
  public <T> ActorRef<?> initWithContext(
      Class<T> messageClass, String name, int numberOfInstances, Function<?, ?> behaviorFactory) {
    return initWithContext(
        messageClass, name, numberOfInstances, behaviorFactory, defaults(), Optional.empty());
  }

  /** Implements a method of Pekko 2, as the form with all parameters does. */
  public <T> ActorRef<?> initWithContext(
      Class<T> messageClass,
      String name,
      int numberOfInstances,
      Function<?, ?> behaviorFactory,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage) {
    return initWithContext(
        messageClass,
        name,
        numberOfInstances,
        behaviorFactory,
        settings,
        stopMessage,
        Optional.empty());
  }

  /**
   * Implements a method of Pekko 2, whose declaration gives a caller the exact types. The number of
   * workers is fixed: the returned actor answers {@code GetNumberOfProcesses}, and answers {@code
   * ChangeNumberOfProcesses} to another number with an error.
   *
   * @throws UnsupportedOperationException on Pekko 1
   */
  public <T> ActorRef<?> initWithContext(
      Class<T> messageClass,
      String name,
      int numberOfInstances,
      Function<?, ?> behaviorFactory,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage,
      Optional<ShardAllocationStrategy> shardAllocationStrategy) {
    requireNonNull(messageClass, "messageClass");
    requireNonNull(name, "name");
    requireNonNull(behaviorFactory, "behaviorFactory");
    requireNonNull(settings, "settings");
    requireNonNull(stopMessage, "stopMessage");
    requireNonNull(shardAllocationStrategy, "shardAllocationStrategy");
    StoreContract.DAEMON_CONTEXTS.require(system.classicSystem());
    init(
        messageClass,
        name,
        numberOfInstances,
        DaemonContexts.byNumber(behaviorFactory, name, numberOfInstances),
        settings,
        stopMessage,
        shardAllocationStrategy);
    return StartedDaemons.get(system).answersOf(name);
  }

  /**
   * Returns these daemon processes with Pekko's Scala API: {@code
   * ReplicatedDaemonProcess.get(system).asScala}.
   */
  public org.apache.pekko.cluster.sharding.typed.scaladsl.ShardedDaemonProcess asScala() {
    return new DaemonsForScala(system, this);
  }

  private ShardedDaemonProcessSettings defaults() {
    return ShardedDaemonProcessSettings.create(system);
  }
}
