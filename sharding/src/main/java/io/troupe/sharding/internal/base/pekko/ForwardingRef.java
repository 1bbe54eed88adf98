package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.ActorRefScope;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.SerializedActorRef;
import org.apache.pekko.dispatch.sysmsg.SystemMessage;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;

/**
 * A reference that behaves as another, and equals it. Only Pekko is meant to implement references.
 */
@SuppressWarnings("serial") // it is written as its path
abstract class ForwardingRef extends InternalActorRef implements ActorRefScope {
  abstract InternalActorRef target();

  @Override
  public ActorPath path() {
    return target().path();
  }

  @Override
  public void $bang(Object message, @Nullable ActorRef sender) {
    target().tell(message, sender);
  }

  @Override
  public void sendSystemMessage(SystemMessage message) {
    target().sendSystemMessage(message);
  }

  @Override
  public void start() {}

  @Override
  public void resume(Throwable causedByFailure) {
    target().resume(causedByFailure);
  }

  @Override
  public void suspend() {
    target().suspend();
  }

  @Override
  public void restart(Throwable cause) {
    target().restart(cause);
  }

  @Override
  public void stop() {
    target().stop();
  }

  @Override
  public ActorRefProvider provider() {
    return target().provider();
  }

  @Override
  public InternalActorRef getParent() {
    return target().getParent();
  }

  @Override
  public InternalActorRef getChild(Iterator<String> names) {
    return target().getChild(names);
  }

  @Override
  public boolean isLocal() {
    return target().isLocal();
  }

  @Override
  public boolean isTerminated() {
    return target().isTerminated();
  }

  protected Object writeReplace() {
    return new SerializedActorRef(this);
  }
}
