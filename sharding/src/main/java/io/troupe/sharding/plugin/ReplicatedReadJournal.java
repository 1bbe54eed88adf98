package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.plugin.JavaReadJournal;
import io.troupe.persistence.plugin.WritePlugin;
import io.troupe.sharding.internal.base.pekko.EnvelopeTags;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.node.plugins.query.EventQueries;
import io.troupe.sharding.internal.node.plugins.query.Selection;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.PagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventTimestampQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.LoadEventQuery;
import org.apache.pekko.stream.javadsl.Source;
import scala.Option;

/**
 * Persistence Query on the replicated journal: {@code
 * PersistenceQuery.get(system).getReadJournalFor(ReplicatedReadJournal.class,
 * ReplicatedReadJournal.IDENTIFIER)}. The {@code current} queries see every event that was
 * acknowledged before they began. Live ones read a shard only when it has something for them: at
 * once if this node has a replica, else within {@code refresh-interval}.
 *
 * <p>Offsets, of {@link #eventsByTag} and {@link #eventsBySlices}, are numbers that grow strictly
 * over all events, with gaps. An application can store an offset; a query from it, at any node,
 * gives all later events, each once. If an adapter splits an event, a query from the offset of any
 * part but the last gives all its parts again.
 */
public sealed class ReplicatedReadJournal
    implements JavaReadJournal,
        EventsBySliceQuery,
        CurrentEventsBySliceQuery,
        EventTimestampQuery,
        LoadEventQuery,
        PagedPersistenceIdsQuery {
  /** The plugin's id, which is its path in the configuration. */
  public static final String IDENTIFIER = "troupe.sharding.query";

  /**
   * Serves the id of a replaced plugin. Code that casts it to that plugin's class fails outside
   * Troupe, with an error whose only word of Troupe's is this name.
   */
  static final class UseAnInterfaceSuchAsEventsByTagQuery extends ReplicatedReadJournal {
    UseAnInterfaceSuchAsEventsByTagQuery(ExtendedActorSystem system, Config config) {
      super(system, config);
    }
  }

  private final Persistence persistence;
  private final EventQueries events;

  static ReplicatedReadJournal of(ExtendedActorSystem system, Config config) {
    return config.hasPath(PluginSections.REPLACED_CLASS)
        ? new UseAnInterfaceSuchAsEventsByTagQuery(system, config)
        : new ReplicatedReadJournal(system, config);
  }

  ReplicatedReadJournal(ExtendedActorSystem system, Config config) {
    PluginSections.check(config, IDENTIFIER, IDENTIFIER);
    this.persistence = Persistence.get(system);
    String journal =
        WritePlugin.of(
            system.settings().config(), config, IDENTIFIER, "troupe.sharding.journal", "class");
    this.events = new EventQueries(system, config.getDuration("refresh-interval"), journal);
  }

  /** Streams the ids that have or had events, and completes. */
  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return events.currentIds();
  }

  /**
   * Streams a page of the ids that have or had events. They are not sorted, and their order does
   * not change.
   *
   * @param afterId the last id of the page before; empty for the first page
   * @throws IllegalArgumentException if the limit is below 1
   */
  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    return events.pagedIds(afterId, limit);
  }

  /** Streams the ids that have or had events, then new ones, and never completes. */
  @Override
  public Source<String, NotUsed> persistenceIds() {
    return events.liveIds();
  }

  /** Streams the events between two sequence numbers that exist now, and completes. */
  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return events.byId(persistenceId, fromSequenceNr, toSequenceNr, /* isLive= */ false);
  }

  /**
   * Streams the events between two sequence numbers, also new ones, and completes after {@code
   * toSequenceNr}.
   */
  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(
      String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return events.byId(persistenceId, fromSequenceNr, toSequenceNr, /* isLive= */ true);
  }

  /** Returns when an event was written; empty if there is none with this number. */
  @Override
  public CompletionStage<Optional<Instant>> timestampOf(String persistenceId, long sequenceNr) {
    return events.timestampOf(persistenceId, sequenceNr);
  }

  /** Returns one event; fails with {@link NoSuchElementException} if it is not there. */
  @Override
  public <E>
      CompletionStage<org.apache.pekko.persistence.query.typed.EventEnvelope<E>> loadEnvelope(
          String persistenceId, long sequenceNr) {
    String type = EntityTypes.of(persistenceId);
    String missing = "persistence id " + persistenceId + " has no event " + sequenceNr;
    return Results.unwrapped(
        events
            .load(persistenceId, sequenceNr, (event, tags) -> this.<E>inSlice(type, event, tags))
            .thenApply(found ->
                found.orElseThrow(() -> new NoSuchElementException(Printable.of(missing)))));
  }

  /**
   * Streams the events with a tag after an offset that exist now, and completes.
   *
   * @param offset {@code NoOffset} or a {@code Sequence}
   */
  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return events.byOffset(Selection.tag(tag), offset, /* isLive= */ false, (event, _) -> event);
  }

  /** Streams the same events as the {@code current} query, then new ones, and never completes. */
  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return events.byOffset(Selection.tag(tag), offset, /* isLive= */ true, (event, _) -> event);
  }

  /**
   * Streams the events after an offset that exist now, for the entities of a type whose persistence
   * ids fall into the slices, and completes.
   *
   * @param entityType the text before the first {@code |} of their persistence ids
   * @param offset {@code NoOffset} or a {@code Sequence}, also of a query of other slices
   */
  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return events.byOffset(
        Selection.slices(entityType, minSlice, maxSlice),
        offset,
        /* isLive= */ false,
        (event, tags) -> inSlice(entityType, event, tags));
  }

  /** Streams the same events as the {@code current} query, then new ones, and never completes. */
  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return events.byOffset(
        Selection.slices(entityType, minSlice, maxSlice),
        offset,
        /* isLive= */ true,
        (event, tags) -> inSlice(entityType, event, tags));
  }

  @SuppressWarnings("unchecked") // the caller says of which class the events are
  private <E> org.apache.pekko.persistence.query.typed.EventEnvelope<E> inSlice(
      String entityType, EventEnvelope event, List<String> tags) {
    return EnvelopeTags.with(
        new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
            event.offset(),
            event.persistenceId(),
            event.sequenceNr(),
            Option.apply((E) event.event()),
            event.timestamp(),
            event.eventMetadata(),
            entityType,
            sliceForPersistenceId(event.persistenceId())),
        tags);
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int numberOfRanges) {
    return persistence.getSliceRanges(numberOfRanges);
  }

  /** Returns the highest sequence number of an id, or empty if it never had an event. */
  @Override
  public CompletionStage<Optional<Long>> currentLastSequenceNumberByPersistenceId(
      String persistenceId) {
    return events.lastSequenceNr(persistenceId);
  }
}
