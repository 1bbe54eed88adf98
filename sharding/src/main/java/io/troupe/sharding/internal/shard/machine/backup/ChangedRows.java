package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.cut.CutCursor.Section;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import troupe.shaded.protobuf.ByteString;

/**
 * Adds to a page how the rows of a changed id differ from those at a base. Offsets and numbers tell
 * which rows are new. An old receipt adds nothing, and an old send or timer only its number.
 */
final class ChangedRows {
  /** A page ends when so many bytes of rows have been looked at, even if none of them was new. */
  private static final int MAX_READ_BYTES = 1 << 20;

  /** Keeps a record small enough for a batch of a restore. */
  private static final int MAX_KEPT = 1_000;

  private final RowKeys keys;
  private final FrozenShard state;
  private final RecordPage page;
  private final long baseOffset;
  private long readBytes;

  /**
   * @param baseOffset the offset that the shard had passed at the base
   */
  ChangedRows(RowKeys keys, FrozenShard state, RecordPage page, long baseOffset) {
    this.keys = keys;
    this.state = state;
    this.page = page;
    this.baseOffset = baseOffset;
  }

  /** Adds the records of an id from a cursor on, and returns where the next page goes on. */
  Optional<CutCursor> add(String id, CutCursor at) {
    if (at.getPart() == Section.DELIVERIES) {
      return addDeliveries(id, at, at.getAfterRow());
    }
    return read(keys.receipts(id), at.getAfterRow(), Integer.MAX_VALUE, this::addReceipt)
        .map(last -> at.toBuilder().setPart(Section.RECEIPTS).setAfterRow(last).build())
        .or(() -> addDeliveries(id, at, ByteString.EMPTY));
  }

  private void addReceipt(byte[] key, ByteBuffer value) {
    Receipt receipt = Overlay.parse(value, Receipt.parser());
    if (receipt.getOffset() > baseOffset) {
      page.add(RowRecords.of(key, receipt));
    }
  }

  private Optional<CutCursor> addDeliveries(String id, CutCursor at, ByteString after) {
    EndedDeliveries.Builder others = EndedDeliveries.newBuilder().setPersistenceId(id);
    if (!after.isEmpty()) {
      others.setAfter(state.require(after.toByteArray(), Delivery.parser()).getId());
    }
    Optional<ByteString> last =
        read(
            keys.deliveries(id),
            after,
            MAX_KEPT,
            (key, value) -> {
              Delivery delivery = Overlay.parse(value, Delivery.parser());
              others.addKept(delivery.getId().getNumber()).setTo(delivery.getId());
              if (Math.max(delivery.getId().getNumber(), delivery.getConfirmed()) > baseOffset) {
                page.add(RowRecords.of(delivery));
              }
            });
    if (last.isEmpty()) {
      others.clearTo();
    }
    page.add(BackupRecord.newBuilder().setEndedDeliveries(others));
    return last.map(key -> at.toBuilder().setPart(Section.DELIVERIES).setAfterRow(key).build());
  }

  private boolean isFull() {
    return page.isFull() || readBytes >= MAX_READ_BYTES;
  }

  /**
   * Visits the rows with a prefix after a key, and one at least. Returns the key of the last one
   * that it has visited if more are left.
   */
  private Optional<ByteString> read(
      byte[] prefix, ByteString after, int maxRows, BiConsumer<byte[], ByteBuffer> visitor) {
    List<byte[]> visited = new ArrayList<>();
    boolean[] hasMore = {false};
    state
        .entries()
        .scan(
            after.isEmpty() ? prefix : Arrays.copyOf(after.toByteArray(), after.size() + 1),
            (key, value) -> {
              if (!ShardKeys.hasPrefix(key, prefix)) {
                return false;
              }
              hasMore[0] = !visited.isEmpty() && (visited.size() == maxRows || isFull());
              if (!hasMore[0]) {
                readBytes += key.length + value.remaining();
                visited.add(key);
                visitor.accept(key, value);
              }
              return !hasMore[0];
            });
    return hasMore[0]
        ? Optional.of(ByteString.copyFrom(visited.get(visited.size() - 1)))
        : Optional.empty();
  }
}
