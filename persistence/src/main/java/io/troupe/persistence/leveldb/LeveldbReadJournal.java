package io.troupe.persistence.leveldb;

import com.typesafe.config.Config;
import io.troupe.persistence.plugin.Envelopes;
import io.troupe.persistence.plugin.JavaReadJournal;
import io.troupe.persistence.plugin.ReferenceCounts;
import io.troupe.persistence.plugin.WritePlugin;
import io.troupe.persistence.store.EventStore;
import io.troupe.persistence.store.PersistentReprCodec;
import io.troupe.persistence.store.Signals.Topic;
import io.troupe.persistence.store.StoredEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Source;
import scala.concurrent.ExecutionContext;
import scala.jdk.javaapi.FutureConverters;

/**
 * Persistence Query on the journal. Get it by {@code
 * PersistenceQuery.get(system).getReadJournalFor(LeveldbReadJournal.class,
 * LeveldbReadJournal.IDENTIFIER)}.
 *
 * <p>Queries read durable events only, and none that was deleted. An event that is missing or
 * altered fails the stream. Streams are back-pressured: at most two pages of 128 events or 1 MiB
 * are read ahead. Live queries do not poll. Each write wakes them, as only this process can write.
 * They fail when the journal closes.
 *
 * <p>Offsets of {@link #eventsByTag} are numbers that grow strictly over all tagged events of the
 * journal, perhaps with gaps. An application can store the offset of an event, and a query from
 * there on gives all later events, each once. If an adapter splits an event, a query from the
 * offset of any part but the last gives all its parts again.
 */
public final class LeveldbReadJournal implements JavaReadJournal {

  /** The plugin's id, which is its path in the configuration. */
  public static final String IDENTIFIER = "troupe.persistence.leveldb.query";

  private final ReferenceCounts.Lease<?, EventStore> lease;
  private final PersistentReprCodec codec;
  private final Envelopes envelopes;
  private final ExecutionContext reads;

  LeveldbReadJournal(ExtendedActorSystem system, Config config) {
    String journal = config.getString("journal-plugin");
    String writer = writerOf(system.settings().config(), config, journal);
    try {
      this.lease = LeveldbJournal.acquire(system.settings().config(), journal);
      system.registerOnTermination(lease::release);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.codec = new PersistentReprCodec(system);
    this.envelopes = new Envelopes(system, writer);
    this.reads = system.dispatchers().lookup(config.getString("read-dispatcher"));
  }

  /** A journal that the application has named keeps its adapters, whatever the default one has. */
  private static String writerOf(Config system, Config config, String journal) {
    boolean isNamed = !journal.equals("troupe.persistence.leveldb.journal");
    return isNamed && !WritePlugin.isSet(config)
        ? journal
        : WritePlugin.of(system, config, IDENTIFIER, journal, "class", "dir");
  }

  /** Streams the ids that have or had events, by the order of their first events, and completes. */
  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return ids().current(0, () -> lease.value().lastStream());
  }

  /** Streams the ids that have or had events, then new ones, and never completes. */
  @Override
  public Source<String, NotUsed> persistenceIds() {
    return ids().live(new Topic.Ids(), 0, Long.MAX_VALUE);
  }

  /** Streams the events between two sequence numbers that are there now, and completes. */
  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return events(persistenceId)
        .current(before(fromSequenceNr), () -> Math.min(toSequenceNr, highestNr(persistenceId)))
        .mapConcat(event -> envelopes(event, event.record().sequenceNr()));
  }

  /**
   * Streams the events between two sequence numbers, also new ones, and completes after {@code
   * toSequenceNr}.
   */
  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(
      String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return events(persistenceId)
        .live(new Topic.Events(persistenceId), before(fromSequenceNr), toSequenceNr)
        .mapConcat(event -> envelopes(event, event.record().sequenceNr()));
  }

  /**
   * Streams the events with a tag after an offset that are there now, and completes.
   *
   * @param offset {@code NoOffset} or a {@code Sequence}
   */
  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return tagged(tag)
        .current(Envelopes.number(offset), () -> lease.value().lastOffset())
        .mapConcat(event -> envelopes(event, event.record().offset()));
  }

  /** Streams the events with a tag after an offset, then new ones, and never completes. */
  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return tagged(tag)
        .live(new Topic.Tag(tag), Envelopes.number(offset), Long.MAX_VALUE)
        .mapConcat(event -> envelopes(event, event.record().offset()));
  }

  /** Returns the highest sequence number of an id, or empty if it never had an event. */
  @Override
  public CompletionStage<Optional<Long>> currentLastSequenceNumberByPersistenceId(
      String persistenceId) {
    return FutureConverters.asJava(
        lease
            .value()
            .pending()
            .map(
                durable -> Optional.of(highestNr(persistenceId)).filter(highest -> highest > 0),
                reads));
  }

  private PagedSource<String> ids() {
    return new PagedSource<>(
        lease::value, reads, (pages, after, to) -> () -> pages.persistenceIds(after, to));
  }

  private PagedSource<StoredEvent> events(String persistenceId) {
    return new PagedSource<>(
        lease::value, reads, (pages, after, to) -> pages.events(persistenceId, after, to));
  }

  private PagedSource<StoredEvent> tagged(String tag) {
    return new PagedSource<>(
        lease::value, reads, (pages, after, to) -> () -> pages.tagged(tag, after, to));
  }

  private long highestNr(String persistenceId) {
    return lease.value().highestNr(persistenceId);
  }

  private static long before(long fromSequenceNr) {
    return Math.max(0, fromSequenceNr - 1);
  }

  private List<EventEnvelope> envelopes(StoredEvent stored, long offset) {
    return envelopes.of(codec.fromRecord(stored.persistenceId(), stored.record()), offset);
  }
}
