package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.base.pekko.MessageTarget;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;

/**
 * Shows an interceptor the command in an {@link KeyedEnvelope}, and puts what it passes on back
 * into the envelope. The interceptor must not keep a command for later, as the command would lose
 * its key.
 */
final class OpeningInterceptor extends BehaviorInterceptor<Object, Object> {
  private final BehaviorInterceptor<Object, Object> own;
  private final OnceHost host;

  OpeningInterceptor(BehaviorInterceptor<Object, Object> own, OnceHost host) {
    super(Object.class);
    this.own = own;
    this.host = host;
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    if (!(message instanceof KeyedEnvelope envelope)) {
      return show(context, message, target);
    }
    Object command;
    try {
      command = envelope.open(host.type().codec());
    } catch (Exception unreadable) { // the CommandWrapper reports it
      return target.apply(context, envelope);
    }
    Closing closing = new Closing(envelope, target);
    try {
      Behavior<Object> next = show(context, command, closing);
      if (!closing.isReached && envelope.take()) {
        envelope.unhandled();
      }
      return next;
    } catch (Throwable thrown) { // Scala code throws checked exceptions, too
      if (!closing.isReached && envelope.take()) {
        envelope.threw(thrown);
      }
      throw thrown;
    }
  }

  private Behavior<Object> show(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    return own.interceptMessageClass().isInstance(message)
        ? own.aroundReceive(context, message, target)
        : target.apply(context, message);
  }

  @Override
  public Behavior<Object> aroundStart(
      TypedActorContext<Object> context, PreStartTarget<Object> target) {
    return own.aroundStart(context, target);
  }

  @Override
  public Behavior<Object> aroundSignal(
      TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
    return own.aroundSignal(context, signal, target);
  }

  @Override
  public boolean isSame(BehaviorInterceptor<Object, Object> other) {
    return own.isSame(other instanceof OpeningInterceptor opening ? opening.own : other);
  }

  private static final class Closing implements MessageTarget {
    private final KeyedEnvelope envelope;
    private final ReceiveTarget<Object> target;
    private boolean isReached;

    private Closing(KeyedEnvelope envelope, ReceiveTarget<Object> target) {
      this.envelope = envelope;
      this.target = target;
    }

    @Override
    public Behavior<Object> apply(TypedActorContext<?> context, Object command) {
      isReached = true;
      envelope.replace(command);
      return target.apply(context, envelope);
    }
  }
}
