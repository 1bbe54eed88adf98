package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutCursor.Section;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.backup.FrozenShard.Batch;
import io.troupe.sharding.internal.shard.machine.backup.FrozenShard.Entry;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import troupe.shaded.protobuf.ByteString;

/**
 * Fills one page with the records of a frozen shard. Deleted events are passed over, whether this
 * replica has removed them or not, so all replicas give the same pages. A backup or an export also
 * gets the deleted events that are kept for projections.
 */
final class RecordPage {
  /** A page ends with the record that reaches this size. */
  static final int FULL_BYTES = 96 << 10;

  private static final int ADDRESSES_IN_RECORD = 512;

  private final ShardKeys keys;
  private final RowKeys rowKeys;
  private final FrozenShard state;
  private final CutPage.Builder page;
  private final ReadCut request;
  private long bytes;

  /** Whether an event has found no room. */
  private boolean isClosed;

  RecordPage(ShardKeys keys, FrozenShard state, CutPage.Builder page, ReadCut request) {
    this.request = request;
    this.keys = keys;
    this.rowKeys = new RowKeys(keys);
    this.state = state;
    this.page = page;
  }

  /** Adds the records from a cursor on, of one section at most. */
  void addAll(CutCursor from) {
    boolean isAtEnd =
        switch (from.getSection()) {
          case HISTORIES -> addHistories(from);
          case SNAPSHOTS -> addEach(from, keys.allContents(), this::addIfLatestSnapshot);
          case STATES -> addEach(from, keys.state(""), this::addState);
          case REMEMBERED -> addEach(from, keys.allRemembered(), this::addRemembered);
          case RECEIPTS -> addEach(from, rowKeys.allReceipts(), this::addReceipt);
          case DELIVERIES -> addEach(from, rowKeys.allDeliveries(), this::addDelivery);
          case LEFT_OUT, ERASED, BLOCKS, UNRECOGNIZED ->
              throw new IllegalArgumentException(
                  "a query of a later release of Troupe: upgrade this node");
        };
    if (isAtEnd && !isLast(from.getSection())) {
      page.setNext(CutCursor.newBuilder().setSectionValue(from.getSectionValue() + 1));
    }
  }

  /** The sections of rows are left out if the shard has never had a row. */
  private boolean isLast(Section section) {
    return section == Section.DELIVERIES
        || (section == Section.REMEMBERED && state.get(rowKeys.counts()).isEmpty());
  }

  /** Adds histories of one group of streams, and returns whether those were the last of all. */
  private boolean addHistories(CutCursor from) {
    StreamGroup group = state.streams(from);
    for (StreamGroup.Member member : group.from(from.getStream())) {
      StreamRecord stream = state.require(keys.stream(member.id()), StreamRecord.parser());
      if (Events.highest(stream) == 0) {
        continue; // a copy has taken its skip back, which only an increment must tell
      }
      long first = member.number() == from.getStream() ? from.getNumber() : 0;
      Optional<Long> rest = isFull() ? Optional.of(first) : addHistory(member.id(), stream, first);
      if (rest.isPresent()) {
        page.setNext(group.cursorAt(member, rest.get()));
        return false;
      }
    }
    state.dropStreams();
    group.next().ifPresent(key -> page.setNext(cursor(from, key)));
    return group.next().isEmpty();
  }

  /** Does what {@link #addEntries} does, for entries that give one record at most. */
  boolean addEach(CutCursor from, byte[] prefix, Consumer<Entry> add) {
    return addEntries(
        from,
        prefix,
        prefix,
        (entry, at) -> {
          add.accept(entry);
          return Optional.empty();
        });
  }

  /**
   * Adds the records of some entries, and returns whether those were the last with their prefix. If
   * not, the page says where the next one begins.
   *
   * @param first the key at which a cursor without a key begins
   * @param add adds the records of one entry from a cursor on, and returns the place of the first
   *     that has no room
   */
  boolean addEntries(
      CutCursor from,
      byte[] first,
      byte[] prefix,
      BiFunction<Entry, CutCursor, Optional<CutCursor>> add) {
    byte[] next = from.getKey().isEmpty() ? first : from.getKey().toByteArray();
    Batch batch = state.batch(next, prefix);
    for (Entry entry : batch.entries()) {
      ByteString key = ByteString.copyFrom(entry.key());
      CutCursor at = key.equals(from.getKey()) ? from : cursor(from, key);
      Optional<CutCursor> rest = isFull() ? Optional.of(at) : add.apply(entry, at);
      if (rest.isPresent()) {
        page.setNext(rest.get());
        return false;
      }
      next = entry.key();
    }
    if (!batch.isLast()) {
      page.setNext(cursor(from, ByteString.copyFrom(Arrays.copyOf(next, next.length + 1))));
    }
    return batch.isLast();
  }

  private static CutCursor cursor(CutCursor inSection, ByteString key) {
    return CutCursor.newBuilder().setSection(inSection.getSection()).setKey(key).build();
  }

