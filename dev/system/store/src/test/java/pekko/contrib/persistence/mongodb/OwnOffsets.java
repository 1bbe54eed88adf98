package pekko.contrib.persistence.mongodb;

import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.scaladsl.ReadJournal;
import org.apache.pekko.stream.javadsl.Source;

/** A read journal with one event, whose offset is of a class of its own, as with MongoDB. */
public final class OwnOffsets implements ReadJournalProvider {
  public static final String ID = "OwnOffset|a";

  private static final class ObjectIdOffset extends Offset {}

  @Override
  public ReadJournal scaladslReadJournal() {
    return new ReadJournal() {};
  }

  @Override
  public CurrentEventsByTagQuery javadslReadJournal() {
    return (tag, after) -> Source.single(EventEnvelope.apply(new ObjectIdOffset(), ID, 1, "e", 1));
  }
}
