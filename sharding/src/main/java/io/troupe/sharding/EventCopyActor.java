package io.troupe.sharding;

import io.troupe.actors.spi.IndependentPersistentActor;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.Status;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;

/** Writes the events of one persistence id for {@link EventCopy}. Reads none back. */
final class EventCopyActor extends IndependentPersistentActor {
  /** Asks for the sequence number of the last event that is here. */
  record GetLast() {}

  /**
   * Asks to write these events, which follow the last one without a gap; the answer is how many
   * there were.
   */
  record Write(List<EventEnvelope> events) {}

  private final String id;
  private final Function<Object, Set<String>> tags;
  private int unwritten;

  private EventCopyActor(String id, Function<Object, Set<String>> tags) {
    super(/* takesTurns= */ false); // EventCopy bounds how many there are
    this.id = id;
    this.tags = tags;
  }

  static Props props(String id, Function<Object, Set<String>> tags) {
    return Props.create(EventCopyActor.class, () -> new EventCopyActor(id, tags));
  }

  @Override
  public String persistenceId() {
    return id;
  }

  @Override
  public String journalPluginId() {
    return "troupe.sharding.journal";
  }

  @Override
  public String snapshotPluginId() {
    return "troupe.sharding.snapshot-store";
  }

  @Override
  public Recovery recovery() {
    return Recovery.none();
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(GetLast.class, get -> getSender().tell(lastSequenceNr(), getSelf()))
        .match(Write.class, this::write)
        .build();
  }

  private void write(Write write) {
    List<EventEnvelope> events = write.events();
    ActorRef asker = getSender();
    unwritten = events.size();
    persistAll(
        events.stream().map(this::tagged).toList(),
        written -> {
          unwritten--;
          if (unwritten == 0) {
            asker.tell((long) events.size(), getSelf());
          }
        });
  }

  private Object tagged(EventEnvelope envelope) {
    Set<String> all = tags.apply(envelope.event());
    return all.isEmpty() ? envelope.event() : new Tagged(envelope.event(), all);
  }

  @Override
  public void onPersistFailure(Throwable cause, Object event, long sequenceNr) {
    getSender().tell(new Status.Failure(cause), getSelf());
    super.onPersistFailure(cause, event, sequenceNr);
  }

  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    getSender().tell(new Status.Failure(cause), getSelf());
    super.onPersistRejected(cause, event, sequenceNr);
  }
}
