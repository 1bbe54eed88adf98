package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.plugin.Envelopes;
import io.troupe.persistence.plugin.JavaReadJournal;
import io.troupe.persistence.plugin.Settings;
import io.troupe.sharding.internal.client.EventNotifier;
import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.journal.EventCodec;
import io.troupe.sharding.internal.journal.Results;
import io.troupe.sharding.internal.machine.EntityTypes;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.StoreNode.Shards;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadIds;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.query.BatchSource;
import io.troupe.sharding.internal.query.BatchSource.Batch;
import io.troupe.sharding.internal.query.OffsetReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventTimestampQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.LoadEventQuery;
import org.apache.pekko.stream.javadsl.Source;
import scala.Option;

/**
 * Persistence Query on the replicated journal: {@code
 * PersistenceQuery.get(system).getReadJournalFor(ReplicatedReadJournal.class,
 * ReplicatedReadJournal.IDENTIFIER)}. Queries of what is there now see every event that was
 * acknowledged before they began. Live ones read this node's replicas, where it has them, and are
 * woken by them.
 *
 * <p>Offsets, of {@link #eventsByTag} and {@link #eventsBySlices}, are numbers that grow strictly,
 * not without gaps, over all events: an offset that was seen can be stored, and a query from it on,
 * at any node, gives all later events, each once.
 */
