package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.persistence.internal.tracing.Trace;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.RecoveryPermitter;
import org.apache.pekko.persistence.SnapshotProtocol;

/**
 * Keeps the recovery of a typed entity, and so its first command, in the trace in which the entity
 * has started. When many entities recover at once, as after a failover, Pekko grants a permit in
 * the trace of the entity that has given one back. And a plugin whose actor is still starting gets
 * each request in the trace of the entity that has started the plugin.
 */
public final class RecoveryTrace extends BehaviorInterceptor<Object, Object> {
  private Trace trace = Trace.current();

  private RecoveryTrace() {
    super(Object.class);
  }

  /** Returns the behavior itself if there is no tracing agent. */
  @SuppressWarnings("unchecked") // the interceptor passes each message on as it is
  public static <M> Behavior<M> keptBy(Behavior<M> behavior) {
    return Trace.isOn()
        ? (Behavior<M>) Behaviors.intercept(RecoveryTrace::new, (Behavior<Object>) behavior)
        : behavior;
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    Object answer = RecoveryMessages.outOfBatch(message);
    Trace.Scope scope = continuesRecovery(answer) ? trace.enter() : () -> {};
    if (endsRecovery(answer)) {
      trace = Trace.NONE; // a later restart is no part of the first request
    }
    try {
      return target.apply(context, message);
    } finally {
      scope.close();
    }
  }

  private static boolean continuesRecovery(Object message) {
    return message instanceof RecoveryPermitter.RecoveryPermitGranted$
        || message instanceof SnapshotProtocol.LoadSnapshotResult
        || message instanceof JournalProtocol.ReplayedMessage
        || message instanceof JournalProtocol.RecoverySuccess;
  }

  /** Any other answer of a store is a failure, or a durable state. */
  private static boolean endsRecovery(Object message) {
    return message instanceof JournalProtocol.RecoverySuccess
        || (!continuesRecovery(message) && StoreMessages.isAnswer(message));
  }
}
