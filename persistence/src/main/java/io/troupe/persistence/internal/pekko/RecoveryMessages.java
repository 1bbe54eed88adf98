package io.troupe.persistence.internal.pekko;

import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.FunctionRef;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.Option;
import scala.Product;
import scala.runtime.BoxedUnit;

/**
 * The messages of Pekko Persistence by which an actor recovers, which are internal to Pekko. The
 * plugins handle them themselves, because the plugin API tells neither which actor asks nor lets an
 * answer be withheld.
 */
public final class RecoveryMessages {
  /** An actor asks for its events; both bounds are inclusive. */
  public record Replay(ActorRef actor, String persistenceId, long from, long to, long max) {}

  /** An actor asks for its newest snapshot that fulfils the criteria. */
  public record Load(String persistenceId, SnapshotSelectionCriteria criteria, long toSequenceNr) {
    /** Returns whether the actor wants no snapshot. */
    public boolean wantsNone() {
      return criteria.equals(SnapshotSelectionCriteria.none());
    }

    public SnapshotSelectionCriteria limited() {
      return criteria.limit(toSequenceNr);
    }
  }

  private static final String BATCHES =
      "org.apache.pekko.persistence.JournalProtocol$ReplayMessagesWithBatching";

  private static final String IN_BATCH =
      "org.apache.pekko.persistence.JournalProtocol$ReplayBatchResponse";

  private RecoveryMessages() {}

  /**
   * Returns whether an actor offers to take its next replay in batches, as it does in Pekko 2. It
   * also takes a replay without them.
   */
  public static boolean asksForBatches(Object message) {
    return message.getClass().getName().equals(BATCHES);
  }

  /** Returns the answer that another journal has wrapped for a batch, or else the message. */
  public static Object outOfBatch(Object message) {
    return message instanceof JournalProtocol.Response
            && message.getClass().getName().equals(IN_BATCH)
        ? ((Product) message).productElement(1)
        : message;
  }

  public static Optional<Replay> asReplay(Object message) {
    return message instanceof JournalProtocol.ReplayMessages it
        ? Optional.of(
            new Replay(
                it.persistentActor(),
                it.persistenceId(),
                it.fromSequenceNr(),
                it.toSequenceNr(),
                it.max()))
        : Optional.empty();
  }

  /** Returns the request for a replay whose messages go to a consumer, on any thread. */
  public static Object redirected(Replay request, ActorSystem system, Consumer<Object> consumer) {
    ActorRefProvider provider = ((ExtendedActorSystem) system).provider();
    ActorRef replyTo =
        new FunctionRef(
            provider.tempPath(),
            provider,
            system,
            (sender, message) -> {
              consumer.accept(message);
              return BoxedUnit.UNIT;
            });
    return new JournalProtocol.ReplayMessages(
        request.from(), request.to(), request.max(), request.persistenceId(), replyTo);
  }

  /** Returns whether more messages of the replay follow this one. */
  public static boolean isReplayedEvent(Object message) {
    return message instanceof JournalProtocol.ReplayedMessage;
  }

  /** Returns the same replayed event, which calls back once, when its actor begins to handle it. */
  public static Object watched(Object replayed, Runnable onTaken) {
    return replayed(new WatchedEvent(eventOf(replayed), onTaken));
  }

  /** Returns the event in a message for which {@link #isReplayedEvent} holds. */
  public static PersistentRepr eventOf(Object replayed) {
    return ((JournalProtocol.ReplayedMessage) replayed).persistent();
  }

  /** Returns the highest sequence number in the message that ends a replay with success. */
  public static long highestOf(Object ended) {
    return ((JournalProtocol.RecoverySuccess) ended).highestSequenceNr();
  }

  public static boolean isReplayFailure(Object message) {
    return message instanceof JournalProtocol.ReplayMessagesFailure;
  }

  public static Optional<Load> asLoad(Object message) {
    return message instanceof SnapshotProtocol.LoadSnapshot it
        ? Optional.of(new Load(it.persistenceId(), it.criteria(), it.toSequenceNr()))
        : Optional.empty();
  }

  public static Object replayed(PersistentRepr event) {
    return new JournalProtocol.ReplayedMessage(event);
  }

  public static Object replayEnded(long highestSequenceNr) {
    return new JournalProtocol.RecoverySuccess(highestSequenceNr);
  }

  public static Object replayFailed(Throwable failure) {
    return new JournalProtocol.ReplayMessagesFailure(failure);
  }

  public static Object loaded(Load load, Optional<SelectedSnapshot> snapshot) {
    return new SnapshotProtocol.LoadSnapshotResult(
        Option.apply(snapshot.orElse(null)), load.toSequenceNr());
  }

  public static Object loadFailed(Throwable failure) {
    return new SnapshotProtocol.LoadSnapshotFailed(failure);
  }
}
