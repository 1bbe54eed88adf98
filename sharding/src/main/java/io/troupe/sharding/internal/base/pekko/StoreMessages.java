package io.troupe.sharding.internal.base.pekko;

import java.util.Set;
import org.apache.pekko.actor.typed.internal.AdaptMessage;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.RecoveryPermitter;
import org.apache.pekko.persistence.SnapshotProtocol;

/** Recognizes the messages that Pekko Persistence needs to go on, which are internal to Pekko. */
final class StoreMessages {
  private static final String DURABLE_STATE = "org.apache.pekko.persistence.typed.state.internal.";

  /** The timeouts of a recovery, and the end of the backoff after a failed write or recovery. */
  private static final Set<String> TIMERS =
      Set.of(
          "org.apache.pekko.persistence.Eventsourced$RecoveryTick",
          "org.apache.pekko.persistence.typed.internal.InternalProtocol$RecoveryTickEvent",
          DURABLE_STATE + "InternalProtocol$RecoveryTimeout$",
          "org.apache.pekko.actor.typed.internal.RestartSupervisor$ScheduledRestart");

  private StoreMessages() {}

  static boolean includes(Object message) {
    return isAnswer(message)
        || message instanceof RecoveryPermitter.RecoveryPermitGranted$
        || TIMERS.contains(message.getClass().getName());
  }

  /** A durable state pipes its store's answers to itself, with a function of its own package. */
  static boolean isAnswer(Object message) {
    return message instanceof JournalProtocol.Response
        || message instanceof SnapshotProtocol.Response
        || (message instanceof AdaptMessage<?, ?> piped
            && piped.adapter().getClass().getName().startsWith(DURABLE_STATE));
  }

  /** Throws if this version of Pekko does not fit. */
  static void check(boolean hasTypedPersistence) throws ClassNotFoundException {
    for (String timer : TIMERS) {
      if (hasTypedPersistence || !timer.contains(".persistence.typed.")) {
        Class.forName(timer, false, StoreMessages.class.getClassLoader());
      }
    }
  }
}
