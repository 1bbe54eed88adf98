package io.troupe.actors.internal.common;

import com.typesafe.config.Config;
import io.troupe.actors.spi.IndependentPersistentActor;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.pattern.CircuitBreakerOpenException;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.RecoveryTimedOut;
import org.apache.pekko.persistence.RuntimePluginConfig;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * An actor whose memory is the fold of its events. It stops when the journal fails, and says before
 * whether starting it again can help.
 *
 * <p>A classic persistent actor, because its {@code persistAllAsync} takes the next write while the
 * last one is under way; the typed {@code EventSourcedBehavior} has one write in flight. Pekko asks
 * for its ids and configuration while it is being constructed: a subclass must be an inner class
 * that has them from the outer one.
 */
public abstract class JournallingActor extends IndependentPersistentActor
    implements RuntimePluginConfig {
  private static final Logger LOG = LoggerFactory.getLogger(JournallingActor.class);

  protected JournallingActor() {
    super(/* takesTurns= */ true);
  }

  /** Returns the journal that holds the events. */
  protected abstract JournalPlugin plugin();

  /**
   * The actor cannot go on, and stops.
   *
   * @param isFinal whether starting it again cannot help
   */
  protected abstract void fail(String what, Throwable cause, boolean isFinal);

  @Override
  public final String journalPluginId() {
    return plugin().id();
  }

  @Override
  public final String snapshotPluginId() {
    return "pekko.persistence.no-snapshot-store";
  }

  @Override
  public final Config journalPluginConfig() {
    return plugin().config();
  }

  @Override
  public final Config snapshotPluginConfig() {
    return plugin().config();
  }

  @Override
  public final Recovery recovery() {
    return Recovery.create(SnapshotSelectionCriteria.none());
  }

  /** Has the events before {@code sequenceNr} deleted, which nobody needs any more. */
  protected final void deleteEventsBefore(long sequenceNr) {
    if (sequenceNr > 1) {
      deleteMessages(sequenceNr - 1);
    }
  }

  /** The journal has deleted the events before {@code sequenceNr}. */
  protected void onDeletedBefore(long sequenceNr) {}

  @Override
  public final Receive createReceive() {
    return PortableReceive.builder()
        .match(DeleteMessagesSuccess.class, success -> onDeletedBefore(success.toSequenceNr() + 1))
        .match(
            DeleteMessagesFailure.class,
            failure ->
                LOG.warn(
                    "{}: events up to {} could not be deleted; the space is not reclaimed yet: {}",
                    persistenceId(),
                    failure.toSequenceNr(),
                    failure.cause().toString()))
        .matchAny(this::onMessage)
        .build();
  }

  /** Handles a message, once the events are read back. */
  protected abstract void onMessage(Object message);

  @Override
  public final void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
    fail(
        "the journal could not write event " + sequenceNr + " of " + persistenceId(), cause, false);
    super.onPersistFailure(cause, event, sequenceNr);
  }

  @Override
  public final void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    fail("the journal rejected event " + sequenceNr + " of " + persistenceId(), cause, true);
    getContext().stop(getSelf());
  }

  /**
   * A disk that hangs may go on, and a journal that failed is opened again; one that cannot be read
   * will be the same next time.
   */
  @Override
  public final void onRecoveryFailure(Throwable cause, Option<Object> event) {
    boolean isLate =
        cause instanceof RecoveryTimedOut
            || cause instanceof TimeoutException
            || cause instanceof CircuitBreakerOpenException
            || cause instanceof JournalException.Unavailable
            || cause instanceof IOException
            || cause instanceof UncheckedIOException;
    fail(
        "the journal of " + persistenceId() + " could not be read back" + (isLate ? " yet" : ""),
        cause,
        !isLate);
    super.onRecoveryFailure(cause, event);
  }
}
