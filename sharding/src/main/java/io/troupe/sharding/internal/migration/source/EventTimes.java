package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.CopySource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.jspecify.annotations.Nullable;

/** Gives events the timestamps that Cassandra's replay lacks, and its queries have. Thread-safe. */
public final class EventTimes {
  private final ActorSystem system;
  private final @Nullable CurrentEventsByPersistenceIdQuery query;

  public EventTimes(ActorSystem system, CopySource source) {
    this.system = system;
    this.query =
        source
            .journal()
            .filter(id -> KnownJournal.CASSANDRA.is(system, id))
            .flatMap(id -> OtherPlugins.readJournalOf(system.settings().config(), id))
            .map(id -> (CurrentEventsByPersistenceIdQuery) OtherPlugins.readJournal(system, id))
            .orElse(null);
  }

  /** Returns a function that completes an id's events between inclusive bounds. Blocks. */
  public UnaryOperator<PersistentRepr> of(String id, long from, long to) {
    if (query == null) {
      return UnaryOperator.identity();
    }
    Map<Long, Long> millis = new HashMap<>();
    BlockingStreams.forEach(
        system,
        query.currentEventsByPersistenceId(id, from, to),
        event -> millis.put(event.sequenceNr(), event.timestamp()));
    return event -> event.withTimestamp(millis.getOrDefault(event.sequenceNr(), event.timestamp()));
  }
}
