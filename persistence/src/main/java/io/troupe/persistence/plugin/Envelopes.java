package io.troupe.persistence.plugin;

import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.NoOffset$;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import scala.jdk.javaapi.CollectionConverters;

/** Turns stored events into what queries give, with the event adapters of a journal. */
@InternalApi
public final class Envelopes {
  private final EventAdapters adapters;

  /**
   * Uses the event adapters of a journal.
   *
   * @param journal the plugin that wrote the events
   */
  public Envelopes(ActorSystem system, String journal) {
    this.adapters = Persistence.get(system).adaptersFor(journal);
  }

  /** Returns an envelope for each event that the adapters make of the stored one. */
  public List<EventEnvelope> of(PersistentRepr event, long offset) {
    EventAdapter adapter = adapters.get(event.payload().getClass());
    return CollectionConverters.asJava(
            adapter.fromJournal(event.payload(), event.manifest()).events())
        .stream()
        .map(
            payload ->
                EventEnvelope.apply(
                    Offset.sequence(offset),
                    event.persistenceId(),
                    event.sequenceNr(),
                    payload,
                    event.timestamp(),
                    event.metadata()))
        .toList();
  }

  /**
   * Returns the number of an offset, 0 for {@code NoOffset}.
   *
   * @throws IllegalArgumentException if it is neither that nor a {@code Sequence}
   */
  public static long number(Offset offset) {
    if (offset instanceof Sequence sequence) {
      return Math.max(0, sequence.value());
    }
    if (offset instanceof NoOffset$) {
      return 0;
    }
    throw new IllegalArgumentException(
        "offset "
            + offset
            + " belongs to another journal; use NoOffset or a Sequence from this one");
  }
}
