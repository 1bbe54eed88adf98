package io.troupe.sharding.internal.shard.machine.views;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadView;
import io.troupe.sharding.internal.proto.views.RowKeyList;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.KeysOfView;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import troupe.shaded.protobuf.ByteString;

/**
 * One view of one type in a shard: its rows, and the marks of the entities whose rows may be
 * outdated. The caller stores the {@link #record} when it has changed.
 */
final class StoredView {

  private static final byte[] NO_BYTES = new byte[0];

  /** The approximate number of keys that one command removes from a dropped view. */
  private static final int KEYS_IN_STEP = 2_000;

  /** The kinds of mark that do not close the view. A mark has its kind after its number. */
  private static final long LEFT_OUT = 1;

  private static final long STALE = 2;

  final KeptView.Builder record;
  private final KeysOfView keys;
  private final Overlay overlay;
  private final Digest digest;
  private final Streams streams;

  StoredView(KeptView record, ShardKeys shard, Overlay overlay, Digest digest, Streams streams) {
    this.record = record.toBuilder();
    this.keys = new KeysOfView(shard, record.getNumber());
    this.overlay = overlay;
    this.digest = digest;
    this.streams = streams;
  }

  boolean isReady() {
    return ViewRecords.isReady(record);
  }

  boolean hasRows(String persistenceId) {
    return overlay.get(keys.rowsOf(EntityList.idIn(persistenceId))).isPresent();
  }

  /** Replaces the rows of an entity, and removes its mark. */
  void replace(String persistenceId, List<KeyedValue> rows) {
    byte[] id = EntityList.idIn(persistenceId);
    byte[] listKey = keys.rowsOf(id);
    RowKeyList before =
        streams
            .rowKeys(persistenceId, record.getNumber())
            .or(() -> overlay.get(listKey, RowKeyList.parser()))
            .orElse(RowKeyList.getDefaultInstance());
    Set<ByteString> gone = new LinkedHashSet<>(before.getKeysList());
    RowKeyList.Builder kept = RowKeyList.newBuilder();
    for (KeyedValue row : rows) {
      put(ViewKeys.position(row.getKey(), persistenceId), row, !gone.remove(row.getKey()));
      kept.addKeys(row.getKey());
    }
    for (ByteString key : gone) {
      remove(ViewKeys.position(key, persistenceId));
    }
    RowKeyList after = kept.build();
    boolean isSame = after.getKeysList().equals(before.getKeysList());
    streams.noteRowKeys(persistenceId, record.getNumber(), isSame ? before : after);
    if (rows.isEmpty() && !isSame) {
      overlay.remove(listKey, before.getSerializedSize());
    } else if (!isSame) {
      overlay.put(listKey, after);
    }
    record.setRows(record.getRows() + rows.size() - before.getKeysCount());
    if (markOf(persistenceId) > 0) {
      unmark(persistenceId);
    }
  }

  private void put(byte[] position, KeyedValue row, boolean isNew) {
    byte[] value = row.getValue().toByteArray();
    digest.add(position);
    digest.add(value);
    if (isNew) {
      overlay.add(keys.row(position), value);
      overlay.add(keys.reversed(position), NO_BYTES);
    } else {
      overlay.put(keys.row(position), value);
    }
  }

  private void remove(byte[] position) {
    digest.add(position);
    byte[] key = keys.row(position);
    overlay.remove(
        key, record.getIsDropped() ? overlay.get(key).map(ByteBuffer::remaining).orElse(0) : 0);
    overlay.remove(keys.reversed(position), 0);
  }

  /** Returns the number of an entity's mark; 0 if it has none. */
  long markOf(String persistenceId) {
    return markOf(EntityList.idIn(persistenceId));
  }

  private long markOf(byte[] id) {
    return ViewRecords.marksOf(record) == 0
        ? 0
        : overlay.get(keys.mark(id)).map(ByteBuffer::getLong).orElse(0L);
  }

  boolean isLeftOut(byte[] id) {
    return record.getLeftOut() > 0 && hasMark(id, LEFT_OUT);
  }

