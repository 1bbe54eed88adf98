package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.SystemActors;
import org.apache.pekko.actor.AllDeadLetters;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import scala.Product;

/**
 * Marks the envelopes that a full stash or mailbox drops. Without that evidence an entity does not
 * get a stashed send or timer again, as the copies would fill its stash.
 */
public final class LostEnvelopes {
  private LostEnvelopes() {}

  /** Call it once for a node. */
  public static void watch(ActorSystem<?> system) {
    ActorRef<AllDeadLetters> watcher =
        SystemActors.startStateless(
            system,
            Behaviors.receive((_, message) -> onLost(message)),
            "troupe-lost-envelopes",
            ShardingDispatcher.SELECTOR);
    system.classicSystem().eventStream().subscribe(Adapter.toClassic(watcher), Dropped.class);
    system.classicSystem().eventStream().subscribe(Adapter.toClassic(watcher), DeadLetter.class);
  }

  /** A persistent behavior stashes each command inside a case class of its own. */
  private static Behavior<AllDeadLetters> onLost(AllDeadLetters lost) {
    Object message =
        lost.message() instanceof Product wrapper && wrapper.productArity() == 1
            ? wrapper.productElement(0)
            : lost.message();
    if (message instanceof KeyedEnvelope envelope) {
      envelope.isLost = true;
    }
    return Behaviors.same();
  }
}
