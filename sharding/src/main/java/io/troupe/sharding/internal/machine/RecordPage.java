package io.troupe.sharding.internal.machine;

import io.troupe.sharding.internal.machine.FrozenShard.Batch;
import io.troupe.sharding.internal.machine.FrozenShard.Entry;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutCursor.Section;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiFunction;
import troupe.shaded.protobuf.ByteString;

/**
 * Fills one page with the records of a frozen shard. Deleted events are passed over, whether this
 * replica has removed them or not, so all replicas give the same pages.
 */
final class RecordPage {
  /** A page ends with the record that reaches this size. */
  private static final int FULL_BYTES = 96 << 10;

  /** A page also ends after so many batches of entries, which may have given no record. */
  private static final int MAX_BATCHES = 32;

  private final ShardKeys keys;
  private final FrozenShard state;
  private final CutPage.Builder page;
  private long bytes;

  RecordPage(ShardKeys keys, FrozenShard state, CutPage.Builder page) {
    this.keys = keys;
    this.state = state;
    this.page = page;
  }

  /** Adds the records from a cursor on, of one section at most. */
  void addAll(CutCursor from) {
    Section section = from.getSection();
    byte[] prefix =
        switch (section) {
          case HISTORIES -> keys.allStreams();
          case SNAPSHOTS -> keys.allContents();
          case STATES -> keys.state("");
          case REMEMBERED -> keys.allRemembered();
          case UNRECOGNIZED ->
              throw new IllegalArgumentException(
                  "a query of a later release of Troupe: upgrade this node");
        };
    if (addEntries(from, prefix, prefix, this::addEntry) && section != Section.REMEMBERED) {
      page.setNext(CutCursor.newBuilder().setSectionValue(section.getNumber() + 1));
    }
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
    for (int batches = 0; batches < MAX_BATCHES && !isFull(); batches++) {
      Batch batch = state.batch(next, prefix);
      for (Entry entry : batch.entries()) {
        ByteString key = ByteString.copyFrom(entry.key());
        CutCursor at = key.equals(from.getKey()) ? from : cursor(from, key);
        Optional<CutCursor> rest = isFull() ? Optional.of(at) : add.apply(entry, at);
        if (rest.isPresent()) {
          page.setNext(rest.get());
          return false;
        }
        next = Arrays.copyOf(entry.key(), entry.key().length + 1);
      }
      if (batch.isLast()) {
        return true;
      }
    }
    page.setNext(cursor(from, ByteString.copyFrom(next)));
    return false;
  }

  private static CutCursor cursor(CutCursor inSection, ByteString key) {
    return CutCursor.newBuilder().setSection(inSection.getSection()).setKey(key).build();
  }

  private Optional<CutCursor> addEntry(Entry entry, CutCursor at) {
    byte[] key = entry.key();
    switch (at.getSection()) {
      case HISTORIES -> {
        StreamRecord stream = Overlay.parse(entry.value(), StreamRecord.parser());
        return addHistory(ShardKeys.idInState(key), stream, at.getNumber())
            .map(next -> at.toBuilder().setNumber(next).build());
      }
      case SNAPSHOTS -> {
        String id = ShardKeys.sizedTextIn(key);
        byte[] listed = keys.snapshot(id, ShardKeys.lastLongButOne(key), ShardKeys.lastLong(key));
        if (Arrays.equals(listed, state.latestSnapshot(listed))) {
          addSnapshot(id, Overlay.parse(entry.value(), Snapshot.parser()));
        }
      }
      case STATES ->
          addState(ShardKeys.idInState(key), Overlay.parse(entry.value(), StateRecord.parser()));
      default -> {
        String type = ShardKeys.sizedTextIn(key);
        RememberedEntity.Builder entity =
            RememberedEntity.newBuilder().setType(type).setEntityId(keys.entityIn(key, type));
        add(BackupRecord.newBuilder().setRemembered(entity));
      }
    }
    return Optional.empty();
  }

  /**
   * Adds the events of an id from a sequence number on, and returns the number at which the next
   * page goes on. Each event names the one before it, so that a missing one is noticed.
   */
  Optional<Long> addHistory(String id, StreamRecord stream, long from) {
    if (stream.getNumber() == 0) { // claimed only
      return Optional.empty();
    }
    History.Builder history =
        History.newBuilder()
            .setPersistenceId(id)
            .setHighest(stream.getNewest())
            .setDeletedTo(stream.getDeletedTo());
    long[] last = {Math.max(from - 1, stream.getDeletedTo())};
    long[] historyBytes = {0};
    boolean[] isCutShort = {false};
    byte[] prefix = keys.events(stream.getNumber());
    if (last[0] < stream.getNewest()) {
      state
          .entries()
          .scan(
              keys.event(stream.getNumber(), last[0] + 1),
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
                return last[0] < stream.getNewest();
              });
    }
    if (last[0] < stream.getNewest() && !isCutShort[0]) {
      throw state.missing("an event");
    }
    add(BackupRecord.newBuilder().setHistory(history));
    return isCutShort[0] ? Optional.of(last[0] + 1) : Optional.empty();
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