public final class ReplicatedReadJournal
    implements JavaReadJournal,
        EventsBySliceQuery,
        CurrentEventsBySliceQuery,
        EventTimestampQuery,
        LoadEventQuery {
  /** The plugin's place in the configuration. */
  public static final String IDENTIFIER = "troupe.sharding.query";

  private final Persistence persistence;
  private final StoreNode store;
  private final Executor executor;
  private final EventCodec codec;
  private final Envelopes envelopes;
  private final Duration refresh;

  ReplicatedReadJournal(ExtendedActorSystem system, Config config) {
    Settings.rejectUnknownKeys(config, IDENTIFIER, IDENTIFIER);
    this.persistence = Persistence.get(system);
    this.store = StoreNode.get(Adapter.toTyped(system));
    this.executor = system.dispatchers().lookup("troupe.sharding.plugin-dispatcher");
    this.codec = new EventCodec(system);
    this.envelopes = new Envelopes(system, "troupe.sharding.journal");
    this.refresh = config.getDuration("refresh-interval");
  }

  /** Ids that have or had events; completes at the last. */
  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return withShards(
        shards ->
            Source.from(shards.all()).flatMapConcat(shard -> ids(shard, Shard::read).current(0L)));
  }

  /** The same, then new ones; never completes. */
  @Override
  public Source<String, NotUsed> persistenceIds() {
    return withShards(
        shards ->
            Source.from(shards.all())
                .flatMapMerge(
                    shards.all().size(),
                    shard ->
                        ids(shard, Shard::readHere).live(0L, at -> false, shard.news(), refresh)));
  }

  private static BatchSource<Long, String> ids(
      Shard shard, BiFunction<Shard, Query, CompletionStage<Page>> read) {
    return new BatchSource<>(
        after ->
            read.apply(
                    shard, Query.newBuilder().setIds(ReadIds.newBuilder().setAfter(after)).build())
                .thenApply(
                    page ->
                        new Batch<>(
                            page.getItemsList().stream().map(Item::getPersistenceId).toList(),
                            last(page).map(Item::getNumber).orElse(after),
                            page.getIsEnd())));
  }

  private static Optional<Item> last(Page page) {
    return page.getItemsCount() == 0
        ? Optional.empty()
        : Optional.of(page.getItems(page.getItemsCount() - 1));
  }

  /** Events from one sequence number to another, of those that are there; completes at the last. */
  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return withShards(
        shards ->
            events(shards.of(persistenceId), persistenceId, toSequenceNr, Shard::read)
                .current(Math.max(1, fromSequenceNr)));
  }

  /** The same, then new ones; completes behind {@code toSequenceNr}. */
  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(
      String persistenceId, long fromSequenceNr, long toSequenceNr) {
    return withShards(
        shards -> {
          Shard shard = shards.of(persistenceId);
          return events(shard, persistenceId, toSequenceNr, Shard::readHere)
              .live(Math.max(1, fromSequenceNr), at -> at > toSequenceNr, shard.news(), refresh);
        });
  }

  private BatchSource<Long, EventEnvelope> events(
      Shard shard, String id, long to, BiFunction<Shard, Query, CompletionStage<Page>> read) {
    return new BatchSource<>(
        from ->
            read.apply(shard, events(id, from, to))
                .thenApplyAsync(
                    page ->
                        new Batch<>(
                            envelopes(page.getItemsList(), Item::getNumber),
                            nextAfter(page, from),
                            page.getIsEnd()),
                    executor));
  }

  /** Passes over numbers that have no event, because it was deleted or rejected. */
  private static long nextAfter(Page page, long from) {
    long read = Math.max(last(page).map(Item::getNumber).orElse(0L), page.getCompleteTo());
    return Math.max(from, read + 1);
  }

  private static Query events(String id, long from, long to) {
    return Query.newBuilder()
        .setEvents(ReadEvents.newBuilder().setPersistenceId(id).setFrom(from).setTo(to))
        .build();
  }

  /** Returns when an event was written; empty if there is none with this number. */
  @Override
  public CompletionStage<Optional<Instant>> timestampOf(String persistenceId, long sequenceNr) {
    return find(persistenceId, sequenceNr)
        .thenApply(
            found ->
                found.map(item -> codec.timestamp(item.getBytes())).map(Instant::ofEpochMilli));
  }

  /** Returns one event; fails with {@link NoSuchElementException} if it is not there. */
  @Override
  public <E>
      CompletionStage<org.apache.pekko.persistence.query.typed.EventEnvelope<E>> loadEnvelope(
          String persistenceId, long sequenceNr) {
    String type = EntityTypes.of(persistenceId);
    return find(persistenceId, sequenceNr)
        .thenApply(
            found ->
                envelopes(found.stream().toList(), item -> codec.offset(item.getBytes())).stream()
                    .findFirst()
                    .map(event -> this.<E>inSlice(type, event))
                    .orElseThrow(
                        () ->
                            new NoSuchElementException(
                                "persistence id "
                                    + persistenceId
                                    + " has no event "
                                    + sequenceNr)));
  }

  private CompletionStage<Optional<Item>> find(String persistenceId, long sequenceNr) {
    return store
        .shards()
        .thenCompose(
            shards -> shards.of(persistenceId).read(events(persistenceId, sequenceNr, sequenceNr)))
        .thenApply(page -> page.getItemsList().stream().findFirst())
        .whenCompleteAsync((found, failure) -> {}, executor); // callers attach their code
  }

  /**
   * Events with a tag behind an offset, of those that are there; completes at the last.
   *
   * @param offset {@code NoOffset} or a {@code Sequence}
   */
  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return current(tagged(tag), offset);
  }

  private static ReadByOffset tagged(String tag) {
    return ReadByOffset.newBuilder().setTag(tag).build();
  }

  private Source<EventEnvelope, NotUsed> current(ReadByOffset which, Offset offset) {
    return Source.completionStage(OffsetReader.newest(store.shards()))
        .flatMapConcat(
            newest ->
                new BatchSource<>(new OffsetReader(store.shards(), which, newest, Shard::read))
                    .current(Envelopes.number(offset)))
        .mapConcat(item -> envelopes(List.of(item), Item::getOffset));
  }

  /** The same, then new ones; never completes. */
  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return live(tagged(tag), offset);
  }

  private Source<EventEnvelope, NotUsed> live(ReadByOffset which, Offset offset) {
    EventNotifier news = store.news();
    return new BatchSource<>(
            new OffsetReader(store.shards(), which, Long.MAX_VALUE, Shard::readHere))
        .live(Envelopes.number(offset), at -> false, news, refresh)
        .mapConcat(item -> envelopes(List.of(item), Item::getOffset));
  }

  /**
   * Events of the entities of a type whose persistence ids fall into some slices, behind an offset,
   * of those that are there; completes at the last.
   *
   * @param entityType what stands before the first {@code |} of their persistence ids
   * @param offset {@code NoOffset} or a {@code Sequence}
   */
  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return current(slices(entityType, minSlice, maxSlice), offset)
        .map(event -> inSlice(entityType, event));
  }

  /** The same, then new ones; never completes. */
  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return live(slices(entityType, minSlice, maxSlice), offset)
        .map(event -> inSlice(entityType, event));
  }

  private static ReadByOffset slices(String entityType, int min, int max) {
    return ReadByOffset.newBuilder()
        .setSlices(Slices.newBuilder().setEntityType(entityType).setMin(min).setMax(max))
        .build();
  }

  @SuppressWarnings("unchecked") // the caller says of which class the events are
  private <E> org.apache.pekko.persistence.query.typed.EventEnvelope<E> inSlice(
      String entityType, EventEnvelope event) {
    return new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
        event.offset(),
        event.persistenceId(),
        event.sequenceNr(),
        Option.apply((E) event.event()),
        event.timestamp(),
        event.eventMetadata(),
        entityType,
        sliceForPersistenceId(event.persistenceId()));
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int numberOfRanges) {
    return persistence.getSliceRanges(numberOfRanges);
  }

  private List<EventEnvelope> envelopes(List<Item> items, Function<Item, Long> offset) {
    return items.stream()
        .flatMap(
            item ->
                envelopes
                    .of(codec.decode(item.getPersistenceId(), item.getBytes()), offset.apply(item))
                    .stream())
        .toList();
  }

  /** Empty for an id that never had an event. */
  @Override
  public CompletionStage<Optional<Long>> currentLastSequenceNumberByPersistenceId(
      String persistenceId) {
    return store
        .shards()
        .thenCompose(shards -> shards.of(persistenceId).newest(persistenceId, 0))
        .thenApply(reply -> Optional.of(Results.newest(reply)).filter(number -> number > 0))
        .whenCompleteAsync((found, failure) -> {}, executor); // callers attach their code
  }

  private <T> Source<T, NotUsed> withShards(Function<Shards, Source<T, NotUsed>> query) {
    return Source.completionStage(store.shards()).flatMapConcat(query::apply);
  }
}
