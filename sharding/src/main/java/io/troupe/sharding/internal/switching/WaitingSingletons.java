package io.troupe.sharding.internal.switching;

import io.troupe.sharding.internal.node.StoreNode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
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

  private record Opened() implements NoSerializationVerificationNeeded {}

  private final ActorSystem<?> system;

  WaitingSingletons(ActorSystem<?> system) {
    this.system = system;
  }

  @Override
  public <M> ActorRef<M> init(SingletonActor<M> singleton) {
    CompletableFuture<?> open = StoreNode.get(system).shards().open().toCompletableFuture();
    Optional<M> stop = OptionConverters.toJava(singleton.stopMessage());
    SingletonActor<M> waiting =
        SingletonActor.of(after(open, singleton.behavior(), stop), singleton.name())
            .withProps(singleton.props());
    waiting = stop.map(waiting::withStopMessage).orElse(waiting);
    waiting =
        OptionConverters.toJava(singleton.settings()).map(waiting::withSettings).orElse(waiting);
    return ((ClusterSingleton) ORIGINAL.apply(system)).init(waiting);
  }

  @SuppressWarnings("unchecked") // once the store is open, only the singleton's own messages come
  private static <M> Behavior<M> after(
      CompletableFuture<?> open, Behavior<M> own, Optional<M> stop) {
    return Behaviors.<Object>setup(
            context -> {
              if (open.isDone()) {
                return (Behavior<Object>) own;
              }
              context.pipeToSelf(open, (shards, never) -> new Opened());
              return Behaviors.withStash(
                  MAX_EARLY_MESSAGES, early -> waiting(early, (Behavior<Object>) own, stop));
            })
        .narrow();
  }

  private static Behavior<Object> waiting(
      StashBuffer<Object> early, Behavior<Object> own, Optional<?> stop) {
    return Behaviors.receiveMessage(message -> {
      if (message instanceof Opened) {
        return early.unstashAll(own);
      } else if (stop.filter(message::equals).isPresent()) {
        return Behaviors.stopped();
      } else if (early.isFull()) {
        return Behaviors.unhandled();
      }
      early.stash(message);
      return Behaviors.same();
    });
  }
}
