package io.troupe.sharding.internal.switching;

import io.troupe.sharding.ReplicatedDaemonProcess;
import io.troupe.sharding.internal.base.pekko.DaemonContexts;
import io.troupe.sharding.internal.entity.daemon.DaemonProcess;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.cluster.sharding.typed.scaladsl.ShardedDaemonProcess$;

/** The daemon processes of a switched node. Each goes to the side of its entity type. */
final class SwitchedDaemons extends ShardedDaemonProcess {
  private final ActorSystem<?> system;
  private final SwitchedTypes types;

  SwitchedDaemons(ActorSystem<?> system, SwitchedTypes types) {
    this.system = system;
    this.types = types;
  }

  @Override
  public <T> void init(
      Class<T> messages, String name, int workers, IntFunction<Behavior<T>> behavior) {
    starting(name).init(messages, name, workers, behavior);
  }

  @Override
  public <T> void init(
      Class<T> messages,
      String name,
      int workers,
      IntFunction<Behavior<T>> behavior,
      T stopMessage) {
    starting(name).init(messages, name, workers, behavior, stopMessage);
  }

  @Override
  public <T> void init(
      Class<T> messages,
      String name,
      int workers,
      IntFunction<Behavior<T>> behavior,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage) {
    starting(name).init(messages, name, workers, behavior, settings, stopMessage);
  }

  @Override
  public <T> void init(
      Class<T> messages,
      String name,
      int workers,
      IntFunction<Behavior<T>> behavior,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage,
      Optional<ShardAllocationStrategy> strategy) {
    starting(name).init(messages, name, workers, behavior, settings, stopMessage, strategy);
  }

  // These three implement methods of Pekko 2.

  public <T> ActorRef<?> initWithContext(
      Class<T> messages, String name, int workers, Function<?, ?> behavior) {
    return initWithContext(
        messages,
        name,
        workers,
        behavior,
        ShardedDaemonProcessSettings.create(system),
        Optional.empty());
  }

  public <T> ActorRef<?> initWithContext(
      Class<T> messages,
      String name,
      int workers,
      Function<?, ?> behavior,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage) {
    return initWithContext(
        messages, name, workers, behavior, settings, stopMessage, Optional.empty());
  }

  public <T> ActorRef<?> initWithContext(
      Class<T> messages,
      String name,
      int workers,
      Function<?, ?> behavior,
      ShardedDaemonProcessSettings settings,
      Optional<T> stopMessage,
      Optional<ShardAllocationStrategy> strategy) {
    return DaemonContexts.init(
        starting(name), messages, name, workers, behavior, settings, stopMessage, strategy);
  }

  /** Neither side's object has a state. */
  private ShardedDaemonProcess starting(String name) {
    String type = DaemonProcess.typeOf(name);
    types.starts(type);
    return types.isOnPekko(type)
        ? (ShardedDaemonProcess) ShardedDaemonProcess$.MODULE$.createExtension(system)
        : ReplicatedDaemonProcess.get(system);
  }
}
