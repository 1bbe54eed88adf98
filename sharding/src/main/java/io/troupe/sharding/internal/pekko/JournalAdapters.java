package io.troupe.sharding.internal.pekko;

import java.util.List;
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

  public List<PersistentRepr> fromJournal(PersistentRepr event) {
    return CollectionConverters.asJava(journal.adaptFromJournal(event));
  }
}
