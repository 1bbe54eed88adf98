package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.persistence.plugin.Envelopes;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.node.plugins.query.ShardQueries.Paging;
import io.troupe.sharding.internal.proto.copy.CopiedJournals;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadIds;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.records.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.TimestampOffset;
import org.apache.pekko.stream.javadsl.Source;

/** The queries of events and their persistence ids. Thread-safe. */
public final class EventQueries {
  private final Plugins plugins;
  private final ShardQueries shards;
  private final EventCodec codec;
  private final Envelopes envelopes;
  private final boolean hasR2dbcOffsets;

  /**
   * @param refreshInterval how often live queries ask for changes of shards on other nodes
   * @param journal the plugin whose event adapters are applied
   */
  public EventQueries(ActorSystem system, Duration refreshInterval, String journal) {
    this.plugins = Plugins.get(system);
    this.shards = new ShardQueries(system, refreshInterval);
    this.codec = new EventCodec(system);
    this.envelopes = new Envelopes(system, journal);
    this.hasR2dbcOffsets = system.settings().config().hasPath(SliceOffsets.R2DBC_STORE);
  }

  public Source<String, NotUsed> currentIds() {
    return shards
        .withShards(all -> Source.from(all.all()))
        .flatMapConcat(shard -> ShardQueries.current(shard, ids(Optional.empty())))
        .map(Item::getPersistenceId);
  }

  public Source<String, NotUsed> pagedIds(Optional<String> afterId, long limit) {
    return shards.pagedIds(
        afterId, limit, (shard, after) -> ShardQueries.current(shard, ids(after)));
  }

  public Source<String, NotUsed> liveIds() {
    return shards
        .withShards(all ->
            Source.from(all.all())
                .flatMapMerge(
                    all.all().size(),
                    shard -> shards.live(shard, Topics.NEW_ID, ids(Optional.empty()))))
        .map(Item::getPersistenceId);
  }

  private static Paging ids(Optional<String> afterId) {
    ReadIds.Builder first = ReadIds.newBuilder();
    afterId.ifPresent(first::setAfterId);
    return new Paging(
        Query.newBuilder().setIds(first).build(),
        (query, page) ->
            ShardQueries.last(page)
                .map(item -> ReadIds.newBuilder().setAfter(item.getNumber()))
                .map(next -> Query.newBuilder().setIds(next).build())
                .or(() -> Optional.of(query)));
  }

  /** Returns the events of an id between two sequence numbers, both inclusive. */
  public Source<EventEnvelope, NotUsed> byId(String id, long from, long to, boolean isLive) {
    long first = Math.max(1, from);
    Paging paging = new Paging(events(id, first, to), EventQueries::eventsAfter);
    return BatchSource.after(
            () -> plugins.shardOf(id),
            shard -> {
              if (first > to) {
                return Source.<Item>empty();
              }
              return isLive
                  ? shards.live(shard, Topics.ofId(id), paging)
                  : ShardQueries.current(shard, paging);
            })
        .mapConcat(item -> envelopes(item, item.getNumber(), (envelope, _) -> envelope));
  }

  /** Passes over numbers that have no event, because it was deleted or rejected. */
  private static Optional<Query> eventsAfter(Query query, Page page) {
    ReadEvents last = query.getEvents();
    long read =
        Math.max(ShardQueries.last(page).map(Item::getNumber).orElse(0L), page.getCompleteTo());
    return read >= last.getTo()
        ? Optional.empty()
        : Optional.of(
            events(last.getPersistenceId(), Math.max(last.getFrom(), read + 1), last.getTo()));
  }

  private static Query events(String id, long from, long to) {
    return Query.newBuilder()
        .setEvents(ReadEvents.newBuilder().setPersistenceId(id).setFrom(from).setTo(to))
        .build();
  }

  /** Returns what {@code withTags} makes of each envelope and of its event's tags. */
  public <T> Source<T, NotUsed> byOffset(
      Selection which,
      Offset after,
      boolean isLive,
      BiFunction<EventEnvelope, List<String>, T> withTags) {
    Optional<ToLongFunction<CopiedJournals>> translation = translationOf(which, after);
    Source<Item, NotUsed> items =
        translation.isEmpty()
            ? shards.byOffset(which, Envelopes.number(after), isLive)
            : BatchSource.after(
                () -> plugins.shards().open().thenCompose(this::notesUnlessRolledBack),
                notes ->
                    shards.byOffset(
                        which,
                        translate(translation.get(), CopiedOffsets.journalsIn(notes)),
                        isLive));
    return items.mapConcat(item -> envelopes(item, item.getOffset(), withTags));
  }

