package io.troupe.sharding.internal.base.pekko;

import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;

/** Takes what an interceptor passes on, if that interceptor is no supervisor. */
public interface MessageTarget extends BehaviorInterceptor.ReceiveTarget<Object> {
  @Override
  default void signalRestart(TypedActorContext<?> context) {
    throw new IllegalStateException("only a supervisor restarts a behavior");
  }
}
