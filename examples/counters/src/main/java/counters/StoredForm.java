package counters;

import java.util.Set;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.Tagged;

/** Stores an event as a short text with a tag. No counter can recover without this adapter. */
public final class StoredForm implements EventAdapter {
  @Override
  public Object toJournal(Object event) {
    return new Tagged("+1", Set.of(Total.TAG));
  }

  @Override
  public EventSeq fromJournal(Object stored, String manifest) {
    return EventSeq.single(new Counter.Incremented());
  }

  @Override
  public String manifest(Object event) {
    return "";
  }
}
