package io.troupe.sharding.internal.entity.hosting;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.PoisonPill;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Lets an entity begin to handle a message only while its {@link EntityLease} lasts. That goes for
 * all messages: those of others, its own timers, the answers of its journal. They wait here, in
 * order, until the tenure is extended. If the entity is stopped before, they are lost; if it is
 * only asked to stop, it handles them first.
 *
 * @param <M> the entity's messages
 */
final class TenureGuard<M> extends BehaviorInterceptor<Object, M> {
  /** The next message that waits can be tried. One of these is under way whenever any waits. */
  record GoOn() {}

  private final EntityLease tenure;
  private final Consumer<ActorRef<Object>> extension;
  private final ArrayDeque<Object> waiting = new ArrayDeque<>();
  private boolean isToStop;

  /**
   * @param extension has the tenure extended, and then tells the entity to {@link GoOn}
   */
  TenureGuard(EntityLease tenure, Consumer<ActorRef<Object>> extension) {
    super(Object.class);
    this.tenure = tenure;
    this.extension = extension;
  }

  @Override
  public Behavior<M> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<M> entity) {
    if (!(message instanceof GoOn)) {
      waiting.add(message);
      if (waiting.size() > 1) {
        return Behaviors.same();
      }
    }
    return next(context, entity);
  }

  /** Signals overtake the messages that wait here, and an entity takes none after this one. */
  @Override
  public Behavior<M> aroundSignal(
      TypedActorContext<Object> context, Signal signal, SignalTarget<M> entity) {
    if (signal instanceof PoisonPill && !waiting.isEmpty()) {
      isToStop = true;
      return Behaviors.same();
    }
    return entity.apply(context, signal);
  }

  @SuppressWarnings("unchecked") // all that waits is for the entity
  private Behavior<M> next(TypedActorContext<Object> context, ReceiveTarget<M> entity) {
    ActorRef<Object> self = context.asJava().getSelf();
    if (!tenure.lasts()) {
      extension.accept(self);
      return Behaviors.same();
    }
    M next = (M) waiting.remove();
    if (!waiting.isEmpty()) {
      self.tell(new GoOn());
    } else if (isToStop) {
      self.tell(PoisonPill.instance());
    }
    return entity.apply(context, next);
  }
}
