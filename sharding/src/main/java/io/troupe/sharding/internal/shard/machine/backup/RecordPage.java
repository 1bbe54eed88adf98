package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutCursor.Section;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.backup.FrozenShard.Batch;
import io.troupe.sharding.internal.shard.machine.backup.FrozenShard.Entry;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Arrays;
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
  private static final int FULL_BYTES = 96 << 10;

  private final ShardKeys keys;
  private final RowKeys rowKeys;
  private final FrozenShard state;
  private final CutPage.Builder page;
  private final boolean withKeptEvents;
  private long bytes;

  RecordPage(ShardKeys keys, FrozenShard state, CutPage.Builder page, boolean withKeptEvents) {
    this.withKeptEvents = withKeptEvents;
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
          case LEFT_OUT, ERASED, UNRECOGNIZED ->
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
    for (StreamGroup.Member stream : group.from(from.getStream())) {
      if (stream.newest() == 0 && stream.skippedTo() == 0) {
        continue; // a copy has taken its skip back, which only an increment must tell
      }
      long first = stream.number() == from.getStream() ? from.getNumber() : 0;
      Optional<Long> rest = isFull() ? Optional.of(first) : addHistory(stream, first);
      if (rest.isPresent()) {
        page.setNext(group.cursorAt(stream, rest.get()));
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
   * Adds the events of an id from a sequence number on, and returns the number at which the next
   * page goes on. Each event names the one before it, so that a missing one is noticed.
   */
  Optional<Long> addHistory(StreamGroup.Member stream, long from) {
    if (stream.number() == 0) { // claimed only
      return Optional.empty();
    }
    History.Builder history =
        History.newBuilder()
            .setPersistenceId(stream.id())
            .setHighest(stream.newest())
            .setSkippedTo(stream.skippedTo())
            .setDeletedTo(stream.deletedTo())
            .setIsCut(stream.isCut());
    if (leftOutTo(stream) < stream.deletedTo()) {
      history.setKeptAfter(leftOutTo(stream));
    }
    long[] last = {Math.max(from - 1, leftOutTo(stream))};
    long[] historyBytes = {0};
    boolean[] isCutShort = {false};
    byte[] prefix = keys.events(stream.number());
    if (last[0] < stream.newest()) {
      state
          .entries()
          .scan(
              keys.event(stream.number(), last[0] + 1),
              (key, value) -> {
                if (!ShardKeys.hasPrefix(key, prefix)) {
                  return false;
                }
                historyBytes[0] += value.remaining();
                isCutShort[0] =
                    history.getEventsCount() > 0 && bytes + historyBytes[0] > FULL_BYTES;
                if (isCutShort[0]) {
                  return false;
                }
                EventRecord event = Overlay.parse(value, EventRecord.parser());
                if (event.getPrevious() > last[0]) {
                  throw state.missing("an event");
                }
                history.addEvents(event);
                last[0] = ShardKeys.lastLong(key);
                return last[0] < stream.newest();
              });
    }
    if (last[0] < stream.newest() && !isCutShort[0]) {
      throw state.missing("an event");
    }
    add(BackupRecord.newBuilder().setHistory(history));
    return isCutShort[0] ? Optional.of(last[0] + 1) : Optional.empty();
  }

  /** Returns the sequence number up to which no page has a stream's events. */
  long leftOutTo(StreamGroup.Member stream) {
    return withKeptEvents ? stream.goneTo() : stream.deletedTo();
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
    return bytes >= FULL_BYTES;
  }
}
