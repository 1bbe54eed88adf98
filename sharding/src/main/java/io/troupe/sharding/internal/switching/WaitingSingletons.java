package io.troupe.sharding.internal.switching;

import io.troupe.sharding.internal.entity.daemon.DeferredStart;
import io.troupe.sharding.internal.node.StoreNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingleton$;
import org.apache.pekko.cluster.typed.SingletonActor;
import scala.jdk.javaapi.OptionConverters;

/** Pekko's typed singletons, each of which begins its work when the store is open. */
final class WaitingSingletons extends ClusterSingleton {
  private static final int MAX_EARLY_MESSAGES = 1000;

  /** Pekko's own extension, whose id is taken. */
  private static final ExtensionId<Extension> ORIGINAL =
      new ExtensionId<>() {
        @Override
        public Extension createExtension(ActorSystem<?> system) {
          return ClusterSingleton$.MODULE$.createExtension(system);
        }
      };

  private final ActorSystem<?> system;

  WaitingSingletons(ActorSystem<?> system) {
    this.system = system;
  }

  @Override
  public <M> ActorRef<M> init(SingletonActor<M> singleton) {
    CompletableFuture<?> open = StoreNode.get(system).shards().open().toCompletableFuture();
    Optional<M> stop = OptionConverters.toJava(singleton.stopMessage());
    SingletonActor<M> waiting =
        SingletonActor.of(
                DeferredStart.after(open, singleton.behavior(), stop, MAX_EARLY_MESSAGES),
                singleton.name())
            .withProps(singleton.props());
    waiting = stop.map(waiting::withStopMessage).orElse(waiting);
    waiting =
        OptionConverters.toJava(singleton.settings()).map(waiting::withSettings).orElse(waiting);
    return ((ClusterSingleton) ORIGINAL.apply(system)).init(waiting);
  }
}
