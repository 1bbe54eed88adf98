package io.troupe.sharding.internal.entity.daemon;

import io.troupe.sharding.internal.base.pekko.DaemonContexts;
import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import scala.Function1;
import scala.Option;
import scala.jdk.javaapi.OptionConverters;
import scala.reflect.ClassTag;

/** Daemon processes with the Java API, as Scala uses them. */
public final class DaemonsForScala extends JavaAndScala.ScalaDaemonProcess {
  private final ActorSystem<?> system;
  private final ShardedDaemonProcess daemons;

  public DaemonsForScala(ActorSystem<?> system, ShardedDaemonProcess daemons) {
    super(daemons);
    this.system = system;
    this.daemons = daemons;
  }

  @Override
  public <T> void init(
      String name, int instances, Function1<Object, Behavior<T>> behavior, ClassTag<T> messages) {
    init(
        name,
        instances,
        behavior,
        ShardedDaemonProcessSettings.create(system),
        Option.empty(),
        messages);
  }

  @Override
  public <T> void init(
      String name,
      int instances,
      Function1<Object, Behavior<T>> behavior,
      T stopMessage,
      ClassTag<T> messages) {
    init(
        name,
        instances,
        behavior,
        ShardedDaemonProcessSettings.create(system),
        Option.apply(stopMessage),
        messages);
  }

  @Override
  public <T> void init(
      String name,
      int instances,
      Function1<Object, Behavior<T>> behavior,
      ShardedDaemonProcessSettings settings,
      Option<T> stopMessage,
      ClassTag<T> messages) {
    init(name, instances, behavior, settings, stopMessage, Option.empty(), messages);
  }

  @Override
  @SuppressWarnings("unchecked") // the tag is that of T
  public <T> void init(
      String name,
      int instances,
      Function1<Object, Behavior<T>> behavior,
      ShardedDaemonProcessSettings settings,
      Option<T> stopMessage,
      Option<ShardAllocationStrategy> strategy,
      ClassTag<T> messages) {
    daemons.init(
        (Class<T>) messages.runtimeClass(),
        name,
        instances,
        behavior::apply,
        settings,
        OptionConverters.toJava(stopMessage),
        OptionConverters.toJava(strategy));
  }

  // These three implement methods of Pekko 2.

  public <T> ActorRef<?> initWithContext(
      String name, int instances, Function1<Object, Behavior<T>> behavior, ClassTag<T> messages) {
    return initWithContext(
        name,
        instances,
        behavior,
        ShardedDaemonProcessSettings.create(system),
        Option.empty(),
        Option.empty(),
        messages);
  }

  public <T> ActorRef<?> initWithContext(
      String name,
      int instances,
      Function1<Object, Behavior<T>> behavior,
      ShardedDaemonProcessSettings settings,
      T stopMessage,
      ClassTag<T> messages) {
    return initWithContext(
        name, instances, behavior, settings, Option.apply(stopMessage), Option.empty(), messages);
  }

  @SuppressWarnings("unchecked") // the tag is that of T
  public <T> ActorRef<?> initWithContext(
      String name,
      int instances,
      Function1<Object, Behavior<T>> behavior,
      ShardedDaemonProcessSettings settings,
      Option<T> stopMessage,
      Option<ShardAllocationStrategy> strategy,
      ClassTag<T> messages) {
    return DaemonContexts.init(
        daemons,
        (Class<T>) messages.runtimeClass(),
        name,
        instances,
        behavior::apply,
        settings,
        OptionConverters.toJava(stopMessage),
        OptionConverters.toJava(strategy));
  }
}
