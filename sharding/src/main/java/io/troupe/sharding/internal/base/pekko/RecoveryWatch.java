package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.RecoveryMessages;
import java.util.Optional;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.persistence.Eventsourced;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.RecoveryPermitter;
import org.jspecify.annotations.Nullable;

/**
 * Follows the recoveries of one entity by the messages that it takes from its mailbox. Each
 * recovery begins with a permit; until the next one, a message costs a few comparisons. A typed
 * entity is left to {@link TypedRecovery}. A classic entity catches its exceptions itself, and
 * stops; {@link LoggedRecoveries} finds the exception. Used on the entity's thread.
 */
final class RecoveryWatch {

  private static final String SEE_LOG = "its receiveRecover has failed: see the node's log";

  private final ActorCell cell;
  private final RecoveryListener listener;

  /** The classic actor that recovers, and the last message that it has taken. */
  private @Nullable Eventsourced classic;

  private @Nullable Object last;
  private String persistenceId = "";
  private boolean hasFailedToComplete;
  private boolean isCreated;

  RecoveryWatch(ActorCell cell, RecoveryListener listener) {
    this.cell = cell;
    this.listener = listener;
  }

  /** The actor looks for a message. */
  void polls() {
    if (!isCreated) {
      isCreated = true;
      listener.created();
    }
  }

  /** A message is put into the mailbox, on its sender's thread. */
  void gets(Object message) {
    if (message instanceof RecoveryPermitter.RecoveryPermitGranted$) {
      listener.gotPermit();
    }
  }

  /** The actor is about to handle a message. */
  void takes(Object message) {
    if (classic != null) {
      follow(classic, RecoveryMessages.outOfBatch(message));
    }
    if (message instanceof RecoveryPermitter.RecoveryPermitGranted$) {
      switch (cell.actor()) {
        case Eventsourced actor -> {
          classic = actor;
          persistenceId = persistenceIdOf(actor);
        }
        case ActorAdapter<?> typed -> TypedRecovery.watch(typed, listener);
        case null, default -> {}
      }
    }
  }

  /** The application's code must not throw in the mailbox. Pekko asks next, and fails the actor. */
  private static String persistenceIdOf(Eventsourced actor) {
    try {
      return String.valueOf(actor.persistenceId());
    } catch (Exception e) {
      return "";
    }
  }

  /** An actor whose handler of {@code RecoveryCompleted} throws is replaced by a new instance. */
  @SuppressWarnings("ReferenceEquality")
  private void follow(Eventsourced actor, Object message) {
    if (!(last instanceof JournalProtocol.RecoverySuccess)) {
      last = message;
      if (message instanceof JournalProtocol.RecoverySuccess && !hasFailedToComplete) {
        listener.recovered(); // no further message may come
      }
      return;
    }
    hasFailedToComplete = cell.actor() != actor;
    if (hasFailedToComplete) {
      failureAt(last).ifPresent(listener::failed);
    } else {
      listener.recovered();
    }
    classic = null;
    last = null;
  }

  /**
   * The actor has ended. Pekko 2 stops an actor whose handler of {@code RecoveryCompleted} throws;
   * a cell keeps the message at which its actor has failed.
   */
  void ended() {
    listener.unwatched();
    if (classic != null && last != null && classic.recoveryRunning()) {
      failureAt(last).ifPresent(listener::endedDuring);
    } else if (last instanceof JournalProtocol.RecoverySuccess && cell.currentMessage() != null) {
      failureAt(last).ifPresent(listener::failed);
    }
    classic = null;
    last = null;
  }

  private Optional<FailedRecovery> failureAt(Object message) {
    String cause = FailedRecovery.failureIn(message).map(FailedRecovery::describe).orElse(SEE_LOG);
    return FailedRecovery.positionOf(message)
        .map(position -> new FailedRecovery(persistenceId, position, cause));
  }
}
