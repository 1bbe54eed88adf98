package io.troupe.persistence.internal.pekko;

import java.util.List;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.AsyncWriteJournal;
import scala.jdk.javaapi.CollectionConverters;

/** Applies the event adapters of a journal, by methods that are internal to Pekko. Thread-safe. */
public final class JournalAdapters {
  private final AsyncWriteJournal journal;

  public JournalAdapters(AsyncWriteJournal journal) {
    this.journal = journal;
  }

  public PersistentRepr toJournal(PersistentRepr event) {
    return journal.adaptToJournal(event);
  }

  /** Returns the writes of a request, with their events adapted. */
  public List<AtomicWrite> toJournal(WriteRequest request) {
    return CollectionConverters.asJava(journal.preparePersistentBatch(request.envelopes()));
  }

  public List<PersistentRepr> fromJournal(PersistentRepr event) {
    return CollectionConverters.asJava(journal.adaptFromJournal(event));
  }
}
