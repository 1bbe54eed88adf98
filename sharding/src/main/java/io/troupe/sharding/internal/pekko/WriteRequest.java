package io.troupe.sharding.internal.pekko;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A persistent actor's request to write events, which is an internal message of Pekko. The journal
 * answers it itself: Pekko would run event adapters in the journal's actor, where one that blocks
 * holds up all writers, and would pass each answer through several more tasks.
 */
public final class WriteRequest {
  private final JournalProtocol.WriteMessages request;
  private final ActorRef journal;
  private final List<AtomicWrite> writes = new ArrayList<>();

  private WriteRequest(JournalProtocol.WriteMessages request, ActorRef journal) {
    this.request = request;
    this.journal = journal;
    for (PersistentEnvelope envelope : CollectionConverters.asJava(request.messages())) {
      if (envelope instanceof AtomicWrite write) {
        writes.add(write);
      }
    }
  }

  /** Returns the request; empty for any other message to the journal. */
  public static Optional<WriteRequest> of(Object message, ActorRef journal) {
    return message instanceof JournalProtocol.WriteMessages request
        ? Optional.of(new WriteRequest(request, journal))
        : Optional.empty();
  }

  /** Returns the events, to which no adapter has been applied. */
  public List<AtomicWrite> writes() {
    return writes;
  }

  /**
   * Tells the actor that the events are stored.
   *
   * @param rejections for each of {@link #writes}, why it was left out
   */
  public void succeed(List<Optional<Exception>> rejections) {
    int instance = request.actorInstanceId();
    answer(
        JournalProtocol.WriteMessagesSuccessful$.MODULE$,
        (write, event) ->
            rejections.get(write).isPresent()
                ? new JournalProtocol.WriteMessageRejected(
                    event, rejections.get(write).get(), instance)
                : new JournalProtocol.WriteMessageSuccess(event, instance));
  }

  /** Tells the actor that the events may not be stored. */
  public void fail(Throwable cause) {
    answer(
        new JournalProtocol.WriteMessagesFailed(cause, writes.size()),
        (write, event) ->
            new JournalProtocol.WriteMessageFailure(event, cause, request.actorInstanceId()));
  }

  /** Envelopes that are no writes stand for the actor's deferred handlers. */
  private void answer(Object first, BiFunction<Integer, PersistentRepr, Object> ofEvent) {
    ActorRef actor = request.persistentActor();
    actor.tell(first, journal);
    int index = 0;
    for (PersistentEnvelope envelope : CollectionConverters.asJava(request.messages())) {
      if (envelope instanceof AtomicWrite write) {
        for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
          actor.tell(ofEvent.apply(index, event), event.sender());
        }
        index++;
      } else {
        actor.tell(
            new JournalProtocol.LoopMessageSuccess(envelope.payload(), request.actorInstanceId()),
            envelope.sender());
      }
    }
  }
}
