package io.troupe.sharding.internal.migration.copy.from;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.base.pekko.StartedReadJournals;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.migration.copy.core.PluginCalls;
import io.troupe.sharding.internal.migration.source.BlockingStreams;
import io.troupe.sharding.internal.migration.source.KnownJournal;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The events that {@link io.troupe.sharding.EventCopy} copies. They are read from the journal
 * behind its read journal, as no query gives the manifest of an event adapter. If the two journals
 * have different adapters, an event passes through the reading one there and the writing one here.
 */
public final class ReadJournalEvents implements SourceEvents {
  private static final Logger LOG = LoggerFactory.getLogger(ReadJournalEvents.class);

  private final ActorSystem system;
  private final CurrentEventsByPersistenceIdQuery readJournal;
  private final Function<Object, Set<String>> tags;
  private final @Nullable String journalId;
  private final @Nullable SourceEvents stored;
  private final EventAdapters here;
  private final String writer = UUID.randomUUID().toString();

  public ReadJournalEvents(
      ActorSystem system,
      CurrentEventsByPersistenceIdQuery readJournal,
      Function<Object, Set<String>> tags) {
    this.system = system;
    this.readJournal = readJournal;
    this.tags = tags;
    Config config = system.settings().config();
    StoreContract.EVENT_COPY.require(system);
    Optional<String> readJournalId = StartedReadJournals.idOf(system, readJournal);
    this.journalId = readJournalId.flatMap(id -> OtherPlugins.journalOf(config, id)).orElse(null);
    this.stored =
        journalId == null
            ? null
            : SourceEvents.stored(
                OtherPlugins.journalBehind(system, readJournalId.orElseThrow(), journalId));
    this.here = Persistence.get(system).adaptersFor("troupe.sharding.journal");
    LOG.warn(
        "EventCopy serializes events again, which drops each stored field that their classes lack."
            + " From the tables of JDBC and R2DBC, `troupe copy --from JOURNAL` keeps the bytes");
    if (journalId == null) {
      LOG.warn(
          "EventCopy cannot find the journal behind {}, so it copies no manifests of event"
              + " adapters. If an adapter reads its manifest, use `troupe copy --from JOURNAL`",
          readJournal.getClass().getName());
    } else {
      KnownJournal.hiddenFromQueries(system, journalId)
          .ifPresent(limit ->
              LOG.warn(
                  "{}. EventCopy leaves them behind: use `troupe copy --from JOURNAL --ids"
                      + " FILE`",
                  limit));
    }
  }

  public String name() {
    return Objects.requireNonNullElse(journalId, readJournal.getClass().getName());
  }

  @Override
  public long highest(String id) {
    if (stored != null) {
      return stored.highest(id);
    }
    long[] last = {0};
    if (!id.equals(PluginCalls.PROBE)) {
      query(id, 1, Long.MAX_VALUE, Long.MAX_VALUE, event -> last[0] = event.sequenceNr());
      if (last[0] == 0) {
        throw new RefusedIdException("all of its events were deleted");
      }
    }
    return last[0];
  }

  private void query(String id, long from, long to, long max, Consumer<EventEnvelope> each) {
    BlockingStreams.forEach(
        system, readJournal.currentEventsByPersistenceId(id, from, to).take(max), each);
  }

  @Override
  public void replay(String id, long from, long to, long max, Consumer<PersistentRepr> each) {
    if (stored != null) {
      stored.replay(id, from, to, max, event -> each.accept(converted(event)));
    } else {
      query(id, from, to, max, event -> each.accept(written(eventIn(event))));
    }
  }

  private PersistentRepr eventIn(EventEnvelope envelope) {
    PersistentRepr event =
        PersistentRepr.apply(
                envelope.event(),
                envelope.sequenceNr(),
                envelope.persistenceId(),
                "",
                false,
                ActorRef.noSender(),
                writer)
            .withTimestamp(envelope.timestamp());
    return envelope.getEventMetaData().map(event::withMetadata).orElse(event);
  }

  private PersistentRepr converted(PersistentRepr event) {
    Object payload = event.payload() instanceof Tagged tagged ? tagged.payload() : event.payload();
    EventAdapter there =
        Persistence.get(system)
            .adaptersFor(Objects.requireNonNull(journalId))
            .get(payload.getClass());
    List<Object> parts =
        CollectionConverters.asJava(there.fromJournal(payload, event.manifest()).events());
    if (parts.size() == 1 && !JournalClient.areSame(there, here.get(payload.getClass()))) {
      boolean isAdapted = !JournalClient.isIdentity(there);
      return written(
          event.withPayload(parts.getFirst()).withManifest(isAdapted ? "" : event.manifest()));
    } else if (!JournalClient.areSame(there, here.get(payload.getClass()))) {
      throw new RefusedIdException(
          "an adapter makes %d events of its event %d: give troupe.sharding.journal that adapter"
              .formatted(parts.size(), event.sequenceNr()));
    }
    Set<String> all = new HashSet<>();
    for (Object part : parts) {
      all.addAll(tags.apply(part));
      all.addAll(tagsIn(here.get(part.getClass()).toJournal(part)));
    }
    return event.withPayload(new Tagged(payload, all));
  }

  /** Applies the event adapters of the replicated journal, as a persistent actor's write does. */
  private PersistentRepr written(PersistentRepr event) {
    Object payload = event.payload();
    EventAdapter adapter = here.get(payload.getClass());
    Object adapted = adapter.toJournal(payload);
    Set<String> all = new HashSet<>(tags.apply(payload));
    all.addAll(tagsIn(adapted));
    return event
        .withPayload(new Tagged(adapted instanceof Tagged it ? it.payload() : adapted, all))
        .withManifest(event.manifest().isEmpty() ? adapter.manifest(payload) : event.manifest());
  }

  private static Set<String> tagsIn(Object adapted) {
    return adapted instanceof Tagged tagged ? CollectionConverters.asJava(tagged.tags()) : Set.of();
  }
}
