package io.troupe.persistence.internal.pekko;

import io.troupe.persistence.internal.tracing.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.jspecify.annotations.Nullable;
import scala.collection.Iterator;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A persistent actor's request to write events, which is an internal message of Pekko. Troupe's
 * journals answer it themselves: Pekko would take a timer and several tasks for each, and would run
 * event adapters in the journal's actor, where one that blocks holds up all writers.
 */
public final class WriteRequest {
  private final JournalProtocol.WriteMessages request;
  private final ActorRef journal;
  private final Trace trace = Trace.current();
  private final List<AtomicWrite> writes = new ArrayList<>(1);

  private WriteRequest(JournalProtocol.WriteMessages request, ActorRef journal) {
    this.request = request;
    this.journal = journal;
    for (Iterator<PersistentEnvelope> each = request.messages().iterator(); each.hasNext(); ) {
      if (each.next() instanceof AtomicWrite write) {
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

  /**
   * Returns the persistent actor of a request to write or delete events; empty for other messages.
   */
  public static Optional<ActorRef> actorOf(Object message) {
    return switch (message) {
      case JournalProtocol.DeleteMessagesTo deletion ->
          Optional.ofNullable(deletion.persistentActor());
      case JournalProtocol.WriteMessages write -> Optional.ofNullable(write.persistentActor());
      default -> Optional.empty();
    };
  }

  /** Returns the actor that asks. */
  public ActorRef actor() {
    return request.persistentActor();
  }

  /** Returns the events, to which no adapter has been applied. */
  public List<AtomicWrite> writes() {
    return writes;
  }

  /** Returns the first event of a request with one atomic write, as a typed actor makes it. */
  public Optional<Object> firstEvent() {
    return writes.size() == 1
        ? Optional.of(writes.get(0).payload().head().payload())
        : Optional.empty();
  }

  /** Returns that atomic write as a request of its own, with another first event. */
  public WriteRequest withFirstEvent(Object event) {
    List<PersistentRepr> events =
        new ArrayList<>(CollectionConverters.asJava(writes.get(0).payload()));
    events.set(0, events.get(0).withPayload(event));
    List<PersistentEnvelope> write =
        List.of(new AtomicWrite(CollectionConverters.asScala(events).toList()));
    return new WriteRequest(
        new JournalProtocol.WriteMessages(
            CollectionConverters.asScala(write).toList(),
            request.persistentActor(),
            request.actorInstanceId()),
        journal);
  }

  Seq<PersistentEnvelope> envelopes() {
    return request.messages();
  }

  /** Returns whether there are events, and all are of one persistence id. */
  public boolean isOfOneId() {
    for (int i = 1; i < writes.size(); i++) {
      if (!writes.get(i).persistenceId().equals(writes.get(0).persistenceId())) {
        return false;
      }
    }
    return !writes.isEmpty();
  }

  /**
   * Tells the actor that the events are stored.
   *
   * @param rejections for each of {@link #writes}, why it was left out
   */
  public void succeed(List<Optional<Exception>> rejections) {
    answer(JournalProtocol.WriteMessagesSuccessful$.MODULE$, rejections, null);
  }

  /** Tells the actor that the events may not be stored. */
  public void fail(Throwable cause) {
    answer(new JournalProtocol.WriteMessagesFailed(cause, writes.size()), List.of(), cause);
  }

  /**
   * A classic actor sends its next request as soon as it has the first message, and another thread
   * may answer that one at once. The lock keeps it behind the rest of this answer: the actor gives
   * each message to its oldest handler.
   */
  private void answer(
      Object first, List<Optional<Exception>> rejections, @Nullable Throwable failure) {
    ActorRef actor = request.persistentActor();
    synchronized (actor) {
      trace.tell(actor, first, journal);
      answerEach(rejections, failure);
    }
  }

  /** Envelopes that are no writes stand for the actor's deferred handlers. */
  private void answerEach(List<Optional<Exception>> rejections, @Nullable Throwable failure) {
    ActorRef actor = request.persistentActor();
    int instance = request.actorInstanceId();
    int index = 0;
    for (Iterator<PersistentEnvelope> each = request.messages().iterator(); each.hasNext(); ) {
      PersistentEnvelope envelope = each.next();
      if (envelope instanceof AtomicWrite write) {
        Optional<Exception> rejection =
            failure == null ? rejections.get(index++) : Optional.empty();
        for (Iterator<PersistentRepr> events = write.payload().iterator(); events.hasNext(); ) {
          PersistentRepr event = events.next();
          trace.tell(actor, answerFor(event, rejection, failure), event.sender());
        }
      } else {
        trace.tell(
            actor,
            new JournalProtocol.LoopMessageSuccess(envelope.payload(), instance),
            envelope.sender());
      }
    }
  }

  private Object answerFor(
      PersistentRepr event, Optional<Exception> rejection, @Nullable Throwable failure) {
    int instance = request.actorInstanceId();
    if (failure != null) {
      return new JournalProtocol.WriteMessageFailure(event, failure, instance);
    }
    return rejection.isPresent()
        ? new JournalProtocol.WriteMessageRejected(event, rejection.get(), instance)
        : new JournalProtocol.WriteMessageSuccess(event, instance);
  }
}
