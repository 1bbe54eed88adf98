package io.troupe.sharding.internal.base;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts the actors that must run as long as their node, and notes those that end. The node is then
 * not alive. Such an actor is not restarted: it would lack what it has been told so far.
 * Thread-safe.
 */
public final class SystemActors implements Extension {
  /** The root of the node's groups, which has started before the store. */
  private static final String GROUPS = "/system/troupe";

  private record Watch(org.apache.pekko.actor.ActorRef actor)
      implements NoSerializationVerificationNeeded {}

  private final Set<String> ended = new ConcurrentSkipListSet<>();
  private final org.apache.pekko.actor.ActorRef watcher;

  private SystemActors(ActorSystem<?> system) {
    this.watcher =
        ((ExtendedActorSystem) system.classicSystem())
            .systemActorOf(
                PortableProps.create(WatchActor.class, () -> new WatchActor(ended))
                    .withDispatcher(ShardingDispatcher.ID),
                "troupe-watch");
  }

  /** Starts an actor below {@code /system}, and watches it. */
  public static <T> ActorRef<T> start(
      ActorSystem<?> system, Behavior<T> behavior, String name, Props props) {
    ActorRef<T> actor = system.systemActorOf(behavior, name, props);
    Id.INSTANCE
        .apply(system)
        .watcher
        .tell(new Watch(Adapter.toClassic(actor)), org.apache.pekko.actor.ActorRef.noSender());
    return actor;
  }

  /** Starts an actor that only passes messages on, so that a failure costs only one message. */
  public static <T> ActorRef<T> startStateless(
      ActorSystem<?> system, Behavior<T> behavior, String name, Props props) {
    return start(
        system, Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()), name, props);
  }

  /** Returns the paths of the actors that have ended, in order. */
  public static List<String> ended(ActorSystem<?> system) {
    return List.copyOf(Id.INSTANCE.apply(system).ended);
  }

  private static final class WatchActor extends AbstractActor {
    private final Set<String> ended;

    private WatchActor(Set<String> ended) {
      this.ended = ended;
    }

    @Override
    public void preStart() {
      find(GROUPS);
    }

    @Override
    public Receive createReceive() {
      return PortableReceive.builder()
          .match(Watch.class, watch -> getContext().watch(watch.actor()))
          .match(ActorIdentity.class, this::onFound)
          .match(Terminated.class, end -> ended.add(end.actor().path().toStringWithoutAddress()))
          .build();
    }

    private void find(String path) {
      getContext().actorSelection(path).tell(new Identify(path), getSelf());
    }

    /** The root has started its children when it answers. */
    private void onFound(ActorIdentity found) {
      String path = (String) found.correlationId();
      found.getActorRef().ifPresentOrElse(getContext()::watch, () -> ended.add(path));
      if (path.equals(GROUPS)) {
        find(GROUPS + "/gateway");
        find(GROUPS + "/keeper");
      }
    }
  }

  private static final class Id extends ExtensionId<SystemActors> {
    private static final Id INSTANCE = new Id();

    @Override
    public SystemActors createExtension(ActorSystem<?> system) {
      return new SystemActors(system);
    }
  }
}