  boolean isStale(byte[] id) {
    return record.getStale() > 0 && hasMark(id, STALE);
  }

  private boolean hasMark(byte[] id, long kind) {
    return overlay
        .get(keys.mark(id))
        .filter(it -> it.remaining() > Long.BYTES && it.getLong(it.position() + Long.BYTES) == kind)
        .isPresent();
  }

  /**
   * Marks an entity as stale, or gives such a mark a new number. An entity with another mark gets
   * new rows anyway.
   */
  void markStale(byte[] id, long number) {
    if (markOf(id) == 0) {
      record.setStale(record.getStale() + 1);
    } else if (!isStale(id)) {
      return;
    }
    digest.add(id);
    overlay.putLongs(keys.mark(id), number, STALE);
  }

  /**
   * Marks an entity as outdated, or gives its mark a new number. It is then left out only if its id
   * is too long.
   */
  void mark(byte[] id, long number) {
    boolean wasStale = isStale(id);
    if (wasStale || markOf(id) == 0) {
      record.setStale(record.getStale() - (wasStale ? 1 : 0));
      record.setMarked((isReady() ? record.getLeftOut() : record.getMarked()) + 1);
      record.setOutdated(record.getOutdated() + 1);
    } else if (isLeftOut(id)) {
      record.setLeftOut(record.getLeftOut() - 1);
    }
    digest.add(id);
    overlay.putLongs(keys.mark(id), number);
    if (record.getLeavesOutLongIds()
        && record.getTypeBytes().size() + 1 + id.length > RowLimits.MAX_NAME_BYTES) {
      leaveOut(record.getType() + "|" + ByteString.copyFrom(id).toStringUtf8());
    }
  }

  /** Removes the rows of a marked entity, and lets the view be read without them. */
  void leaveOut(String persistenceId) {
    byte[] id = EntityList.idIn(persistenceId);
    long number = markOf(id);
    replace(persistenceId, List.of());
    record.setOutdated(record.getOutdated() + 1).setLeftOut(record.getLeftOut() + 1);
    digest.add(id);
    overlay.putLongs(keys.mark(id), number, LEFT_OUT);
  }

  /** Notes why the rows of a marked entity cannot be made, unless it is left out. */
  void noteFailure(String persistenceId, String why) {
    if (!isLeftOut(EntityList.idIn(persistenceId))) {
      record.setFailedId(failedId(persistenceId)).setFailure(why);
    }
  }

  private static String failedId(String persistenceId) {
    String shown = ViewLimits.shortened(persistenceId);
    return shown.substring(shown.indexOf('|') + 1);
  }

  private void unmark(String persistenceId) {
    byte[] id = EntityList.idIn(persistenceId);
    if (isLeftOut(id)) {
      record.setLeftOut(record.getLeftOut() - 1);
    }
    if (isStale(id)) {
      record.setStale(record.getStale() - 1);
    } else {
      record.setOutdated(record.getOutdated() - 1);
    }
    overlay.remove(keys.mark(id), Long.BYTES);
    if (failedId(persistenceId).equals(record.getFailedId())) {
      record.clearFailedId().clearFailure();
    }
  }

  /** Removes all that names an entity. If that is where work goes on, the work begins again. */
  void erase(String persistenceId) {
    replace(persistenceId, List.of());
    ByteString id = ByteString.copyFrom(EntityList.idIn(persistenceId));
    if (record.getNextId().equals(id) || record.getNextId().equals(ViewKeys.after(id))) {
      record.setNextId(ByteString.EMPTY);
    }
    if (record.getCheckedTo().equals(ViewKeys.after(id))) {
      record.clearCheckedTo();
    }
    if (record.getStaleFrom().equals(ViewKeys.after(id))) {
      record.setStaleFrom(ByteString.EMPTY);
    }
  }

  /** Ends the view. Nothing may be added to it afterwards. */
  void drop() {
    if (!record.getIsDropped()) {
      record.setIsDropped(true).setNextId(ByteString.EMPTY);
    }
  }

