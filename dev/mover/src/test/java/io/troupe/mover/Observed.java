package io.troupe.mover;

import io.troupe.mover.Ledgers.Kind;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.stream.javadsl.Sink;

/** Lists what recoveries and queries give on one store, so that two stores can be compared. */
final class Observed {
  private Observed() {}

  /** Each key begins with a persistence id. The order of a tag is compared within each id. */
  static SortedMap<String, String> on(LedgerNode node, Collection<String> ids) {
    SortedMap<String, String> seen = new TreeMap<>();
    CurrentEventsByPersistenceIdQuery byId =
        PersistenceQuery.get(node.system())
            .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, node.readJournal());
    for (String id : ids) {
      seen.put(id + " recovers", node.recover(id).toString());
      if (!Kind.of(id).isState()) {
        LedgerNode.await(
                byId.currentEventsByPersistenceId(id, 0, Long.MAX_VALUE)
                    .runWith(Sink.seq(), node.system()))
            .forEach(event -> add(seen, "events", event));
      }
    }
    Ledgers.TAGS.forEach(tag ->
        node.currentEvents(tag, Offset.noOffset())
            .forEach(event -> add(seen, "tag " + tag, event)));
    return seen;
  }

  private static void add(Map<String, String> seen, String query, EventEnvelope event) {
    String text = "%d at %d: %s; ".formatted(event.sequenceNr(), event.timestamp(), event.event());
    seen.merge(event.persistenceId() + " " + query, text, String::concat);
  }

  /** Starts stock Pekko on a database, which the fence lets it read. */
  static SortedMap<String, String> onDatabase(String url, String settings, Collection<String> ids) {
    try (ShopNode stock = ShopNode.onDatabase(url, settings)) {
      return on(stock.ledgers(), ids);
    }
  }
}
