package io.troupe.sharding;

import io.troupe.sharding.internal.pekko.JavaAndScala;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.ShardCoordinator.ShardAllocationStrategy;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import scala.Function1;
import scala.Option;
import scala.jdk.javaapi.OptionConverters;
import scala.reflect.ClassTag;

/** {@link ReplicatedDaemonProcess} as Scala uses it. */
final class ScalaReplicatedDaemonProcess extends JavaAndScala.ScalaDaemonProcess {
  private final ReplicatedDaemonProcess daemons;

  ScalaReplicatedDaemonProcess(ReplicatedDaemonProcess daemons) {
    super(daemons);
    this.daemons = daemons;
  }

  @Override
  public <T> void init(
      String name, int instances, Function1<Object, Behavior<T>> behavior, ClassTag<T> messages) {
    init(name, instances, behavior, daemons.defaults(), Option.empty(), messages);
  }

  @Override
  public <T> void init(
      String name,
      int instances,
      Function1<Object, Behavior<T>> behavior,
      T stopMessage,
      ClassTag<T> messages) {
    init(name, instances, behavior, daemons.defaults(), Option.apply(stopMessage), messages);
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
}
