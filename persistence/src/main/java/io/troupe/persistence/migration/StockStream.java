package io.troupe.persistence.migration;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.Cursor;
import io.troupe.persistence.migration.StockTags.TaggedEvent;
import io.troupe.persistence.store.NewJournal;
import java.util.Map;

/** Carries the events of one persistence id from a journal of Pekko's plugin to a new journal. */
final class StockStream {
  private final int id;
  private final String persistenceId;
  private final long highestNr;
  private final StockTags tags;
  private final NewJournal journal;
  private long firstNr;
  private long previousNr;
  private long missing;

  StockStream(int id, String persistenceId, long highestNr, StockTags tags, NewJournal journal) {
    this.id = id;
    this.persistenceId = persistenceId;
    this.highestNr = highestNr;
    this.tags = tags;
    this.journal = journal;
  }

  /**
   * Carries over all entries of the id. The cursor is at the first of them.
   *
   * @return how many sequence numbers between two events have no event
   */
  long carry(Cursor entries) {
    while (entries.hasNext() && StockKey.decode(entries.peek().getKey()).id() == id) {
      Map.Entry<byte[], byte[]> entry = entries.next();
      StockKey key = StockKey.decode(entry.getKey());
      if (key.isEvent() && !isMarkedDeleted(key, entries)) {
        StockEvent event = StockEvent.decode(key, entry.getValue());
        if (!event.isDeleted()) {
          carry(key, event, tags.take(entry.getValue()));
        }
      }
    }
    end();
    return missing;
  }

  private static boolean isMarkedDeleted(StockKey event, Cursor entries) {
    return entries.hasNext() && StockKey.decode(entries.peek().getKey()).isDeletionMarkOf(event);
  }

  private void carry(StockKey key, StockEvent event, TaggedEvent tagged) {
    if (event.sequenceNr() != key.sequenceNr() || !event.persistenceId().equals(persistenceId)) {
      throw new JournalException.Damaged(
          String.format(
              "the event stored as %s / %d contains the id and sequence number %s / %d",
              persistenceId, key.sequenceNr(), event.persistenceId(), event.sequenceNr()));
    }
    if (firstNr == 0) {
      // The chain begins anew behind deleted events, as it does in a journal that deleted them.
      firstNr = key.sequenceNr();
      previousNr = firstNr - 1;
      journal.stream(persistenceId, previousNr, highestNr);
    }
    missing += key.sequenceNr() - previousNr - 1;
    journal.event(event.toRecord(previousNr, tagged.tags(), tagged.offset()));
    previousNr = key.sequenceNr();
  }

  private void end() {
    if (firstNr == 0 && highestNr > 0) {
      journal.stream(persistenceId, highestNr, highestNr);
    } else if (firstNr > 0 && previousNr != highestNr) {
      throw new JournalException.Damaged(
          String.format(
              "the last event of persistence id %s is %d, but %d was written",
              persistenceId, previousNr, highestNr));
    }
  }
}
