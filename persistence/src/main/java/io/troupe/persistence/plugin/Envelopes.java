package io.troupe.persistence.plugin;

import java.util.ArrayList;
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

  /**
   * Returns an envelope for each event that the adapters make of the stored one. Only the last has
   * the stored event's offset: see {@link EventParts}.
   */
  public List<EventEnvelope> of(PersistentRepr event, long offset) {
    EventAdapter adapter = adapters.get(event.payload().getClass());
    List<Object> parts =
        CollectionConverters.asJava(
            adapter.fromJournal(event.payload(), event.manifest()).events());
    List<EventEnvelope> envelopes = new ArrayList<>(parts.size());
    for (Object part : parts) {
      int index = envelopes.size();
      envelopes.add(
          EventEnvelope.apply(
              parts.size() == 1
                  ? Offset.sequence(offset)
                  : EventParts.offsetOf(
                      new EventParts.Part(index, index == parts.size() - 1, offset)),
              event.persistenceId(),
              event.sequenceNr(),
              part,
              event.timestamp(),
              event.metadata()));
    }
    return envelopes;
  }

  /**
   * Returns the number of an offset, 0 for {@code NoOffset}.
   *
   * @throws IllegalArgumentException if it is neither that nor a {@code Sequence}
   */
  public static long number(Offset offset) {
    return switch (offset) {
      case Sequence sequence -> Math.max(0, sequence.value());
      case NoOffset$ _ -> 0;
      case null, default ->
          throw new IllegalArgumentException(
              "offset "
                  + offset
                  + " belongs to another journal; use NoOffset or a Sequence from this one");
    };
  }
}