  /** A rollback gives projections offsets of the database, which would repeat events here. */
  private CompletionStage<StateRecord> notesUnlessRolledBack(Shards all) {
    return plugins
        .shards()
        .migrationGate()
        .newest(all)
        .thenCompose(migration -> {
          if (migration.getIsFinal() || migration.getPhase() == MigrationRecord.Phase.ROLLED_BACK) {
            throw new IllegalStateException("the migration is rolled back: stop this node");
          }
          return CopiedOffsets.read(all);
        });
  }

  private long translate(ToLongFunction<CopiedJournals> translation, CopiedJournals notes) {
    try {
      return translation.applyAsLong(notes);
    } catch (IllegalArgumentException behind) {
      plugins
          .readersBehind()
          .add(
              "",
              FindingCode.READER_BEHIND.of(
                  "a projection or a query fails, as it had not caught up with the old journal when"
                      + " that was copied",
                  "this node's log names its tag and both offsets"));
      throw behind;
    }
  }

  /** Returns how the notes of copies give this store's offset, for one of another journal. */
  private Optional<ToLongFunction<CopiedJournals>> translationOf(Selection which, Offset after) {
    if (which.tagName().isEmpty() && after instanceof TimestampOffset time) {
      return Optional.of(notes -> {
        if (hasR2dbcOffsets) {
          throw new IllegalArgumentException(
              "a projection has a TimestampOffset, which R2DBC's offset store would prefer to"
                  + " Troupe's offsets at each start: delete its rows in the table of timestamp"
                  + " offsets, and store a new offset, as docs/migrate/moving.md says");
        }
        return SliceOffsets.translate(notes, which.query().getSlices(), time);
      });
    }
    return which
        .tagName()
        .filter(tag -> CopiedOffsets.mayBeOfOtherJournal(after))
        .map(tag -> notes -> CopiedOffsets.translate(notes, tag, after));
  }

  /** Returns when an event was written. */
  public CompletionStage<Optional<Instant>> timestampOf(String id, long sequenceNr) {
    return find(
        id,
        sequenceNr,
        item -> Optional.of(Instant.ofEpochMilli(codec.timestamp(item.getBytes()))));
  }

  /** Returns the first envelope that the adapters make of an event, with its offset among all. */
  public <T> CompletionStage<Optional<T>> load(
      String id, long sequenceNr, BiFunction<EventEnvelope, List<String>, T> withTags) {
    return find(
        id,
        sequenceNr,
        item -> envelopes(item, codec.offset(item.getBytes()), withTags).stream().findFirst());
  }

  private <T> CompletionStage<Optional<T>> find(
      String id, long sequenceNr, Function<Item, Optional<T>> decode) {
    return plugins.forCaller(
        plugins.read(
            id,
            events(id, sequenceNr, sequenceNr).toBuilder(),
            () -> false,
            page -> ShardQueries.last(page).flatMap(decode)));
  }

  /** Returns the highest sequence number; empty for an id that never had an event. */
  public CompletionStage<Optional<Long>> lastSequenceNr(String id) {
    return plugins.forCaller(
        plugins
            .shardOf(id)
            .thenCompose(shard -> shard.newest(id, 0))
            .thenApply(reply -> Optional.of(Results.newest(reply)).filter(number -> number > 0)));
  }

  private <T> List<T> envelopes(
      Item item, long offset, BiFunction<EventEnvelope, List<String>, T> withTags) {
    return plugins.mayBlock(() ->
        UnreadableException.naming(
            "event",
            item,
            () -> {
              EventRecord stored = EventCodec.parse(item.getBytes());
              List<T> all = new ArrayList<>();
              for (EventEnvelope each :
                  envelopes.of(codec.decode(item.getPersistenceId(), stored), offset)) {
                all.add(withTags.apply(each, stored.getEvent().getTagsList()));
              }
              return all;
            }));
  }
}
