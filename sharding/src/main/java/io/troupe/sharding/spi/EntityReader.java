package io.troupe.sharding.spi;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.mend.EntityHistory;
import io.troupe.sharding.internal.node.RingView;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Deliveries;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.ReadDeliveries;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadMendStatus;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.Parser;

/**
 * Reads what is stored under one persistence id, without starting or disturbing its entity. Reads
 * are linearizable, and fail if the shard does not answer within {@code
 * troupe.sharding.hold-timeout}. Results complete on internal threads. Thread-safe.
 */
public final class EntityReader {
  /** A page of snapshots ends with the one that exceeds this. */
  private static final long MAX_PAGE_BYTES = 4 << 20;

  private final String id;
  private final Shard shard;
  private final RingView ring;
  private final PayloadCodec codec;

  /**
   * An event, a snapshot or a durable state.
   *
   * @param number its sequence number or revision
   * @param timestamp in milliseconds since 1970
   * @param bytes the size of the serialized value
   * @param value runs the application's serializer, which may throw or take long
   */
  public record Stored(
      long number,
      long timestamp,
      List<String> tags,
      int serializerId,
      String manifest,
      int bytes,
      Supplier<Object> value) {}

  /**
   * A page. It may have fewer items than were asked for, and still not be the last.
   *
   * @param next the number at which the next page begins; empty on the last
   */
  public record StoredPage(List<Stored> items, OptionalLong next) {}

  /**
   * A page of outbox messages and timers. It may have fewer than were asked for, and still not be
   * the last.
   *
   * @param next names the place at which the next page begins, with characters that are safe in a
   *     URL; empty on the last
   */
  public record DeliveryPage(List<StoredDelivery> items, Optional<String> next) {}

  /**
   * The mark of an entity that was repaired.
   *
   * @param request its last repair, such as {@code to event 41}; empty if that was in another store
   * @param sequenceNr of the repair on which its state is based; 0 if all its events count
   */
  public record Mended(Optional<String> request, long sequenceNr) {}

  /**
   * A repair on which the state is based.
   *
   * @param at the entity's last event when it was repaired
   * @param to the events after this one, up to {@code at}, are taken back; empty if that is not
   *     known
   */
  public record MendInForce(long at, OptionalLong to) {}

  private EntityReader(ActorSystem<?> system, RingView ring, Shard shard, String id) {
    this.id = id;
    this.shard = shard;
    this.ring = ring;
    this.codec = new PayloadCodec(Adapter.toClassic(system));
  }

  /**
   * Returns the reader of a persistence id; empty while this node does not know the shards, and
   * until a restore is complete.
   *
   * @throws IllegalArgumentException if nothing can be stored under such an id
   */
  public static Optional<EntityReader> of(ActorSystem<?> system, String persistenceId) {
    String id = Names.require("persistence id", persistenceId);
    StoreNode store = StoreNode.get(system);
    return Optional.ofNullable(store.shards().open().toCompletableFuture().getNow(null))
        .map(shards -> new EntityReader(system, store.ring(), shards.of(id), id));
  }

  public int shard() {
    return shard.number();
  }

  /** Returns the nodes that hold the shard. */
  public List<NodeId> nodes() {
    return shard.nodes();
  }

  /** Returns the nodes that will hold the shard; none unless it is moving. */
  public List<NodeId> movingTo() {
    return ring.placement().map(now -> now.moves().get(shard.number())).orElse(List.of());
  }

  /** Returns the shard's leader, on which the entity runs, if this node knows it. */
  public Optional<NodeId> leader() {
    return shard.leader();
  }

  /** Asks the shard for its leader, which a node without a replica may not know. */
  public CompletionStage<NodeId> findLeader() {
    return shard
        .findLeader()
        .thenApply(
            reply -> leader().orElseThrow(() -> new IllegalStateException("it has no leader")));
  }

  /** Returns the number of the newest event, deleted or not; 0 if there never was one. */
  public CompletionStage<Long> lastSequenceNr() {
    return shard.newest(id, 0).thenApply(reply -> reply.getDone().getNewest());
  }

  /** Returns the entity's mark; empty if it was never repaired. */
  public CompletionStage<Optional<Mended>> mended() {
    return shard
        .read(
            Query.newBuilder()
                .setMendStatus(ReadMendStatus.newBuilder().setPersistenceId(id))
                .build())
        .thenApply(page ->
            first(page, MendStatus.parser())
                .filter(it -> it.getLast().getMend() != 0 || it.getMendedAt() > 0)
                .map(it ->
                    new Mended(
                        Optional.of(it.getLast().getRequest()).filter(text -> !text.isEmpty()),
                        it.getMendedAt())));
  }

  /** Returns the repairs on which the entity's state is based, the oldest first. */
  public CompletionStage<List<MendInForce>> mends() {
    return EntityHistory.mendsOf(shard, id)
        .thenApply(all ->
            all.stream()
                .map(it ->
                    new MendInForce(
                        it.getAt(),
                        it.hasTo() ? OptionalLong.of(it.getTo()) : OptionalLong.empty()))
                .toList());
  }