  private void addIfLatestSnapshot(Entry entry) {
    byte[] key = entry.key();
    String id = ShardKeys.sizedTextIn(key);
    byte[] listed = keys.snapshot(id, ShardKeys.lastLongButOne(key), ShardKeys.lastLong(key));
    if (Arrays.equals(listed, state.latestSnapshot(listed))) {
      addSnapshot(id, Overlay.parse(entry.value(), Snapshot.parser()));
    }
  }

  private void addState(Entry entry) {
    addState(ShardKeys.idInState(entry.key()), Overlay.parse(entry.value(), StateRecord.parser()));
  }

  private void addReceipt(Entry entry) {
    add(RowRecords.of(entry.key(), Overlay.parse(entry.value(), Receipt.parser())));
  }

  private void addDelivery(Entry entry) {
    add(RowRecords.of(Overlay.parse(entry.value(), Delivery.parser())));
  }

  private void addRemembered(Entry entry) {
    String type = ShardKeys.sizedTextIn(entry.key());
    if (WorkerTypes.includes(type)) {
      return;
    }
    RememberedEntity.Builder entity =
        RememberedEntity.newBuilder().setType(type).setEntityId(keys.entityIn(entry.key(), type));
    add(BackupRecord.newBuilder().setRemembered(entity));
  }

  /**
   * Adds the events of an id from a sequence number on, or their addresses, and returns the number
   * at which the next page goes on.
   */
  Optional<Long> addHistory(String id, StreamRecord stream, long from) {
    if (stream.getNumber() == 0) { // claimed only
      return Optional.empty();
    }
    long last = Math.max(from - 1, leftOutTo(stream));
    do {
      History.Builder history =
          History.newBuilder()
              .setPersistenceId(id)
              .setHighest(stream.getNewest())
              .setSkippedTo(stream.getSkippedTo())
              .setDeletedTo(stream.getDeletedTo())
              .setIsCut(stream.getIsCut());
      if (leftOutTo(stream) < stream.getDeletedTo()) {
        history.setKeptAfter(leftOutTo(stream));
      }
      if (last < stream.getNewest()) {
        List<EventAddress> addresses =
            state.events().addressesAfter(stream, last, state.limit(ADDRESSES_IN_RECORD));
        if (addresses.isEmpty()) {
          throw state.missing("an event");
        }
        last =
            request.getWithBlocks()
                ? addAddresses(history.setWriter(stream.getWriter()), last, addresses)
                : addEvents(history, last, addresses);
      }
      add(BackupRecord.newBuilder().setHistory(history));
    } while (last < stream.getNewest() && !isFull());
    return last < stream.getNewest() ? Optional.of(last + 1) : Optional.empty();
  }

  /** Returns the last sequence number that is dealt with. */
  private long addAddresses(History.Builder history, long after, List<EventAddress> addresses) {
    long last = after;
    for (EventAddress address : addresses) {
      if (address.sequenceNr() > last + 1) {
        requireNext(state.events().require(address).record(), last);
      }
      last = address.sequenceNr();
    }
    history.setAddresses(
        EventAddress.encode(
            addresses.stream().filter(it -> it.offset() <= lastOffsetOf(request)).toList()));
    return last;
  }

  static long lastOffsetOf(ReadCut request) {
    return request.hasLastOffset() ? request.getLastOffset() : Long.MAX_VALUE;
  }

  /** Adds one event at least, and returns the sequence number of the last. */
  private long addEvents(History.Builder history, long after, List<EventAddress> addresses) {
    long last = after;
    long room = FULL_BYTES - bytes;
    for (EventAddress address : addresses) {
      EventRecord event = state.events().require(address).record();
      room -= event.getSerializedSize();
      if (room < 0 && last > after) {
        isClosed = true;
        break;
      }
      history.addEvents(requireNext(event, last));
      last = address.sequenceNr();
    }
    return last;
  }

  /** Each event names the one before it, so that a missing one is noticed. */
  private EventRecord requireNext(EventRecord event, long last) {
    if (event.getPrevious() > last) {
      throw state.missing("an event");
    }
    return event;
  }

  /** Returns the sequence number up to which no page has a stream's events. */
  long leftOutTo(StreamRecord stream) {
    return request.getWithKeptEvents() ? KeptEvents.goneTo(stream) : stream.getDeletedTo();
  }

  void addSnapshot(String id, Snapshot snapshot) {
    add(
        BackupRecord.newBuilder()
            .setSnapshot(SavedSnapshot.newBuilder().setPersistenceId(id).setSnapshot(snapshot)));
  }

  void addState(String id, StateRecord record) {
    add(
        BackupRecord.newBuilder()
            .setState(DurableState.newBuilder().setPersistenceId(id).setState(record)));
  }

  void add(BackupRecord.Builder record) {
    BackupRecord built = record.build();
    page.addRecords(built);
    bytes += built.getSerializedSize();
  }

  boolean isFull() {
    return isClosed || bytes >= FULL_BYTES;
  }
}
