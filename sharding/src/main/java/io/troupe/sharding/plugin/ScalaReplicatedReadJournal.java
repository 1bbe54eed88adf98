package io.troupe.sharding.plugin;

import io.troupe.persistence.plugin.ScalaReadJournal;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import java.time.Instant;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.scaladsl.PagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.persistence.query.typed.scaladsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.scaladsl.EventTimestampQuery;
import org.apache.pekko.persistence.query.typed.scaladsl.EventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.scaladsl.LoadEventQuery;
import org.apache.pekko.stream.scaladsl.Source;
import scala.Option;
import scala.collection.immutable.Range;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/** The queries of {@link ReplicatedReadJournal}, for Scala. */
public sealed class ScalaReplicatedReadJournal extends ScalaReadJournal
    implements EventsBySliceQuery,
        CurrentEventsBySliceQuery,
        EventTimestampQuery,
        LoadEventQuery,
        PagedPersistenceIdsQuery {
  /** As {@link ReplicatedReadJournal.UseAnInterfaceSuchAsEventsByTagQuery}. */
  static final class UseAnInterfaceSuchAsEventsByTagQuery extends ScalaReplicatedReadJournal {
    UseAnInterfaceSuchAsEventsByTagQuery(ReplicatedReadJournal journal, Persistence persistence) {
      super(journal, persistence);
    }
  }

  private final ReplicatedReadJournal journal;
  private final Persistence persistence;

  static ScalaReplicatedReadJournal of(ReplicatedReadJournal journal, Persistence persistence) {
    return journal instanceof ReplicatedReadJournal.UseAnInterfaceSuchAsEventsByTagQuery
        ? new UseAnInterfaceSuchAsEventsByTagQuery(journal, persistence)
        : new ScalaReplicatedReadJournal(journal, persistence);
  }

  ScalaReplicatedReadJournal(ReplicatedReadJournal journal, Persistence persistence) {
    super(journal);
    this.journal = journal;
    this.persistence = persistence;
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds(Option<String> afterId, long limit) {
    return journal.currentPersistenceIds(OptionConverters.toJava(afterId), limit).asScala();
  }

  @Override
  public <E> Source<EventEnvelope<E>, NotUsed> currentEventsBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return journal.<E>currentEventsBySlices(entityType, minSlice, maxSlice, offset).asScala();
  }

  @Override
  public <E> Source<EventEnvelope<E>, NotUsed> eventsBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return journal.<E>eventsBySlices(entityType, minSlice, maxSlice, offset).asScala();
  }

  @Override
  public Future<Option<Instant>> timestampOf(String persistenceId, long sequenceNr) {
    return Results.toScala(
        journal.timestampOf(persistenceId, sequenceNr).thenApply(OptionConverters::toScala));
  }

  @Override
  public <E> Future<EventEnvelope<E>> loadEnvelope(String persistenceId, long sequenceNr) {
    return Results.toScala(journal.<E>loadEnvelope(persistenceId, sequenceNr));
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public Seq<Range> sliceRanges(int numberOfRanges) {
    return persistence.sliceRanges(numberOfRanges);
  }
}