  /** Returns up to {@code limit} events, as they are stored, from a sequence number on. */
  public CompletionStage<StoredPage> events(long from, int limit) {
    ReadEvents.Builder which =
        ReadEvents.newBuilder().setPersistenceId(id).setFrom(from).setTo(Long.MAX_VALUE);
    return shard
        .read(Query.newBuilder().setEvents(which).build())
        .thenApply(page -> {
          List<Stored> events = page.getItemsList().stream().limit(limit).map(this::event).toList();
          boolean isLast = page.getIsEnd() && events.size() == page.getItemsCount();
          return new StoredPage(
              events,
              isLast || events.isEmpty()
                  ? OptionalLong.empty()
                  : OptionalLong.of(events.get(events.size() - 1).number() + 1));
        });
  }

  /** Returns up to {@code limit} snapshots, from a sequence number downwards. */
  public CompletionStage<StoredPage> snapshots(long from, int limit) {
    return snapshots(from, limit, new ArrayList<>());
  }

  /** Returns the durable state; empty if there is none, or it was deleted. */
  public CompletionStage<Optional<Stored>> state() {
    return shard
        .read(Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)).build())
        .thenApply(page ->
            first(page, StateRecord.parser()).filter(StateRecord::hasState).map(this::state));
  }

  /**
   * Returns up to {@code limit} of the entity's outbox messages and timers that wait: first the
   * outbox messages, by receiver and in their order, and then the timers.
   *
   * @param from a {@link DeliveryPage#next}; empty for the first page
   * @throws IllegalArgumentException if {@code from} is no such text
   */
  public CompletionStage<DeliveryPage> deliveries(Optional<String> from, int limit) {
    ReadDeliveries.Builder which = ReadDeliveries.newBuilder().setPersistenceId(id);
    from.map(EntityReader::placeIn).ifPresent(which::setAfter);
    return shard
        .readRows(Query.newBuilder().setDeliveries(which))
        .thenApply(reply -> {
          Deliveries page = reply.getDeliveries();
          List<Delivery> shown = page.getDeliveriesList().stream().limit(limit).toList();
          boolean isLast = page.getIsEnd() && shown.size() == page.getDeliveriesCount();
          return new DeliveryPage(
              shown.stream().map(it -> StoredDelivery.of(it, codec)).toList(),
              isLast || shown.isEmpty()
                  ? Optional.empty()
                  : Optional.of(placeAfter(shown.get(shown.size() - 1))));
        });
  }

  private static String placeAfter(Delivery last) {
    byte[] place = last.getId().toBuilder().clearPersistenceId().build().toByteArray();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(place);
  }

  private static DeliveryId placeIn(String text) {
    try {
      DeliveryId place = DeliveryId.parseFrom(Base64.getUrlDecoder().decode(text));
      if (place.getNumber() > 0 && (place.hasReceiver() || place.hasTimer())) {
        return place;
      }
    } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
      // The error below says all that the caller can use.
    }
    throw Names.refused("from", text, "is invalid: give the `next` of an earlier page");
  }

  private CompletionStage<StoredPage> snapshots(long from, int limit, List<Stored> found) {
    Criteria.Builder criteria =
        Criteria.newBuilder().setMaxSequenceNr(from).setMaxTimestamp(Long.MAX_VALUE);
    ReadSnapshot.Builder which =
        ReadSnapshot.newBuilder().setPersistenceId(id).setCriteria(criteria);
    return shard
        .read(Query.newBuilder().setSnapshot(which).build())
        .thenCompose(page -> {
          Optional<Stored> next = first(page, Snapshot.parser()).map(this::snapshot);
          boolean isFull =
              found.size() == limit
                  || found.stream().mapToLong(Stored::bytes).sum() > MAX_PAGE_BYTES;
          if (next.isPresent() && isFull) {
            return pageOf(found, OptionalLong.of(next.get().number()));
          }
          next.ifPresent(found::add);
          return next.isEmpty() || next.get().number() == 0
              ? pageOf(found, OptionalLong.empty())
              : snapshots(next.get().number() - 1, limit, found);
        });
  }

  private static CompletionStage<StoredPage> pageOf(List<Stored> items, OptionalLong next) {
    return CompletableFuture.completedStage(new StoredPage(List.copyOf(items), next));
  }

  private Stored event(Item item) {
    Event event = parse(item, EventRecord.parser()).getEvent();
    return stored(
        event.getSequenceNr(), event.getTimestamp(), event.getTagsList(), event.getEvent(), codec);
  }

  private Stored snapshot(Snapshot it) {
    return stored(it.getSequenceNr(), it.getTimestamp(), List.of(), it.getState(), codec);
  }

  private Stored state(StateRecord it) {
    List<String> tags = it.getTag().isEmpty() ? List.of() : List.of(it.getTag());
    return stored(it.getRevision(), it.getTimestamp(), tags, it.getState(), codec);
  }

  static Stored stored(
      long number, long timestamp, List<String> tags, Serialized value, PayloadCodec codec) {
    return new Stored(
        number,
        timestamp,
        List.copyOf(tags),
        value.getSerializerId(),
        value.getManifest(),
        value.getPayload().size(),
        () -> codec.deserialize(value));
  }

  private <T> Optional<T> first(Page page, Parser<T> parser) {
    return page.getItemsList().stream().findFirst().map(item -> parse(item, parser));
  }

  private <T> T parse(Item item, Parser<T> parser) {
    try {
      return parser.parseFrom(item.getBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("record " + item.getNumber() + " is not readable", e);
    }
  }
}
