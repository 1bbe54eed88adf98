package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.migration.copy.core.ErasedIdException;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadIds;
import io.troupe.sharding.internal.proto.store.ReadMendStatus;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.ReadStateIds;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.Parser;

/**
 * Reads and writes the records of the running store, one id at a time. All methods block.
 *
 * @param leavesOutErased whether the shards refuse its writes for an erased id (I112)
 * @param onChanged takes the ids that an entity would now recover with another state
 * @param worker unless 0, the number of the seal with which a migration's worker has begun (I93)
 */
public record StoreRecords(
    Shards shards, boolean leavesOutErased, Consumer<List<String>> onChanged, long worker) {
  public StoreRecords(Shards shards, boolean leavesOutErased) {
    this(shards, leavesOutErased, _ -> {}, 0);
  }

  public StoreRecords(Shards shards) {
    this(shards, /* leavesOutErased= */ false);
  }

  /**
   * Returns whether the store is closed, and only mirrors a database, which may replace anything.
   */
  public boolean isMirror() {
    return worker != 0;
  }

  public Pace pace() {
    return shards.all().getFirst().pace();
  }

  public Done describe(String id) {
    ReadNewest.Builder query =
        ReadNewest.newBuilder().setPersistenceId(id).setIsForCopy(true).setAsksForErasures(true);
    Reply reply = Blocking.await(shards.of(id).newest(query));
    return reply.getDone().toBuilder().setNewest(Results.newest(reply)).build();
  }

  /** Returns one page of events. Both bounds are inclusive. */
  public List<EventRecord> events(String id, long from, long to) {
    ReadEvents.Builder events =
        ReadEvents.newBuilder().setPersistenceId(id).setFrom(from).setTo(to);
    return read(shards.of(id), Query.newBuilder().setEvents(events)).getItemsList().stream()
        .map(item -> parse(item, EventRecord.parser()))
        .toList();
  }

  /** Returns the newest snapshot with this number or a higher one. */
  public Optional<Snapshot> snapshotFrom(String id, long number) {
    ReadSnapshot.Builder newest =
        ReadSnapshot.newBuilder().setPersistenceId(id).setCriteria(between(number, Long.MAX_VALUE));
    return first(id, Query.newBuilder().setSnapshot(newest))
        .map(item -> parse(item, Snapshot.parser()));
  }

  /** Returns whether a mend in this store has replaced snapshots of an id, and was not undone. */
  boolean hasMendedSnapshots(String id) {
    ReadMendStatus.Builder status = ReadMendStatus.newBuilder().setPersistenceId(id);
    return first(id, Query.newBuilder().setMendStatus(status))
        .filter(item -> parse(item, MendStatus.parser()).getLast().hasDropFrom())
        .isPresent();
  }

  static Criteria.Builder between(long first, long last) {
    return Criteria.newBuilder()
        .setMinSequenceNr(first)
        .setMaxSequenceNr(last)
        .setMaxTimestamp(Long.MAX_VALUE);
  }

  /** Returns the state, which may be a deleted one. */
  public Optional<StateRecord> state(String id) {
    return first(id, Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)))
        .map(StateStorage::parse);
  }

  /** Returns whether {@link #eventIds} or {@link #stateIds} has an id. */
  public boolean hasAnyId() {
    return eventIds().findAny().isPresent() || stateIds().findAny().isPresent();
  }

  /** Lists the ids that have or had events. */
  public Stream<String> eventIds() {
    return list(last -> Query.newBuilder().setIds(ReadIds.newBuilder().setAfter(last.getNumber())))
        .map(Item::getPersistenceId);
  }

  /** Lists the ids of the states that are not deleted. */
  public Stream<String> stateIds() {
    return list(last ->
            Query.newBuilder()
                .setStateIds(ReadStateIds.newBuilder().setFrom(last.getPersistenceId() + '\0')))
        .filter(item -> item.getNumber() > 0 && !OwnStates.include(item.getPersistenceId()))
        .map(Item::getPersistenceId);
  }

  /** Reads one shard after the other, a page at a time. */
  private Stream<Item> list(Function<Item, Query.Builder> after) {
    return shards.all().stream()
        .mapMulti((shard, each) -> {
          Item last = Item.getDefaultInstance();
          Page page;
          do {
            page = read(shard, after.apply(last));
            for (Item item : page.getItemsList()) {
              each.accept(item);
              last = item;
            }
          } while (!page.getIsEnd());
        });
  }

  private Optional<Item> first(String id, Query.Builder query) {
    return read(shards.of(id), query).getItemsList().stream().findFirst();
  }

  private static Page read(Shard shard, Query.Builder query) {
    return Blocking.await(shard.read(query.build()));
  }

  /** Returns the shard whose offsets are furthest ahead. */
  Shard furthestShard() {
    List<Shard> all = shards.all();
    List<Long> passed = Blocking.await(Stages.all(all.stream().map(Shard::passedOffset)));
    return all.get(passed.indexOf(Collections.max(passed)));
  }

  /**
   * Returns whether an event of a tag or of slices fits a condition, which may get any number of
   * events. The first offset is exclusive, and the second inclusive.
   */
  public boolean anyEvent(ReadByOffset feed, long after, long to, Predicate<Item> fits) {
    LongFunction<Query.Builder> from =
        offset -> Query.newBuilder().setByOffset(feed.toBuilder().setAfter(offset).setTo(to));
    List<Shard> all = shards.all();
    List<Page> first =
        Blocking.await(
            Stages.all(all.stream().map(shard -> shard.read(from.apply(after).build()))));
    for (int shard = 0; shard < all.size(); shard++) {
      for (Page page = first.get(shard);
          ;
          page = read(all.get(shard), from.apply(page.getCompleteTo()))) {
        if (page.getItemsList().stream().anyMatch(fits)) {
          return true;
        } else if (page.getIsEnd()) {
          break;
        }
      }
    }
    return false;
  }

  public static ReadByOffset tagged(String tag) {
    return ReadByOffset.newBuilder().setTag(tag).build();
  }

  /** Returns an offset that no stored event exceeds, and that all later ones do. */
  public long passAll() {
    List<Shard> all = shards.all();
    long passed =
        Collections.max(Blocking.await(Stages.all(all.stream().map(Shard::passedOffset))));
    all.stream().map(shard -> shard.pass(passed)).toList().forEach(Blocking::await);
    return passed;
  }

  /**
   * Returns whether an id is erased, and has neither events nor a state again.
   *
   * @param here its {@linkplain #describe description}
   */
  boolean isErased(String id, Done here) {
    return here.getWasErased()
        && here.getNewest() == 0
        && here.getSkippedTo() == 0
        && !OwnStates.include(id)
        && state(id).isEmpty();
  }

  /** Sends a command to the shard of an id. It may name further ids of that shard. */
  public Reply tryWrite(String id, Command.Builder command) {
    Shard shard = shards.of(id);
    command
        .setWorker(worker)
        .setUnlessErased(
            leavesOutErased && !OwnStates.include(id) && shard.supports(Feature.UNLESS_ERASED));
    return Blocking.await(shard.write(command.build()));
  }

  /** Changes one of the store's own states, which only one copy at a time may do. */
  void changeOwn(ChangeState.Builder change) {
    if (tryWrite(change.getPersistenceId(), Command.newBuilder().setChangeState(change))
        .hasRefused()) {
      throw new IllegalStateException("another node has run a copy job at the same time");
    }
  }

  static Serialized.Builder ownBytes(ByteString bytes) {
    return Serialized.newBuilder().setSerializerId(OwnStates.BYTES_SERIALIZER).setPayload(bytes);
  }

  /** Writes a change of what an entity recovers. */
  void change(String id, Command.Builder command) {
    write(id, command);
    onChanged.accept(List.of(id));
  }

  public Reply write(String id, Command.Builder command) {
    Reply reply = tryWrite(id, command);
    if (reply.hasRefused() && leavesOutErased && isErased(id, describe(id))) {
      throw new ErasedIdException();
    } else if (reply.hasRefused()) {
      throw new RefusedIdException(
          "it was in use during the import: " + reply.getRefused().getMessage());
    }
    return reply;
  }

  private static <M> M parse(Item item, Parser<M> parser) {
    try {
      return parser.parseFrom(item.getBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged(
          "a record of " + item.getPersistenceId() + " is not readable", e);
    }
  }
}
