package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DeletedSnapshots;
import io.troupe.sharding.internal.proto.backup.Erased;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.cut.ChangeRecord;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutCursor.Section;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.backup.FrozenShard.Batch;
import io.troupe.sharding.internal.shard.machine.backup.FrozenShard.Entry;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Optional;
import troupe.shaded.protobuf.ByteString;

/**
 * Fills one page with what has changed in a frozen shard since a base, by its {@code ChangeIndex}.
 */
final class ChangePage {
  private final ShardKeys keys;
  private final FrozenShard state;
  private final RecordPage page;
  private final long base;
  private final long baseOffset;
  private final ChangedRows rows;

  /**
   * @param base the generation that the base began
   * @param baseOffset the offset that the shard had passed then
   */
  ChangePage(ShardKeys keys, FrozenShard state, RecordPage page, long base, long baseOffset) {
    this.keys = keys;
    this.state = state;
    this.page = page;
    this.base = base;
    this.baseOffset = baseOffset;
    this.rows = new ChangedRows(new RowKeys(keys), state, page, baseOffset);
  }

  /** Adds the records from a cursor on. */
  void addAll(CutCursor from) {
    page.addEntries(from, keys.change(base, new byte[0]), keys.allChanges(), this::addChange);
  }

  private Optional<CutCursor> addChange(Entry entry, CutCursor at) {
    ChangeRecord change = Overlay.parse(entry.value(), ChangeRecord.parser());
    if (at.getPart() == Section.RECEIPTS || at.getPart() == Section.DELIVERIES) {
      return rows.add(change.getPersistenceId(), at);
    }
    if (change.getErasedIn() >= base && at.getPart() == Section.HISTORIES && at.getNumber() == 0) {
      ByteString hash = ByteString.copyFrom(ShardKeys.hashIn(entry.key()));
      page.add(BackupRecord.newBuilder().setErased(Erased.newBuilder().setHash(hash)));
    }
    if (change.hasEntity() && !WorkerTypes.includes(change.getEntity().getType())) {
      addRemembered(change.getEntity());
    }
    String id = change.getPersistenceId();
    if (change.getHistoryIn() >= base && at.getPart() == Section.HISTORIES) {
      Optional<Long> next = addHistory(id, change, at.getNumber());
      if (next.isPresent()) {
        return Optional.of(at.toBuilder().setNumber(next.get()).build());
      }
    }
    if (change.getSnapshotsIn() >= base) {
      Optional<Long> next =
          addSnapshots(id, at.getPart() == Section.SNAPSHOTS ? at.getNumber() : 0);
      if (next.isPresent()) {
        return Optional.of(at.toBuilder().setPart(Section.SNAPSHOTS).setNumber(next.get()).build());
      }
    }
    if (change.getStateIn() >= base) {
      page.addState(id, state.require(keys.state(id), StateRecord.parser()));
    }
    return change.getRowsIn() >= base ? rows.add(id, at) : Optional.empty();
  }

  private void addRemembered(RememberedEntity entity) {
    boolean isForgotten =
        state.get(keys.remembered(entity.getType(), entity.getEntityId())).isEmpty();
    page.add(
        BackupRecord.newBuilder().setRemembered(entity.toBuilder().setIsForgotten(isForgotten)));
  }

  private Optional<Long> addHistory(String id, ChangeRecord change, long from) {
    StreamRecord stream = state.require(keys.stream(id), StreamRecord.parser());
    if (from > 0) {
      return page.addHistory(id, stream, from);
    }
    long inLastGeneration = change.getHighestBefore() + 1;
    return page.addHistory(
        id,
        stream,
        change.getHistoryIn() == base
            ? inLastGeneration
            : firstAfterBase(stream, inLastGeneration));
  }

  /**
   * Returns the sequence number from which events are newer than the base. Offsets grow with
   * sequence numbers, so this searches by halves.
   *
   * @param known all events from this number on are newer
   */
  private long firstAfterBase(StreamRecord stream, long known) {
    long low = page.leftOutTo(stream) + 1;
    long high = known;
    while (low < high) {
      long probe = low + (high - low) / 2;
      if (isAfterBase(stream, probe)) {
        high = probe;
      } else {
        low = probe + 1;
      }
    }
    return high;
  }

  /** Sequence numbers have gaps, so this tells of the first event from a number on. */
  private boolean isAfterBase(StreamRecord stream, long number) {
    return state.events().addressesAfter(stream, number - 1, 1).stream()
            .findAny()
            .orElseThrow(() -> state.missing("an event"))
            .offset()
        > baseOffset;
  }

  /**
   * Adds the new snapshots from a sequence number on, and a list of all that exist. Returns the
   * number at which the next page goes on.
   */
  private Optional<Long> addSnapshots(String id, long from) {
    Batch batch = state.batch(keys.snapshot(id, from, 0), keys.snapshots(id));
    DeletedSnapshots.Builder others =
        DeletedSnapshots.newBuilder().setPersistenceId(id).setFrom(from);
    boolean isLast = batch.isLast();
    for (Entry entry : batch.entries()) {
      long number = ShardKeys.lastLongButOne(entry.key());
      if (others.getKeptCount() > 0 && number == others.getTo()) {
        continue;
      } else if (others.getKeptCount() > 0 && page.isFull()) {
        isLast = false;
        break;
      }
      others.addKept(number).setTo(number);
      if (entry.value().hasRemaining() && entry.value().getLong(0) >= base) {
        byte[] content = ShardKeys.content(state.latestSnapshot(entry.key()));
        page.addSnapshot(id, state.require(content, Snapshot.parser()));
      }
    }
    if (isLast) {
      others.setTo(Long.MAX_VALUE);
    }
    page.add(BackupRecord.newBuilder().setDeletedSnapshots(others));
    return others.getTo() == Long.MAX_VALUE ? Optional.empty() : Optional.of(others.getTo() + 1);
  }
}