  /**
   * Removes some keys of a view that is dropped: first rows, then marks. Returns whether all are
   * gone.
   */
  boolean removeSome() {
    UnaryOperator<byte[]> keyOf = record.getRows() > 0 ? keys::rowsOf : keys::mark;
    long least = record.getRows() - KEYS_IN_STEP / 2;
    Listing.Builder next = ids(keyOf, record.getNextId(), overlay.limit(KEYS_IN_STEP / 4));
    record.setNextId(ByteString.EMPTY); // if nothing follows
    for (KeyedValue found : next.getRowsList()) {
      replace(record.getType() + "|" + found.getKey().toStringUtf8(), List.of());
      record.setNextId(found.getKey());
      if (record.getRows() < least) {
        break;
      }
    }
    return record.getRows() == 0 && ViewRecords.marksOf(record) == 0;
  }

  Listing.Builder outdated(ByteString from, int limit) {
    Listing.Builder marked = ids(keys::mark, from, limit);
    for (KeyedValue.Builder entity : marked.getRowsBuilderList()) {
      String id = record.getType() + "|" + entity.getKey().toStringUtf8();
      StreamRecord stream = streams.get(id);
      entity
          .setIsLeftOut(isLeftOut(EntityList.idIn(id)))
          .setIsStale(isStale(EntityList.idIn(id)))
          .setIsCut(stream.getIsCut())
          .setIsCutRestored(stream.getIsCutRestored())
          .setHasNoSnapshot(!streams.mayHaveSnapshotFrom(id, 0));
    }
    return marked;
  }

  private Listing.Builder ids(UnaryOperator<byte[]> keyOf, ByteString from, int limit) {
    ListingBuilder page = new ListingBuilder(limit);
    overlay.scan(
        keyOf.apply(from.toByteArray()),
        keyOf.apply(NO_BYTES),
        (key, value) -> page.add(KeysOfView.endOf(key)));
    return page.listing();
  }

  Listing.Builder read(ReadView query) {
    ListingBuilder page = new ListingBuilder(query.getLimit());
    byte[] from = query.getFrom().toByteArray();
    byte[] until = query.getUntil().toByteArray();
    if (Arrays.compareUnsigned(from, until) >= 0) {
      return page.listing();
    } else if (query.getOnlyCounts()) {
      RowCount count = new RowCount();
      overlay.scan(
          keys.row(from),
          keys.row(NO_BYTES),
          (key, value) -> {
            byte[] position = KeysOfView.endOf(key);
            return Arrays.compareUnsigned(position, until) < 0
                && count.add(position, value.remaining());
          });
      return count.listing();
    } else if (query.getIsDescending()) {
      readDown(until, from, page);
    } else {
      overlay.scan(
          keys.row(from),
          keys.row(NO_BYTES),
          (key, value) -> {
            byte[] position = KeysOfView.endOf(key);
            return Arrays.compareUnsigned(position, until) < 0 && page.add(row(position, value));
          });
    }
    return page.listing();
  }

  private void readDown(byte[] until, byte[] from, ListingBuilder page) {
    List<byte[]> positions = new ArrayList<>();
    overlay.scan(
        ShardKeys.afterAllWith(keys.reversed(until)),
        keys.reversed(NO_BYTES),
        (key, none) -> {
          byte[] position = KeysOfView.inverted(KeysOfView.endOf(key));
          return Arrays.compareUnsigned(position, from) >= 0
              && positions.add(position)
              && positions.size() <= page.limit();
        });
    for (byte[] position : positions) {
      ByteBuffer value =
          overlay
              .get(keys.row(position))
              .orElseThrow(() -> keys.shard().missing("a row of a view"));
      if (!page.add(row(position, value))) {
        return;
      }
    }
  }

  private static KeyedValue row(byte[] position, ByteBuffer value) {
    return KeyedValue.newBuilder()
        .setKey(ByteString.copyFrom(position))
        .setValue(Overlay.parse(value, Serialized.parser()))
        .build();
  }
}
